internal import Core
internal import Documents
internal import Identity
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import Synchronization
internal import Transport

/// Authenticates the tokens of one OpenID Connect provider. Its keys are fetched when they are first needed, and again
/// when a token is signed with an unknown key.
final class OpenIDTokens: TokenVerifier {
    /// The latest fetches of keys, for metrics.
    struct Fetches {
        /// The time of the latest fetch by its result, `success` or `failure`.
        var times: [String: Instant] = [:]
        /// The digest of the latest key set.
        var hash: String?
    }

    private struct Cache {
        var fetches = Fetches()
        var keys: OpenIDKeys?
        /// The time the keys were fetched, on the monotonic clock.
        var fetchedAt: Instant?
        /// The time of the last request to the provider, on the monotonic clock.
        var askedAt: Instant?
    }

    private static let timeout = Duration.seconds(10)
    /// The minimum time between key fetches, so that tokens with made-up keys cannot flood the provider.
    private static let pause = Duration.seconds(1)
    /// The time after which keys are fetched again, to drop revoked ones. Old keys stay if the fetch fails.
    private static let keysAgeMax = Duration.seconds(3600)

    let issuer: OpenIDIssuer
    private let programs: ClaimPrograms
    private let servers: RemoteServers
    private let clock: any WallClock
    private let cache = Mutex(Cache())
    private let fetching = SharedCall<OpenIDKeys>()

    /// - Throws: when an expression of the issuer's can not be compiled.
    init(issuer: OpenIDIssuer, servers: RemoteServers, clock: any WallClock) throws {
        self.issuer = issuer
        self.programs = try ClaimPrograms(issuer.mapping)
        self.servers = servers
        self.clock = clock
    }

    var fetches: Fetches { self.cache.withLock { $0.fetches } }

    func verify(_ token: String, audiences: [String]) async throws -> Authentication? {
        guard let claims = TokenText.claims(of: token), claims["iss"]?.string == self.issuer.url else { return nil }
        let now = self.clock.now()
        guard let algorithm = TokenText.algorithm(of: token), self.issuer.signingAlgorithms.contains(algorithm),
            self.isMeantForUs(claims), self.isCurrent(claims, now)
        else { throw StatusError.unauthorized() }
        try await self.checkSignature(token, self.clock.steady())
        // The client is not told what is wrong with the claims.
        guard let user = try? self.user(claims) else { throw StatusError.unauthorized() }
        return Authentication(user: user, audiences: audiences)
    }

    /// Fetches the provider's keys, and throws if that fails.
    func prepare() async throws {
        _ = try await self.freshKeys(self.clock.steady())
    }

    private func checkSignature(_ token: String, _ now: Instant) async throws {
        let known = self.cache.withLock { $0 }
        let isFresh = known.fetchedAt.map { now < $0 + Self.keysAgeMax } ?? false
        if isFresh, let keys = known.keys, await keys.hasSigned(token) { return }
        let mayAsk = self.fetching.isRunning || (known.askedAt.map { $0 + Self.pause <= now } ?? true)
        let fresh = mayAsk ? try? await self.freshKeys(now) : nil
        // The last known keys stay in use until a fetch succeeds.
        guard let keys = fresh ?? known.keys, await keys.hasSigned(token) else { throw StatusError.unauthorized() }
    }

    private func freshKeys(_ now: Instant) async throws -> OpenIDKeys {
        try await self.fetching.run {
            self.cache.withLock { $0.askedAt = now }
            let keys: OpenIDKeys
            do {
                keys = try await self.fetch()
            } catch {
                self.servers.logger.failed(to: "fetch OIDC keys", self.issuer.url, cause: error)
                self.cache.withLock { $0.fetches.times["failure"] = self.clock.now() }
                throw error
            }
            self.servers.logger.succeeded(to: "fetch OIDC keys", self.issuer.url)
            self.cache.withLock { cache in
                cache.keys = keys
                cache.fetches.times["success"] = self.clock.now()
                cache.fetchedAt = now
            }
            return keys
        }
    }

