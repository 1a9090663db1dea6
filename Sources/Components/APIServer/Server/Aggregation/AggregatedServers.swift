internal import Core
internal import KubernetesAPI
internal import Transport

/// Reaches the servers that offer versions of groups, as their registrations say.
struct AggregatedServers: Sendable {
    typealias APIService = APIRegistrationV1.APIService

    let resolver: ServiceResolver
    let servers: RemoteServers
    /// With what this server shows itself; nil: with nothing.
    let identity: APIServer.ProxyIdentity?

    /// The server of a version.
    /// - Parameter path: with the query.
    func peer(of service: APIService, path: String) async throws -> RemoteServers.Peer {
        guard let reference = service.spec.service else { throw StatusError.internalError("no service") }
        let location = try await self.resolver.location(
            namespace: reference.namespace,
            name: reference.name,
            port: reference.port ?? 443
        )
        var peer = RemoteServers.Peer(
            url: HTTPURL(isSecure: true, host: location.host, port: location.port, path: path),
            authorityPEM: service.spec.caBundle.isEmpty ? nil : String(decoding: service.spec.caBundle, as: UTF8.self),
            serverName: "\(reference.name).\(reference.namespace).svc"
        )
        peer.trustsAnyone = service.spec.insecureSkipTLSVerify
        peer.certificate = self.identity?.certificate
        return peer
    }

    /// Asks a server in this one's own name.
    func get(_ peer: RemoteServers.Peer, accept: String = "application/json") async throws -> RemoteServers.Answer {
        var headers: HTTPHeaders = ["accept": accept]
        let user = User(name: "system:kube-aggregator", groups: [User.mastersGroup])
        RemoteUserHeaders.set(user, in: &headers, proxy: nil)
        return try await self.servers.send("GET", peer, headers: headers, timeout: .seconds(5))
    }
}
