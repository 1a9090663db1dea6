internal import Documents
internal import KubernetesAPI

/// Publishes the ConfigMap from which aggregated API servers learn how to authenticate clients and this server's proxy.
struct ExtensionAuthentication: Sendable {
    private static let namespace = "kube-system"
    private static let name = "extension-apiserver-authentication"

    let service: ResourceService
    /// The client CA bundle (PEM); nil if client certificates are not accepted.
    let clientAuthority: String?
    let proxy: ProxyAuthentication?

    /// The ConfigMap's `data`.
    var data: [String: String] {
        var data: [String: String] = [:]
        data["client-ca-file"] = self.clientAuthority
        guard let proxy else { return data }
        data["requestheader-client-ca-file"] = proxy.caPEM
        data["requestheader-allowed-names"] = Self.list(proxy.allowedNames.sorted())
        data["requestheader-username-headers"] = Self.list(proxy.usernameHeaders)
        data["requestheader-group-headers"] = Self.list(proxy.groupHeaders)
        data["requestheader-extra-headers-prefix"] = Self.list(proxy.extraHeaderPrefixes)
        // Older readers do not know the key.
        if !proxy.uidHeaders.isEmpty { data["requestheader-uid-headers"] = Self.list(proxy.uidHeaders) }
        return data
    }

    /// Creates or updates the ConfigMap, keeping its other entries.
    func publish() async throws {
        let data = self.data
        guard !data.isEmpty else { return }
        let call = try self.service.internalCall(CoreV1.ConfigMap.self, namespace: Self.namespace, name: Self.name)
        do {
            _ = try await self.service.change(call) { old in
                var map = CoreV1.ConfigMap(underlying: old)
                map.data.merge(data) { $1 }
                return map.underlying
            }
        } catch let error as StatusError where error.reason == .notFound {
            try await self.service.ensure(
                CoreV1.ConfigMap {
                    $0.metadata.namespace = Self.namespace
                    $0.metadata.name = Self.name
                    $0.data = data
                }
            )
        }
    }

    private static func list(_ values: [String]) -> String {
        JSONValue.array(values.map(JSONValue.string)).text
    }
}
