import APIServer
import Core
import Documents
import Identity
import Synchronization
import Testing
import Transport

/// Identity providers, and who may be anonymous, as a file says it.
struct AuthenticationConfigurationTests {
    private static func file(_ jwt: JSONValue, anonymous: JSONValue? = nil) -> String {
        var file: JSONObject = [
            "apiVersion": "apiserver.config.k8s.io/v1", "kind": "AuthenticationConfiguration", "jwt": [jwt],
        ]
        if let anonymous { file["anonymous"] = anonymous }
        return JSONValue.object(file).text
    }

    private static func token(
        _ key: ServiceAccountKey,
        _ issuer: String,
        _ name: String,
        namespace: String = "dev",
        audience: String = "b"
    ) async throws -> String {
        let now = SystemWallClock().now()
        return try await key.sign(
            ServiceAccountClaims(
                issuer: issuer,
                audiences: [audience],
                namespace: namespace,
                serviceAccount: .init(name: name, uid: "u"),
                tokenID: "t1",
                issuedAt: now,
                expiresAt: now + .seconds(600)
            )
        )
    }

    /// A provider whose tokens name what they are for as those of service accounts do.
    @Test func expressionsMakeUsersOfClaims() async throws {
        let authority = try CertificateAuthority(commonName: "provider", now: SystemWallClock().now())
        let key = try await ServiceAccountKey()
        let keys = try JSONParser.parse(Array(key.jsonWebKeySet.utf8))
        let issuer = Mutex("")
        try await WebhookServer.run(authority) { path, _ in
            let url = issuer.withLock { $0 }
            switch path {
            case "/.well-known/openid-configuration":
                return ["issuer": .string(url), "jwks_uri": .string(url + "/keys")]
            case "/keys": return keys
            default: return nil
            }
        } _: { url in
            issuer.withLock { $0 = url }
            let own = #"claims["kubernetes.io"]"#
            let jwt: JSONValue = [
                "issuer": [
                    "url": .string(url), "certificateAuthority": .string(authority.certificatePEM),
                    "audiences": ["a", "b"], "audienceMatchPolicy": "MatchAny",
                ],
                "claimValidationRules": [
                    ["expression": .string(own + ".namespace != 'closed'"), "message": "it is closed"]
                ],
                "claimMappings": [
                    "username": ["expression": .string("'oidc:' + \(own).serviceaccount.name")],
                    "groups": ["expression": .string("['in:' + \(own).namespace, 'all']")],
                    "uid": ["claim": "sub"],
                    "extra": [["key": "example.com/ns", "valueExpression": .string(own + ".namespace")]],
                ],
                "userValidationRules": [["expression": "!user.username.endsWith('root')", "message": "no roots"]],
            ]
            let file = try AuthenticationConfiguration(
                yaml: Self.file(jwt, anonymous: ["enabled": true, "conditions": [["path": "/livez"]]])
            )
            #expect(file.anonymousPaths == Set(["/livez"]))
            try await TestServer.run {
                $0.openIDIssuers = file.issuers
            } _: { server in
                let client = try TestServer.client(server.port, server.authority, user: nil)
                func whoAmI(_ token: String) async throws -> TestResponse {
                    let path = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
                    let headers: HTTPHeaders = ["authorization": "Bearer \(token)"]
                    return try await TestServer.send(client, "POST", path, Array("{}".utf8), headers: headers)
                }
                let jane = try await whoAmI(try await Self.token(key, url, "jane"))
                #expect(jane["status.userInfo.username"] == "oidc:jane", "\(jane.text)")
                #expect(jane["status.userInfo.groups"] == ["in:dev", "all", "system:authenticated"])
                #expect(jane["status.userInfo.uid"] == "system:serviceaccount:dev:jane")
                #expect(jane["status.userInfo.extra"]?["example.com/ns"] == ["dev"])
                #expect(
                    jane["status.userInfo.extra"]?["authentication.kubernetes.io/credential-id"] == ["JTI=t1"]
                )
                let metrics = try await server.send("GET", "/metrics").text
                #expect(metrics.contains("jwks_fetch_last_key_set_info{"))
                #expect(metrics.contains("jwks_fetch_last_timestamp_seconds{"))
                for token in [
                    try await Self.token(key, url, "root"), try await Self.token(key, url, "jane", namespace: "closed"),
                    try await Self.token(key, url, "jane", audience: "c"),
                    try await Self.token(try await ServiceAccountKey(), url, "jane"),
                ] {
                    #expect(try await whoAmI(token).status == 401)
                }
                await client.shutdown()
            }
        }
    }

    @Test func theServersOwnIssuerIsNoProvider() throws {
        let jwt: JSONValue = [
            "issuer": ["url": "https://own", "audiences": ["a"]],
            "claimMappings": ["username": ["claim": "sub", "prefix": ""]],
        ]
        let error = #expect(throws: ConfigurationError.self) {
            try AuthenticationConfiguration(yaml: Self.file(jwt), disallowing: ["https://own"])
        }
        #expect(
            error?.description == #"jwt[0].issuer.url: Invalid value: "https://own": "#
                + "URL must not overlap with disallowed issuers: [https://own]"
        )
    }

    @Test(arguments: [
        (
            #"{"url":"https://a","audiences":["a"],"egressSelectorType":"etcd"}"#, "{}",
            #"jwt[0].issuer.egressSelectorType: Invalid value: "etcd": egress selector must be either"#
        ),
        (
            #"{"url":"http://a","audiences":["a"]}"#, #"{"username":{"claim":"sub","prefix":""}}"#,
            #"jwt[0].issuer.url: Invalid value: "http://a": URL scheme must be https"#
        ),
        (
            #"{"url":"https://a","audiences":[]}"#, #"{"username":{"claim":"sub","prefix":""}}"#,
            "jwt[0].issuer.audiences: Required value: at least one jwt.issuer.audiences is required"
        ),
        (
            #"{"url":"https://a","audiences":["a"]}"#, "{}",
            "jwt[0].claimMappings.username: Required value: claim or expression is required"
        ),
        (
            #"{"url":"https://a","audiences":["a"]}"#, #"{"username":{"claim":"sub","expression":"claims.sub"}}"#,
            "jwt[0].claimMappings.username: Invalid value: claim and expression can't both be set"
        ),
        (
            #"{"url":"https://a","audiences":["a"]}"#, #"{"username":{"claim":"sub"}}"#,
            "jwt[0].claimMappings.username.prefix: Required value: prefix is required when claim is set. It can be set "
                + "to an empty string to disable prefixing"
        ),
        (
            #"{"url":"https://a","audiences":["a"]}"#, #"{"username":{"expression":"claims."}}"#,
            #"jwt[0]: Invalid value: "claims.": compilation failed: "#
        ),
    ])
    func whatIsWrongIsNamed(issuer: String, mappings: String, expected: String) throws {
        let jwt = try JSONParser.parse(Array(#"{"issuer":\#(issuer),"claimMappings":\#(mappings)}"#.utf8))
        let error = #expect(throws: ConfigurationError.self) {
            try AuthenticationConfiguration(yaml: Self.file(jwt))
        }
        #expect(error?.description.hasPrefix(expected) == true, "\(error?.description ?? "")")
    }
}
