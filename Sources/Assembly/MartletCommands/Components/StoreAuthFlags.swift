internal import ArgumentParser
internal import Core
internal import Reporting
internal import Store
internal import Supervision

/// etcd's flags for users' passwords and tokens. They matter once authentication is enabled.
struct StoreAuthFlags: ParsableArguments {
    @Option(help: "Auth token type: simple, or jwt,sign-method=…,pub-key=FILE,priv-key=FILE,ttl=5m.") var authToken =
        "simple"
    @Option(help: "TTL of a simple token, in seconds since its last use.") var authTokenTtl = 300
    @Option(help: "bcrypt cost of password hashes; the work is two to this power.") var bcryptCost = 10

    func configuration(trustsCommonNames: Bool) async throws -> StoreAuthConfiguration {
        guard StoreAuthConfiguration.bcryptCosts.contains(self.bcryptCost) else {
            throw BootstrapError(.badOption, "--bcrypt-cost is \(self.bcryptCost): must be 4 to 31")
        }
        guard self.authTokenTtl > 0 else {
            throw BootstrapError(.badOption, "--auth-token-ttl is \(self.authTokenTtl): must be positive")
        }
        var configuration = StoreAuthConfiguration()
        configuration.bcryptCost = self.bcryptCost
        configuration.tokenTimeToLive = .seconds(self.authTokenTtl)
        configuration.trustsCommonNames = trustsCommonNames
        let parts = self.authToken.split(separator: ",").map(String.init)
        switch parts.first {
        case "simple" where parts.count == 1, "" where parts.count == 1, nil: break
        case "jwt": configuration.signedTokens = try await Self.signedTokens(parts.dropFirst())
        default: throw BootstrapError(.badOption, "--auth-token is \(self.authToken): must be simple or jwt,…")
        }
        return configuration
    }

    private static func signedTokens(_ parts: ArraySlice<String>) async throws -> SignedTokens {
        var options: [String: String] = [:]
        for part in parts {
            let pair = part.split(separator: "=", maxSplits: 1).map(String.init)
            guard pair.count == 2, ["sign-method", "pub-key", "priv-key", "ttl"].contains(pair[0]) else {
                throw BootstrapError(.badOption, "--auth-token: unknown jwt option \(part)")
            }
            options[pair[0]] = pair[1]
        }
        guard let name = options["sign-method"], let method = SignedTokens.Method(rawValue: name) else {
            let known = SignedTokens.Method.allCases.map(\.rawValue).joined(separator: ", ")
            throw BootstrapError(.badOption, "--auth-token: sign-method must be one of \(known)")
        }
        guard let nanoseconds = DurationText.decode(options["ttl"] ?? "5m"), nanoseconds >= 1_000_000_000 else {
            throw BootstrapError(.badOption, "--auth-token: ttl must be a duration such as 5m")
        }
        return try await SignedTokens(
            method,
            publicKey: try options["pub-key"].map { try RequiredFile.read($0, flag: "--auth-token pub-key") },
            privateKey: try options["priv-key"].map { try RequiredFile.read($0, flag: "--auth-token priv-key") },
            timeToLive: .nanoseconds(nanoseconds)
        )
    }
}
