internal import Core
internal import KubernetesAPI
internal import Transport

/// Connects to aggregated API servers, as their APIServices specify.
struct AggregatedServers: Sendable {
    typealias APIService = APIRegistrationV1.APIService

    let resolver: ServiceResolver
    let servers: RemoteServers
    /// The client certificate that this server presents, if any.
    let identity: APIServer.ProxyIdentity?

    /// Returns the connection target for an APIService.
    /// - Parameter path: the request's path, including the query.
    func peer(of service: APIService, path: String) async throws -> RemoteServers.Peer {
        guard let reference = service.spec.service else { throw StatusError.internalError("no service") }
        let location = try await self.resolver.location(
            namespace: reference.namespace,
            name: reference.name,
            port: reference.port ?? 443
        )
        var peer = RemoteServers.Peer(
            url: HTTPURL(isSecure: true, host: location.host, port: location.port, path: path),
            caPEM: service.spec.caBundle.isEmpty ? nil : String(decoding: service.spec.caBundle, as: UTF8.self),
            serverName: "\(reference.name).\(reference.namespace).svc"
        )
        peer.trustsAnyone = service.spec.insecureSkipTLSVerify
        peer.certificate = self.identity?.certificate
        return peer
    }

    /// Sends a GET request as this server's own user, `system:kube-aggregator`.
    func get(_ peer: RemoteServers.Peer, accept: String = "application/json") async throws -> RemoteServers.Answer {
        var headers: HTTPHeaders = ["accept": accept]
        let user = User(name: "system:kube-aggregator", groups: [User.mastersGroup])
        RemoteUserHeaders.set(user, in: &headers, proxy: nil)
        return try await self.servers.send("GET", peer, headers: headers, timeout: .seconds(5))
    }
}
