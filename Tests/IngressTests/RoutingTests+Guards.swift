import Core
import Identity
import KubernetesAPI
import KubernetesClient
import Linux
import Testing
import Wire

@testable import Ingress

/// Authentication of clients and of backends.
extension RoutingTests {
    /// Runs a third HAProxy as the pod of the Service `b`, with these lines in its frontend.
    private static func withServer(
        _ lines: String,
        files: [String: String] = [:],
        _ body: (inout LiveProxy, _ directory: String) async throws -> Void
    ) async throws {
        try await LiveProxy.run { proxy in
            let server = HAProxyProcess(directory: proxy.process.directory + "-server", cgroup: nil)
            let head = "global\n default-path config\n maxconn 100\n tune.bufsize 65536\nfrontend server\n mode http\n"
            proxy.endpoints["b"] = ["18030"]
            do {
                #expect(try await server.install(head + lines + "\n", files: files) == nil)
                try await server.start()
                try await body(&proxy, server.directory)
            } catch {
                Issue.record(error)
            }
            try await server.stop()
        }
    }

    @Test func basicAuthenticationKnowsTheHashesOfHtpasswd() async throws {
        let users = """
            md5:$apr1$dUsZx1qN$18ZgBHTNClUPkur5qsIaF.
            bcrypt:$2y$05$A0GPZUXJZy80Y7epjgrs4.mkCe2WfM0//zwhAzatsiDqD1qKfyPye
            sha:{SHA}9GhyoftjpdqzBywCDABhFP4MvCM=
            """
        try await LiveProxy.run { proxy in
            proxy.scene.secret("users", data: ["auth": users])
            proxy.scene.secret("map", data: ["ann": "{PLAIN}x"])
            var nginx = ["auth-type": "basic", "auth-secret": "users", "auth-realm": "Staff only"]
            nginx["configuration-snippet"] = "proxy_set_header X-Seen $remote_user;"
            try proxy.scene.serve("web.test", nginx)
            for (host, more) in [
                "map": ["auth-secret": "map", "auth-secret-type": "auth-map"], "gone": ["auth-secret": "gone"],
                "near": ["satisfy": "any", "whitelist-source-range": "127.0.0.1"],
                "far": ["satisfy": "any", "whitelist-source-range": "10.0.0.1"],
                "denied": ["denylist-source-range": "127.0.0.0/8"],
            ] { try proxy.scene.serve("\(host).test", nginx.merging(more) { $1 }) }
            try await proxy.apply()
            for user in ["md5", "bcrypt", "sha"] {
                let answers = try ["", "correct horse: battery", "wrong"].map {
                    try proxy.get("web.test", "-u", "\(user):\($0)")
                }
                #expect(answers == ["401", "a / \(user)", "401"])
            }
            #expect(try ["map", "web"].map { try proxy.get("\($0).test", "-u", "ann:x") } == ["a / ann", "401"])
            try proxy.expect(["gone.test": "503", "near.test": "a /", "far.test": "401", "denied.test": "403"])
            try proxy.expect(["web.test": #"Basic realm="Staff only""#], write: "%header{www-authenticate}")
        }
    }

    @Test func externalAuthenticationPassesLargeCookiesAndFailsClosed() async throws {
        let value = String(repeating: "x", count: 4000)
        // Another rule ends each interim response.
        let interim = "http-request early-hint a b if { req.cook(slow) -m found }\nhttp-request del-header a\n"
        let cookies = (0..<4).map { "hdr set-cookie s\($0)=\(value)" }.joined(separator: " ")
        let server = """
            bind 127.0.0.1:18030
            http-request return status 302 hdr location %[urlp(rd),url_dec] \(cookies) if { path /oauth2/start }
            \(String(repeating: interim, count: 3))
            http-request return status 403 if { req.hdr(x-original-method) DELETE }
            http-request return status 202 if { req.cook(guest) -m found }
            http-request return status 401 unless { req.cook(s0) -m len 4000 } { req.cook(s3) -m len 4000 }
            http-request return status 202 hdr x-seen %[req.fhdr(x-original-url)] \(cookies)
            """
        try await Self.withServer(server) { proxy, _ in
            let nginx = [
                "auth-url": "http://$host/oauth2/auth", "auth-signin": "http://$host/oauth2/start",
                "auth-response-headers": "X-Seen",
            ]
            try proxy.scene.serve("web.test", by: "c", nginx)
            try proxy.scene.serve("web.test/oauth2", by: "b")
            try proxy.scene.serve(
                "hung.test",
                by: "c",
                ["auth-url": "http://$host/auth", "proxy-read-timeout": "50ms"]
            )
            try proxy.scene.serve("hung.test/auth", by: "a")
            try proxy.scene.serve("loop.test", by: "c", nginx)
            try proxy.scene.serve("gone.test", by: "c", ["auth-url": "http://gone.default.svc.cluster.local"])
            proxy.endpoints["a"] = ["silent"]
            try await proxy.apply()
            try proxy.expect(
                ["web.test/x?y&z": "302 http://web.test/oauth2/start?rd=http://web.test%2Fx%3Fy%26z"],
                write: LiveProxy.redirection
            )
            // curl's own cookie jar sends 8 kB at most.
            let session = "Cookie: " + (0..<4).map { "s\($0)=\(value)" }.joined(separator: "; ")
            #expect(try proxy.get("web.test/x?y", "-H", session, "-d", "body") == "c /x?y http://web.test/x?y")
            for path in ["oauth2/start?rd=/", "x"] {
                #expect(Int(try proxy.get("web.test/\(path)", "-H", session, write: "%{size_header}")) ?? 0 > 16_000)
            }
            #expect(try proxy.get("web.test", "-b", "guest=1", "-H", "X-Seen: mine") == "c /")
            #expect(try proxy.get("web.test", "-b", "guest=1", "-X", "DELETE", "-H", "X-Original-Method: GET") == "403")
            try proxy.expect(["hung.test": "500", "loop.test": "503", "gone.test": "503"])
            let failures = AuthenticationFailures(process: proxy.process)
            let messages = try await failures.take().map { "\($0.ingress.name) \($0.message.prefix { $0 != ":" })" }
            #expect(messages == ["hung.test-2 metadata.annotations[nginx.ingress.kubernetes.io/auth-url]"])
            #expect(try await failures.take().isEmpty)
            #expect(try proxy.get("web.test", "-b", "guest=1; slow=1") == "500")
            let names = try proxy.get("web.test", "-b", "guest=1", "-HX.Seen: a", write: "%header{x-names}")
            #expect(names.contains("cookie") && !names.contains("seen"))
        }
    }

    /// The server of the error pages answers 200 to all but the check.
    @Test func anErrorPageDoesNotTurnARejectionIntoConsent() async throws {
        let server = """
            bind 127.0.0.1:18030
            http-request return status 401 if { path /auth }
            http-request return status 200
            """
        try await Self.withServer(server) { proxy, _ in
            let pages = ["custom-http-errors": "401,403", "default-backend": "b"]
            try proxy.scene.serve("web.test", by: "c", pages.merging(["auth-url": "http://$host/auth"]) { $1 })
            try proxy.scene.serve("web.test/auth", by: "b")
            try await proxy.apply()
            try proxy.expect(["web.test": "401"])
        }
    }

    @Test func aGuardedPathNeverFallsToAnOpenOne() async throws {
        try await LiveProxy.run { proxy in
            let closed = ["whitelist-source-range": "10.0.0.0/8"]
            for host in ["web.test", "large.test"] { try proxy.scene.serve(host) }
            for path in ["a@b", "c%3ad", "x%41", "%c3%a9", "v%2b.+"] {
                try proxy.scene.serve("web.test/" + path, closed)
            }
            try proxy.scene.serve("web.test/through", closed.merging(["ssl-passthrough": "true"]) { $1 })
            try proxy.scene.serve("large.test/other", by: "b")
            // With its aliases, this one has too many rules.
            let paths = (0..<70).map { Scene.path("/p\($0)", to: "a") }.joined(separator: ", ")
            let aliases = ["server-alias": (0..<30).map { "h\($0).test" }.joined(separator: ",")]
            try proxy.scene.ingress(
                "large",
                nginx: closed.merging(aliases) { $1 },
                "rules: [\(Scene.rule("large.test", paths))]"
            )
            try await proxy.apply()
            try proxy.expect([
                "web.test/a%40b": "403", "web.test/c:d": "403", "web.test/xA": "403", "web.test/%C3%a9": "403",
                "web.test/v+1": "403", "web.test/a%2540b%40%3F": "a /a%2540b%40%3F", "web.test/through": "308",
                "large.test/p1": "503", "large.test/other": "b /other",
            ])
            #expect(try proxy.get("web.test/" + String(repeating: "%20", count: 12_000)) == "414")
            let tunnel = try proxy.get(
                "web.test",
                "-XCONNECT",
                "--request-target",
                "web.test:22",
                "-HHost: web.test:22"
            )
            #expect(tunnel == "405")
            #expect(proxy.scene.translate().problems["large.test-1"] == ["GuardNotServed spec.rules"])
        }
    }

    @Test func responsesAreReplacedAndEdited() async throws {
        let server = """
            bind 127.0.0.1:18030
            http-request return status 302 hdr location http://pod/x hdr set-cookie "a=b; Path=/x; Domain=.pod" \
                if { path /go }
            http-request return content-type text/plain lf-string "%[req.hdr(x-code)] %[req.hdr(x-original-uri)]"
            """
        try await Self.withServer(server) { proxy, _ in
            try proxy.scene.serve("failing.test", ["custom-http-errors": "404,503", "default-backend": "b"])
            try proxy.scene.serve("other.test", ["custom-http-errors": "404", "default-backend": "b"])
            try proxy.scene.serve("empty.test", by: "c", ["default-backend": "b"])
            let edits = [
                "proxy-redirect-from": "http://pod", "proxy-redirect-to": "https://$host",
                "proxy-cookie-path": "/ /app/", "proxy-cookie-domain": "pod $host",
            ]
            try proxy.scene.serve("web.test", by: "b", edits)
            proxy.endpoints.merge(["a": ["failing"], "c": []]) { $1 }
            try await proxy.apply()
            try proxy.expect(["failing.test/x?y": "503 /x?y", "other.test": "503", "empty.test/z": "503 /z"])
            try proxy.expect(
                ["web.test/go": "https://web.test/x a=b; Path=/app/x; Domain=web.test"],
                write: "%header{location} %header{set-cookie}"
            )
        }
    }

    @Test func clientsAndBackendsAreVerified() async throws {
        let now = SystemWallClock().now()
        let own = try CertificateAuthority(commonName: "own", now: now)
        let foreign = try CertificateAuthority(commonName: "foreign", now: now)
        let profile = CertificateProfile(commonName: "ann", dnsNames: ["b.default.svc"], usages: [.client, .server])
        let pairs = try ["own.pem": own, "foreign.pem": foreign].mapValues { try $0.issue(profile, now: now) }
        var files = pairs.mapValues { "\($0.certificatePEM)\n\($0.privateKeyPEM)\n" }
        files["ca.pem"] = own.certificatePEM
        let server = """
            bind 127.0.0.1:18030 ssl crt own.pem ca-file ca.pem verify optional
            http-request return content-type text/plain hdr x-pem %[req.fhdr(ssl-client-cert)] lf-string \
                "b %[ssl_c_s_dn(CN)] %[req.fhdr(ssl-client-verify)] %[req.fhdr(ssl-client-subject-dn)]"
            """
        try await Self.withServer(server, files: files) { proxy, directory in
            let pair = try #require(pairs["own.pem"])
            proxy.scene.world.insert(try IngressCertificates.makeSelfSigned(now: now))
            proxy.scene.secret(
                "own",
                data: ["ca.crt": own.certificatePEM, "tls.crt": pair.certificatePEM, "tls.key": pair.privateKeyPEM]
            )
            proxy.scene.secret("foreign", data: ["ca.crt": foreign.certificatePEM])
            for (host, nginx) in [
                "web": [
                    "auth-tls-secret": "default/own", "auth-tls-pass-certificate-to-upstream": "true",
                    "auth-tls-match-cn": "CN=(ann|bob)$",
                ],
                "may": ["auth-tls-secret": "own", "auth-tls-verify-client": "optional"],
                "bob": ["auth-tls-secret": "own", "auth-tls-match-cn": "CN=bob"],
                "foreign": ["auth-tls-secret": "foreign"],
                "good": ["proxy-ssl-secret": "own", "proxy-ssl-verify": "on"],
                "name": [
                    "proxy-ssl-secret": "own", "proxy-ssl-verify": "on", "proxy-ssl-name": "c",
                    "proxy-next-upstream": "off",
                ],
                "ca": ["proxy-ssl-secret": "foreign", "proxy-ssl-verify": "on", "proxy-next-upstream": "off"],
            ] {
                try proxy.scene.serve(
                    "\(host).test",
                    by: "b",
                    nginx.merging(["backend-protocol": "HTTPS"]) { $1 },
                    spec: "tls: [{}],"
                )
            }
            try proxy.scene.serve("web.test/sibling")
            try await proxy.apply()
            try proxy.expect([
                "https://web.test": "400", "https://web.test/sibling": "400", "web.test": "400", "good.test": "b ann",
                "name.test": "503", "ca.test": "503",
            ])
            let valid = "\(directory)/own.pem"
            let invalid = "\(directory)/foreign.pem"
            let answers = try [("web", valid), ("web", invalid), ("may", invalid), ("bob", valid)].map {
                try proxy.get("https://\($0).test", "-E", $1)
            }
            #expect(answers == ["b SUCCESS CN=ann", "400", "400", "403"])
            #expect(try proxy.get("https://may.test", "-H", "ssl-client-subject-dn: CN=ann") == "b NONE")
            #expect(try proxy.get("https://foreign.test", "-E", invalid, "-H", "Host: web.test") == "421")
            let passed = PercentEncoding.decode(
                try proxy.get("https://web.test", "-E", valid, write: "%header{x-pem}")[...]
            )
            #expect(passed == PEMBlock.all(in: pair.certificatePEM).first?.text)
        }
    }
}
