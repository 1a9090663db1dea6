internal import Core
internal import KubernetesAPI
internal import Transport

/// Calls the servers of admission and conversion webhooks, which are named by URL or by service.
struct WebhookServices: Sendable {
    /// A webhook's `clientConfig`, of either API group.
    struct Target: Hashable, Sendable {
        struct Service: Hashable, Sendable {
            var namespace: String
            var name: String
            var port: Int32?
            var path: String?
        }

        var url: String?
        var service: Service?
        var caBundle: [UInt8]
    }

    /// A call that got no answer, in the words of Go's HTTP client.
    struct CallFailure: Error, CustomStringConvertible {
        let description: String
    }

    private static let checkTimeout = Duration.seconds(5)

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
            return try await servers.send("POST", peer, body: body, timeout: .seconds(timeoutSeconds))
        } catch {
            throw CallFailure(description: "Post \"\(target.shownURL)?\(query)\": \(Self.cause(error))")
        }
    }

    /// Returns the reason why a server cannot be called; nil if it gives any answer, or hangs up after the handshake.
    ///
    /// It asks `OPTIONS *` (RFC 9110 §9.3.7), which Go's servers answer without troubling the webhook's handler.
    func failure(of target: Target) async -> String? {
        do {
            if let reference = target.service, let service = try await self.proxiedService(reference) {
                // A connection would wake it.
                guard !service.wakesOnRequest else { return nil }
                try await self.requireEndpoint(behind: reference.port ?? 443, of: service)
            }
            var peer = try await self.peer(target)
            peer.url.path = "*"
            _ = try await self.stored.servers.send("OPTIONS", peer, timeout: Self.checkTimeout)
            return nil
        } catch let error as TransportError where [.connectionLost, .streamReset, .malformed].contains(error.code) {
            return nil
        } catch {
            return "\(target.shownURL): \(Self.cause(error))"
        }
    }

    /// Returns nil if the Service does not exist, or only names another host.
    private func proxiedService(_ reference: Target.Service) async throws -> CoreV1.Service? {
        let service = try await self.stored.find(
            CoreV1.Service.self,
            namespace: reference.namespace,
            name: reference.name
        )
        return service?.spec.type == .externalName ? nil : service
    }

    /// Throws `StatusError` if a Service lacks the port or a ready endpoint, which says more than a refused connection.
    private func requireEndpoint(behind number: Int32, of service: CoreV1.Service) async throws {
        let port = try ServiceEndpoints.port(number, of: service)
        let endpoints = ServiceEndpoints(stored: self.stored)
        _ = try await endpoints.choose(
            namespace: service.metadata.namespace,
            name: service.metadata.name,
            port: port.name
        )
    }

    private static func cause(_ error: any Error) -> String {
        switch error {
        case let error as TransportError: error.code == .timedOut ? "context deadline exceeded" : error.description
        case let error as StatusError: error.status.message
        default: "\(error)"
        }
    }

    private func peer(_ target: Target) async throws -> RemoteServers.Peer {
        let authority = target.caBundle.isEmpty ? nil : String(decoding: target.caBundle, as: UTF8.self)
        if let text = target.url { return try RemoteServers.Peer(external: text, caPEM: authority) }
        guard let service = target.service else {
            throw StatusError.internalError("webhook has neither URL nor service")
        }
        let namespace = service.namespace
        let name = service.name
        let resolver = ServiceResolver(stored: self.stored, usesEndpoints: self.stored.routesToEndpoints)
        let location = try await resolver.location(namespace: namespace, name: name, port: service.port ?? 443)
        let url = HTTPURL(isSecure: true, host: location.host, port: location.port, path: service.path ?? "/")
        return RemoteServers.Peer(url: url, caPEM: authority, serverName: "\(name).\(namespace).svc")
    }
}

extension WebhookServices.Target {
    init(_ client: AdmissionRegistrationV1.WebhookClientConfig) {
        let service = client.service.map {
            Service(namespace: $0.namespace, name: $0.name, port: $0.port, path: $0.path)
        }
        self.init(url: client.url, service: service, caBundle: client.caBundle)
    }

    init(_ client: APIExtensionsV1.WebhookClientConfig) {
        let service = client.service.map {
            Service(namespace: $0.namespace, name: $0.name, port: $0.port, path: $0.path)
        }
        self.init(url: client.url, service: service, caBundle: client.caBundle)
    }

    /// The URL in messages, where a service has its DNS name.
    fileprivate var shownURL: String {
        if self.url == nil, let service {
            let host = "\(service.name).\(service.namespace).svc"
            return "https://\(host):\(service.port ?? 443)\(Self.cleaned(service.path ?? ""))"
        }
        let (authority, path) = String((self.url ?? "").trimmingPrefix("https://")).cut(at: "/")
        return "https://\(authority)\(Self.cleaned(path ?? ""))"
    }

    /// Returns a path as client-go requests it. envtest begins each with two slashes, which Go's servers redirect.
    fileprivate static func cleaned(_ path: String) -> String {
        "/" + path.pathNames.joined(separator: "/")
    }
}
