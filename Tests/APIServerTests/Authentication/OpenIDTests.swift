import APIServer
import Documents
import Synchronization
import TestSupport
import Testing
import Transport

/// Tokens of identity providers: several of them, their keys over time, and what their claims come to.
struct OpenIDTests {
    private static func run(_ file: String, _ body: (TestServer) async throws -> Void) async throws {
        let issuers = try AuthenticationConfiguration(yaml: file).issuers
        try await TestServer.run({ $0.openIDIssuers = issuers }, body)
    }

    @Test func eachProviderHasItsOwnNames() async throws {
        let one = OpenIDKey(id: "1")
        let two = OpenIDKey(id: "1")
        try await OpenIDProvider.run([one]) { first in
            try await OpenIDProvider.run([two]) { second in
                let mappings: JSONValue = [
                    "username": ["claim": "email", "prefix": "two:"], "groups": ["claim": "teams", "prefix": "t:"],
                ]
                try await Self.run(OpenIDProvider.file(first.entry(), second.entry(mappings: mappings))) { server in
                    let jane = try await server.whoAmI(try one.token(first.url, [("sub", "jane")]))
                    #expect(jane["status.userInfo.username"] == "jane", "\(jane.text)")
                    let claims: [(String, JSONValue)] = [("email", "jo@example.com"), ("teams", ["a", "b"])]
                    let jo = try await server.whoAmI(try two.token(second.url, claims))
                    #expect(jo["status.userInfo.username"] == "two:jo@example.com")
                    #expect(jo["status.userInfo.groups"] == ["t:a", "t:b", "system:authenticated"])
                    let unverified = claims + [("email_verified", false)]
                    #expect(try await server.whoAmI(try two.token(second.url, unverified)).status == 401)
                    // A key of one provider signs nothing for another.
                    #expect(try await server.whoAmI(try two.token(first.url, [("sub", "jane")])).status == 401)
                    #expect(try await server.whoAmI(try one.token("https://c", [("sub", "jane")])).status == 401)
                    #expect(try await server.whoAmI(try one.token(first.url, [("exp", 1)])).status == 401)
                }
            }
        }
    }

    @Test func expressionsAndRulesMakeTheUser() async throws {
        let key = OpenIDKey(id: "k")
        try await OpenIDProvider.run([key]) { provider in
            let entry = provider.entry(
                audiences: ["a", "b"],
                mappings: [
                    "username": ["expression": "claims.org + ':' + claims.sub"],
                    "groups": ["expression": "claims.roles.filter(r, r.startsWith('k8s-'))"],
                    "uid": ["expression": "claims.id"],
                    "extra": [
                        ["key": "example.com/org", "valueExpression": "claims.org"],
                        ["key": "example.com/none", "valueExpression": "''"],
                    ],
                ],
                more: [
                    (
                        "claimValidationRules",
                        [
                            ["claim": "tier", "requiredValue": "gold"],
                            ["expression": "claims.exp - claims.iat <= 900", "message": "it lives too long"],
                        ]
                    ),
                    ("userValidationRules", [["expression": "user.groups.all(g, g != 'k8s-root')"]]),
                ],
                issuer: [("audienceMatchPolicy", "MatchAny")]
            )
            try await Self.run(OpenIDProvider.file(entry)) { server in
                func token(_ changes: [(String, JSONValue)]) throws -> String {
                    var claims: [(String, JSONValue)] = [
                        ("aud", ["b", "x"]), ("sub", "jane"), ("org", "acme"), ("roles", ["k8s-dev", "other"]),
                        ("id", "u7"), ("tier", "gold"), ("iat", 4_000_000_000), ("exp", 4_000_000_900),
                    ]
                    claims += changes
                    return try key.token(provider.url, claims)
                }
                let jane = try await server.whoAmI(try token([]))
                #expect(jane["status.userInfo.username"] == "acme:jane", "\(jane.text)")
                #expect(jane["status.userInfo.groups"] == ["k8s-dev", "system:authenticated"])
                #expect(jane["status.userInfo.uid"] == "u7")
                #expect(jane["status.userInfo.extra"]?["example.com/org"] == ["acme"])
                #expect(jane["status.userInfo.extra"]?["example.com/none"] == nil)
                for wrong: (String, JSONValue) in [
                    ("aud", ["c"]), ("tier", "tin"), ("exp", 4_000_000_901), ("roles", ["k8s-root"]), ("roles", "dev"),
                    ("id", 7), ("org", .null),
                ] {
                    #expect(try await server.whoAmI(try token([wrong])).status == 401, "\(wrong)")
                }
            }
        }
    }

