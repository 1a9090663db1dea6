internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The claim of a namespace to a host.
///
/// The granted claims are kept, the earliest first, in a ConfigMap in `kube-system`. That is how ownership survives a
/// restart and a change of leader, in a place where no tenant can write.
struct HostClaim: Hashable, Sendable {
    static let configMapKey = ObjectKey(namespace: PublishedTable.namespace, name: IngressNames.hostsConfigMap)

    var host: HostPattern
    var namespace: String

    /// The ConfigMap for a list of claims, with a line `HOST NAMESPACE` for each.
    /// - Parameter ports: the TCP ports of the ingress, which the load balancers' controller gives to no Service.
    static func configMap(for claims: [HostClaim], ports: [Int]) -> CoreV1.ConfigMap {
        CoreV1.ConfigMap {
            $0.metadata.namespace = Self.configMapKey.namespace
            $0.metadata.name = Self.configMapKey.name
            $0.data = ["claims": claims.map(\.line).joined()]
            $0.ingressPorts = ports.map { "\($0)/TCP" }
        }
    }

    /// Parses the claims in the ConfigMap, skipping malformed lines.
    static func all(in configMap: CoreV1.ConfigMap) -> [HostClaim] {
        (configMap.data["claims"] ?? "").split(separator: "\n").compactMap { line in
            let words = line.split(separator: " ").map(String.init)
            guard words.count == 2 else { return nil }
            let isDeep = words[0].hasPrefix("**.")
            let host = isDeep ? HostPattern(gateway: String(words[0].dropFirst())) : HostPattern(ingress: words[0])
            return HostClaim(host: host, namespace: words[1])
        }
    }

    /// A second asterisk marks the Gateway API's wildcard, which covers more than an Ingress's.
    private var line: String {
        "\(self.host == .descendant(of: self.host.domain) ? "*" : "")\(self.host.text) \(self.namespace)\n"
    }
}
