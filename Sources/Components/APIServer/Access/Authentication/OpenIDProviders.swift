internal import Core
internal import KubernetesAPI

/// Authenticates tokens from the configured OpenID Connect providers, which can be replaced at run time.
struct OpenIDProviders: TokenVerifier {
    private let servers: RemoteServers
    private let clock: any WallClock
    private let providers: Replaceable<[OpenIDTokens]>

    /// - Throws: when an expression of an issuer's can not be compiled.
    init(issuers: [OpenIDIssuer], servers: RemoteServers, clock: any WallClock) throws {
        self.servers = servers
        self.clock = clock
        self.providers = Replaceable(try issuers.map { try OpenIDTokens(issuer: $0, servers: servers, clock: clock) })
    }

    func verify(_ token: String, audiences: [String]) async throws -> Authentication? {
        for provider in self.providers.value {
            if let found = try await provider.verify(token, audiences: audiences) { return found }
        }
        return nil
    }

    /// Replaces the providers. The keys of each new provider are fetched first; if that fails, nothing changes.
    /// - Throws: the error from setting up or contacting a new provider.
    func replace(by issuers: [OpenIDIssuer]) async throws {
        let old = self.providers.value
        var new: [OpenIDTokens] = []
        for issuer in issuers {
            if let known = old.first(where: { $0.issuer == issuer }) {
                new.append(known)
            } else {
                let provider = try OpenIDTokens(issuer: issuer, servers: self.servers, clock: self.clock)
                try await provider.prepare()
                new.append(provider)
            }
        }
        self.providers.replace(by: new)
    }
}
