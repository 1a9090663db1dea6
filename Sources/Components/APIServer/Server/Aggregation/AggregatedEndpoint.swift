internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Transport

/// Proxies requests for aggregated group versions to their API servers.
struct AggregatedEndpoint: Sendable {
    let stored: StoredObjects
    let services: APIServices
    let servers: AggregatedServers
    /// This server's own front proxy settings, which name the headers that it trusts.
    let proxy: ProxyAuthentication?

    /// Proxies a request; returns nil if this server serves it itself.
    func respond(_ request: ServerRequest) async -> ServerResponse? {
        // The OpenAPI document of an aggregated version also comes from its server.
        let description = "/openapi/v3"
        let path = request.info.path
        let isDescription = path.hasPrefix(description + "/apis/")
        guard let (group, version) = Self.version(isDescription ? String(path.dropFirst(description.count)) : path),
            let service = self.services.remote(group: group, version: version)
        else { return nil }
        guard await self.isAvailable(service),
            let peer = try? await self.servers.peer(of: service, path: request.target)
        else { return Self.unavailable("service unavailable") }
        let user = request.user
        let auditID = request.notes.auditID
        return ServerResponse(
            body: .forwarded { request, response in
                try await self.forward(request, response, to: peer, of: user, auditID: auditID)
            }
        )
    }

    /// The group and version of a path at or below "/apis/group/version".
    private static func version(_ path: String) -> (group: String, version: String)? {
        guard path.hasPrefix("/apis/") else { return nil }
        let segments = path.split(separator: "/", maxSplits: 3)
        return segments.count < 3 ? nil : (String(segments[1]), String(segments[2]))
    }

    /// Requests are forwarded from the moment at which a client can read the `Available` condition. The cache may lag,
    /// so the store is asked before one is refused.
    private func isAvailable(_ service: APIRegistrationV1.APIService) async -> Bool {
        if service.isAvailable { return true }
        let name = service.metadata.name
        let current = try? await self.stored.find(APIRegistrationV1.APIService.self, namespace: "", name: name)
        return current?.spec == service.spec && current?.isAvailable == true
    }

    /// Returns a "service unavailable" response. As in Kubernetes, it is plain text, not a `Status`.
    private static func unavailable(_ text: String) -> ServerResponse {
        var response = ServerResponse.text(text + "\n", status: 503)
        response.headers.append("x-content-type-options", "nosniff")
        return response
    }

    private func forward(
        _ request: HTTPServerRequest,
        _ response: HTTPResponseWriter,
        to peer: RemoteServers.Peer,
        of user: User,
        auditID: String
    ) async throws -> Int {
        do {
            let isUpgrade = UpgradeProxy.upgrade(request.head.headers) != nil
            let client = try await self.servers.servers.client(peer, use: isUpgrade ? .upgraded : .proxied)
            return try await UpgradeProxy.forward(
                request,
                response,
                to: client,
                method: request.head.method,
                path: peer.url.path,
                prepare: { headers in
                    RemoteUserHeaders.set(user, in: &headers, proxy: self.proxy)
                    if !auditID.isEmpty { headers.set("audit-id", auditID) }
                    Self.addForwarded(request, to: &headers)
                },
                edit: { PodStreamEndpoint.refuseRedirect(&$0) }
            )
        } catch let error as TransportError {
            let answer = Self.unavailable("error trying to reach service: \(error)")
            guard case .whole(let bytes) = answer.body else { throw error }
            var headers = answer.headers
            headers.set("content-length", String(bytes.readableBytes))
            try await response.respond(status: answer.status, headers: headers, body: bytes)
            return answer.status
        }
    }

    /// Adds the `X-Forwarded-*` headers, which name the client and its original request.
    private static func addForwarded(_ request: HTTPServerRequest, to headers: inout HTTPHeaders) {
        if let address = request.peer.remoteAddress {
            let before = headers.all("x-forwarded-for")
            headers.set("x-forwarded-for", (before + [address]).joined(separator: ", "))
        }
        if !request.head.authority.isEmpty { headers.set("x-forwarded-host", request.head.authority) }
        headers.set("x-forwarded-proto", "https")
        headers.set("x-forwarded-uri", String(request.head.path.prefix { $0 != "?" }))
    }
}
