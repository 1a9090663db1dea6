internal import Core
internal import Identity
internal import KubernetesAPI
internal import Transport

/// Tells who a request comes from: by what a proxy says, by its client certificate, or by a bearer token. The first of
/// these that knows the user counts; what is wrong with the others matters only where none does.
struct Authenticator: Sendable {
    let clock: any WallClock
    /// Nil: the server takes no client certificates.
    let certificates: Replaceable<ClientCertificateVerifier>?
    /// Nil: no proxy is believed.
    let proxy: ProxyAuthenticator?
    let tokens: TokenVerifiers
    /// Paths that allow anonymous requests; nil: all paths.
    let anonymousPaths: Set<String>?

    /// Throws when all that the request shows is no good, or when it shows nothing where it must.
    func authenticate(_ request: ServerRequest, peer: PeerIdentity) async throws -> User {
        if let proxy, let user = proxy.user(of: request, peer, now: self.clock.now()) { return user }
        let certificate = peer.certificates.first
        if let certificate, let user = self.user(ofCertificate: certificate) { return user }
        if let token = Self.bearerToken(request.headers) { return try await self.tokens.verify(token).user }
        if let token = try WebSocketToken.find(in: request.headers) { return try await self.tokens.verify(token).user }
        guard certificate == nil, self.anonymousPaths?.contains(request.info.path) ?? true else {
            throw StatusError.unauthorized()
        }
        return .anonymous
    }

    /// The bearer token of the `Authorization` header; other schemes are ignored.
    private static func bearerToken(_ headers: HTTPHeaders) -> String? {
        let parts =
            headers.first("authorization")?
            .split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false) ?? []
        guard parts.count > 1, parts[0].lowercased() == "bearer", !parts[1].isEmpty else { return nil }
        return String(parts[1])
    }

    /// Every request asks again: the certificate may have lapsed since the connection was made, or whoever vouched for
    /// it may not be believed any more.
    private func user(ofCertificate der: [UInt8]) -> User? {
        guard let certificate = self.certificates?.value.verify(der: der, at: self.clock.now()),
            !certificate.commonName.isEmpty
        else { return nil }
        var user = User(name: certificate.commonName, groups: certificate.organizations)
        user.extra[User.credentialID] = ["X509SHA256=" + certificate.fingerprint]
        if !user.groups.contains(User.authenticatedGroup) { user.groups.append(User.authenticatedGroup) }
        return user
    }
}