    private func isMeantForUs(_ claims: JSONValue) -> Bool {
        let meant = claims["aud"]?.string.map { [$0] } ?? claims["aud"]?.array?.compactMap(\.string) ?? []
        guard meant.contains(where: self.issuer.audiences.contains) else { return false }
        return self.issuer.requiredClaims.allSatisfy { claims[$0.key]?.string == $0.value }
    }

    private func isCurrent(_ claims: JSONValue, _ now: Instant) -> Bool {
        guard let end = Self.seconds(claims["exp"]), now.secondsSinceEpoch < end else { return false }
        return Self.seconds(claims["nbf"]).map { $0 <= now.secondsSinceEpoch } ?? true
    }

    private static func seconds(_ value: JSONValue?) -> Int64? {
        switch value {
        case .integer(let seconds): seconds
        case .double(let seconds): Int64(exactly: seconds.rounded(.down))
        default: nil
        }
    }

    private func user(_ claims: JSONValue) throws -> User {
        try self.programs.check(claims)
        var user = User(name: try self.name(claims), groups: try self.programs.groups(claims) ?? self.groups(claims))
        guard !user.name.isEmpty else { throw StatusError.unauthorized() }
        if let uid = try self.programs.uid(claims) {
            user.uid = uid
        } else if let claim = self.issuer.uidClaim {
            guard let uid = claims[claim]?.string else { throw StatusError.unauthorized() }
            user.uid = uid
        }
        user.extra = try self.programs.extra(claims)
        if let id = claims["jti"]?.string { user.extra[User.credentialID] = ["JTI=\(id)"] }
        try self.programs.check(user)
        return user
    }

    private func name(_ claims: JSONValue) throws -> String {
        if let name = try self.programs.username(claims) { return name }
        let claim = self.issuer.usernameClaim
        guard let name = claims[claim]?.string, !name.isEmpty else { throw StatusError.unauthorized() }
        // A mail address counts once the provider has verified it.
        if claim == "email", let verified = claims["email_verified"], verified != true {
            throw StatusError.unauthorized()
        }
        return self.issuer.usernamePrefix + name
    }

    private func groups(_ claims: JSONValue) -> [String] {
        guard let claim = self.issuer.groupsClaim, let value = claims[claim] else { return [] }
        let groups = value.string.map { [$0] } ?? value.array?.compactMap(\.string) ?? []
        return groups.map { self.issuer.groupsPrefix + $0 }
    }

    private func fetch() async throws -> OpenIDKeys {
        let base = self.issuer.url.hasSuffix("/") ? String(self.issuer.url.dropLast()) : self.issuer.url
        let document = try await self.get(self.issuer.discoveryURL ?? base + "/.well-known/openid-configuration")
        guard document["issuer"]?.string == self.issuer.url, let place = document["jwks_uri"]?.string else {
            throw StatusError.internalError("OIDC discovery for \(self.issuer.url): issuer mismatch")
        }
        let set = try await self.get(place)
        self.cache.withLock { $0.fetches.hash = HashText.sha256(set.text) }
        return try await OpenIDKeys(json: Self.withAlgorithms(set))
    }

    private func get(_ url: String) async throws -> JSONValue {
        let peer = try RemoteServers.Peer(external: url, caPEM: self.issuer.caPEM)
        let answer = try await self.servers.send("GET", peer, timeout: Self.timeout)
        guard answer.status == 200 else { throw StatusError.internalError("\(url) answered \(answer.status)") }
        return try JSONParser.parse(answer.bytes)
    }

    /// Providers may leave a key's algorithm out (RFC 7517 §4.4); then it is the usual one of the key's type.
    private static func withAlgorithms(_ set: JSONValue) -> String {
        let keys = (set["keys"]?.array ?? []).compactMap { key -> JSONValue? in
            guard case .object(var object) = key, key["use"]?.string ?? "sig" == "sig" else { return nil }
            if key["alg"] == nil {
                let curves = ["P-256": "ES256", "P-384": "ES384", "P-521": "ES512"]
                let usual = key["kty"]?.string == "RSA" ? "RS256" : curves[key["crv"]?.string ?? ""]
                guard let usual else { return nil }
                object["alg"] = .string(usual)
            }
            return .object(object)
        }
        return JSONValue.object(["keys": .array(keys)]).text
    }
}
