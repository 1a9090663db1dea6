internal import Core
internal import KubernetesAPI
internal import Transport

/// Calls the servers of admission and conversion webhooks, which are named by URL or by service.
struct WebhookServices: Sendable {
    /// A webhook's `clientConfig`, of either API group.
    struct Target: Sendable {
        var url: String?
        var service: (namespace: String, name: String, port: Int32?, path: String?)?
        var caBundle: [UInt8]
    }

    /// A call that got no answer, in the words of Go's HTTP client.
    struct CallFailure: Error, CustomStringConvertible {
        let description: String
    }

    let stored: StoredObjects

    /// Posts a review; throws `CallFailure` unless there is an answer, whatever its status.
    func post(
        _ body: [UInt8],
        to target: Target,
        timeoutSeconds: Int,
        through servers: RemoteServers
    ) async throws -> RemoteServers.Answer {
        let query = "timeout=\(timeoutSeconds)s"
        do {
            var peer = try await self.peer(target)
            peer.url.path = Target.cleaned(peer.url.path) + "?" + query
            peer.authorityPEM = target.caBundle.isEmpty ? nil : String(decoding: target.caBundle, as: UTF8.self)
            return try await servers.send("POST", peer, body: body, timeout: .seconds(timeoutSeconds))
        } catch {
            let cause =
                switch error {
                case let error as TransportError:
                    error.code == .timedOut ? "context deadline exceeded" : error.description
                case let error as StatusError: error.status.message
                default: "\(error)"
                }
            throw CallFailure(description: "Post \"\(target.shownURL)?\(query)\": \(cause)")
        }
    }

    private func peer(_ target: Target) async throws -> RemoteServers.Peer {
        if let text = target.url { return try RemoteServers.Peer(external: text) }
        guard let (namespace, name, port, path) = target.service else {
            throw StatusError.internalError("webhook has neither URL nor service")
        }
        let resolver = ServiceResolver(stored: self.stored, usesEndpoints: self.stored.routesToEndpoints)
        let location = try await resolver.location(namespace: namespace, name: name, port: port ?? 443)
        let url = HTTPURL(isSecure: true, host: location.host, port: location.port, path: path ?? "/")
        return RemoteServers.Peer(url: url, serverName: "\(name).\(namespace).svc")
    }
}

extension WebhookServices.Target {
    init(_ client: AdmissionRegistrationV1.WebhookClientConfig) {
        let service = client.service.map { ($0.namespace, $0.name, $0.port, $0.path) }
        self.init(url: client.url, service: service, caBundle: client.caBundle)
    }

    init(_ client: APIExtensionsV1.WebhookClientConfig) {
        let service = client.service.map { ($0.namespace, $0.name, $0.port, $0.path) }
        self.init(url: client.url, service: service, caBundle: client.caBundle)
    }

    /// The URL in messages, where a service has its DNS name.
    fileprivate var shownURL: String {
        if self.url == nil, let (namespace, name, port, path) = self.service {
            return "https://\(name).\(namespace).svc:\(port ?? 443)\(Self.cleaned(path ?? ""))"
        }
        let (authority, path) = String((self.url ?? "").trimmingPrefix("https://")).cut(at: "/")
        return "https://\(authority)\(Self.cleaned(path ?? ""))"
    }

    /// Returns a path as client-go requests it. envtest begins each with two slashes, which Go's servers redirect.
    fileprivate static func cleaned(_ path: String) -> String {
        "/" + path.pathNames.joined(separator: "/")
    }
}
