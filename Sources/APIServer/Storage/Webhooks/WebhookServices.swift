internal import KubernetesAPI

/// Finds the servers of webhooks that are named by URL or by service.
struct WebhookServices: Sendable {
    /// A service as configurations name it.
    struct Reference: Sendable {
        var namespace: String
        var name: String
        var port: Int32?
        var path: String?

        /// The name that the server's certificate must bear.
        var host: String { "\(self.name).\(self.namespace).svc" }
        var portNumber: Int32 { self.port ?? 443 }
    }

    let stored: StoredObjects

    func peer(_ client: APIExtensionsV1.WebhookClientConfig) async throws -> RemoteServers.Peer {
        if let text = client.url { return self.peer(try RemoteURL(text), client.caBundle) }
        guard let service = client.service else {
            throw StatusError.internalError("webhook has neither URL nor service")
        }
        let reference = Reference(
            namespace: service.namespace,
            name: service.name,
            port: service.port,
            path: service.path
        )
        return try await self.peer(reference, client.caBundle)
    }

    func peer(_ url: RemoteURL, _ authority: [UInt8]) -> RemoteServers.Peer {
        RemoteServers.Peer(url: url, authorityPEM: Self.text(authority))
    }

    /// - Throws: why the service leads nowhere.
    func peer(_ service: Reference, _ authority: [UInt8], query: String = "") async throws -> RemoteServers.Peer {
        let resolver = ServiceResolver(stored: self.stored, usesEndpoints: self.stored.routesToEndpoints)
        let location = try await resolver.location(
            namespace: service.namespace,
            name: service.name,
            port: service.portNumber
        )
        let url = RemoteURL(host: location.host, port: location.port, path: (service.path ?? "/") + query)
        return RemoteServers.Peer(url: url, authorityPEM: Self.text(authority), serverName: service.host)
    }

    private static func text(_ authority: [UInt8]) -> String? {
        authority.isEmpty ? nil : String(decoding: authority, as: UTF8.self)
    }
}