    @Test func newKeysAreTakenAndOldOnesForgotten() async throws {
        let old = OpenIDKey(id: "old")
        let new = OpenIDKey(id: "new")
        try await OpenIDProvider.run([old]) { provider in
            try await Self.run(OpenIDProvider.file(provider.entry())) { server in
                let before = try old.token(provider.url, [("sub", "jane")])
                // However many ask at once, the provider is asked once, and nobody is refused meanwhile.
                let statuses = try await withThrowingTaskGroup(of: Int.self) { group in
                    for _ in 0..<8 { group.addTask { try await server.whoAmI(before).status } }
                    return try await group.reduce(into: []) { $0.append($1) }
                }
                #expect(statuses == Array(repeating: 201, count: 8))
                #expect(provider.keysAskedCount == 1)
                provider.change(to: [new])
                #expect(try await server.whoAmI(before).status == 201)
                let after = try new.token(provider.url, [("sub", "jane")])
                try await eventually { try await server.whoAmI(after).status == 201 }
                #expect(try await server.whoAmI(before).status == 401)
            }
        }
    }

    /// What a provider has said holds while it is away; what it has not said waits until it is back.
    @Test func providersMayBeAway() async throws {
        let known = OpenIDKey(id: "known")
        let unknown = OpenIDKey(id: "unknown")
        try await OpenIDProvider.run([known]) { provider in
            provider.setBroken(true)
            try await Self.run(OpenIDProvider.file(provider.entry())) { server in
                let token = try known.token(provider.url, [("sub", "jane")])
                #expect(try await server.whoAmI(token).status == 401)
                provider.setBroken(false)
                try await eventually { try await server.whoAmI(token).status == 201 }
                provider.setBroken(true)
                #expect(try await server.whoAmI(token).status == 201)
                let other = try unknown.token(provider.url, [("sub", "jane")])
                #expect(try await server.whoAmI(other).status == 401)
                #expect(try await server.whoAmI(token).status == 201)
                provider.change(to: [unknown])
                provider.setBroken(false)
                try await eventually { try await server.whoAmI(other).status == 201 }
            }
        }
    }

    @Test func onlySomeSignaturesCount() async throws {
        let key = OpenIDKey(id: "k")
        try await OpenIDProvider.run([key]) { provider in
            for (algorithm, status) in [("RS256", 401), ("ES256", 201)] {
                var issuers = try AuthenticationConfiguration(yaml: OpenIDProvider.file(provider.entry())).issuers
                issuers[0].signingAlgorithms = [algorithm]
                let chosen = issuers
                try await TestServer.run {
                    $0.openIDIssuers = chosen
                } _: { server in
                    let token = try key.token(provider.url, [("sub", "jane")])
                    #expect(try await server.whoAmI(token).status == status)
                }
            }
        }
    }

    @Test func documentsMayLieElsewhereButNameTheirIssuer() async throws {
        let key = OpenIDKey(id: "k")
        try await OpenIDProvider.run([key]) { provider in
            let issuer = "https://issuer.example.com"
            provider.name(issuer)
            let elsewhere = provider.entry(issuer: [
                ("url", .string(issuer)), ("discoveryURL", .string(provider.url + "/elsewhere")),
            ])
            try await Self.run(OpenIDProvider.file(elsewhere, provider.entry())) { server in
                let jane = try await server.whoAmI(try key.token(issuer, [("sub", "jane")]))
                #expect(jane["status.userInfo.username"] == "jane", "\(jane.text)")
                // The document of the other one names another issuer than the one that it belongs to.
                #expect(try await server.whoAmI(try key.token(provider.url, [("sub", "jane")])).status == 401)
            }
        }
    }
}
