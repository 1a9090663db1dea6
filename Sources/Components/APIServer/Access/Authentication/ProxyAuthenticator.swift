internal import Core
internal import Documents
internal import Identity
internal import Transport

/// Authenticates requests by the headers of a front proxy that presents a trusted client certificate.
struct ProxyAuthenticator: Sendable {
    private let configuration: ProxyAuthentication
    let authorities: Replaceable<CertificateVerifier>

    /// - Throws: `ConfigurationError` if any holder of a client certificate could pass for the proxy.
    init(_ configuration: ProxyAuthentication, clientAuthoritiesPEM: String?) throws {
        let clients = Set(PEMBlock.all(in: clientAuthoritiesPEM ?? ""))
        if configuration.allowedNames.isEmpty, !clients.isDisjoint(with: PEMBlock.all(in: configuration.caPEM)) {
            throw ConfigurationError(
                description: "--requestheader-client-ca-file and --client-ca-file share a certificate, so every client "
                    + "could act as any user: name the proxy in --requestheader-allowed-names"
            )
        }
        self.configuration = configuration
        self.authorities = Replaceable(try CertificateVerifier(clientAuthoritiesPEM: configuration.caPEM))
    }

    /// Returns the user named in the headers; nil if there is none or the peer is not a trusted proxy.
    func user(of request: ServerRequest, _ peer: PeerIdentity, now: Instant) -> User? {
        let headers = request.headers
        let configuration = self.configuration
        guard let name = configuration.usernameHeaders.lazy.compactMap({ headers.first($0.lowercased()) }).first,
            !name.isEmpty, !peer.certificates.isEmpty,
            let certificate = try? self.authorities.value.verify(peer.certificates, at: now),
            configuration.allowedNames.isEmpty || configuration.allowedNames.contains(certificate.commonName)
        else { return nil }
        var user = User(name: name, groups: configuration.groupHeaders.flatMap { headers.all($0.lowercased()) })
        user.uid = configuration.uidHeaders.lazy.compactMap { headers.first($0.lowercased()) }.first ?? ""
        for prefix in configuration.extraHeaderPrefixes.map({ $0.lowercased() }) {
            for (name, value) in headers where name.hasPrefix(prefix) {
                let key = PercentEncoding.decode(name.dropFirst(prefix.count))
                user.extra[key, default: []].append(value)
            }
        }
        if !user.groups.contains(User.authenticatedGroup) { user.groups.append(User.authenticatedGroup) }
        return user
    }
}
