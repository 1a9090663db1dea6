internal import Core
internal import Identity
internal import KubernetesAPI
internal import Transport

/// Authenticates a request by front proxy headers, client certificate or bearer token. The first method that identifies
/// a user wins; the errors of the others matter only if none does.
struct Authenticator: Sendable {
    let clock: any WallClock
    /// The verifier of client certificates; nil if the server accepts none.
    let certificates: Replaceable<CertificateVerifier>?
    /// The front proxy authenticator; nil if no proxy is trusted.
    let proxy: ProxyAuthenticator?
    let tokens: TokenVerifiers
    /// Paths that allow anonymous requests; nil: all paths.
    let anonymousPaths: Set<String>?
    /// The remaining lifetimes of the client certificates that requests were authenticated with.
    let expiries: Metric<Histogram>

    /// Declares `expiries`, with buckets from half an hour to 360 days.
    static func expiries(in registry: MetricRegistry) -> Metric<Histogram> {
        registry.histogram(
            "apiserver_client_certificate_expiration_seconds",
            help: "Remaining lifetime of the certificates that authenticated requests.",
            bounds: [0, 0.5, 1, 2, 6, 12].map { $0 * 3600 } + [1, 2, 4, 7, 30, 90, 180, 360].map { $0 * 86_400 }
        )
    }

    /// Returns the request's user. Throws if its credentials are invalid, or missing on a path that requires them.
    func authenticate(_ request: ServerRequest, peer: PeerIdentity) async throws -> User {
        if let proxy, let user = proxy.user(of: request, peer, now: self.clock.now()) { return user }
        if !peer.certificates.isEmpty, let user = self.user(ofChain: peer.certificates) { return user }
        if let token = Self.bearerToken(request.headers) { return try await self.tokens.verify(token).user }
        if let token = try WebSocketToken.find(in: request.headers) { return try await self.tokens.verify(token).user }
        guard peer.certificates.isEmpty, self.anonymousPaths?.contains(request.info.path) ?? true else {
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

    /// Returns the user of a client certificate. It is verified for every request, because it may have expired, or its
    /// CA may no longer be trusted, since the connection was made.
    private func user(ofChain chain: [[UInt8]]) -> User? {
        let now = self.clock.now()
        guard let certificate = try? self.certificates?.value.verify(chain, at: now), !certificate.commonName.isEmpty,
            certificate.subject.userUIDs.count <= 1, certificate.subject.userUIDs != [""]
        else { return nil }
        self.expiries.record(certificate.notAfter - now)
        var user = User(name: certificate.commonName, groups: certificate.organizations)
        user.uid = certificate.subject.userUIDs.first ?? ""
        user.extra[User.credentialID] = ["X509SHA256=" + certificate.fingerprint]
        if !user.groups.contains(User.authenticatedGroup) { user.groups.append(User.authenticatedGroup) }
        return user
    }
}
