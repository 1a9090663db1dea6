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

    /// Adds when each provider's keys were last fetched, and their digest.
    /// - Parameter server: the digest of this server's identity.
    func writeMetrics(server: String, to writer: inout MetricsWriter) {
        var times: [(labels: String, Int)] = []
        var sets: [(labels: String, Int)] = []
        for provider in self.providers.value {
            let fetches = provider.fetches
            let issuer = HashText.sha256(provider.issuer.url)
            let labels = MetricsWriter.labels(["apiserver_id_hash": server, "jwt_issuer_hash": issuer]) + ","
            for (result, time) in fetches.times {
                times.append((labels + MetricsWriter.label("result", result), Int(time.secondsSinceEpoch)))
            }
            if let hash = fetches.hash { sets.append((labels + MetricsWriter.label("hash", hash), 1)) }
        }
        let prefix = "apiserver_authentication_jwt_authenticator_jwks_fetch_last_"
        writer.add(prefix + "timestamp_seconds", .gauge, "Time of the latest fetch of an issuer's keys.", times)
        writer.add(prefix + "key_set_info", .gauge, "Digest of an issuer's latest keys.", sets)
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
