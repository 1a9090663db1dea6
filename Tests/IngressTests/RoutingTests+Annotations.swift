import Core
import KubernetesAPI
import KubernetesClient
import Testing

@testable import Ingress

extension LiveProxy {
    /// Expects the answer to each URL, as `get` has it.
    func expect(
        _ answers: KeyValuePairs<String, String>,
        write: String? = nil,
        at place: SourceLocation = #_sourceLocation
    ) throws {
        for (url, answer) in answers {
            let found = try self.get(url, write: write)
            #expect(found == answer, "\(url)", sourceLocation: place)
        }
    }

    static let redirection = "%{http_code} %header{location}"
}

/// The annotations of other controllers, except those that guard.
extension RoutingTests {
    @Test func patternsMatchAndRewriteAsInNginx() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.serve("web.test", by: "c")
            try proxy.scene.serve("web.test/api(.*)", ["rewrite-target": "/$1"])
            try proxy.scene.serve("web.test/api/longer/plain", by: "b")
            try proxy.scene.serve(#"web.test/v(\d+)/(?!old)([^/]+)$"#, ["rewrite-target": "/$2?v=$1"])
            try proxy.scene.serve("web.test/go/(.+)", ["rewrite-target": "https://far.test/$1"])
            try proxy.scene.serve("web.test/é(/|$)(.*)", ["rewrite-target": "/$2"])
            try proxy.scene.serve("*.wild.test/x+y", ["use-regex": "true"])
            try proxy.scene.serve("*.wild.test/x+y", by: "b", ["canary": "true", "canary-weight": "100"])
            try proxy.scene.serve("uri.test", ["rewrite-target": "/app$uri"])
            try proxy.scene.serve("same.test", ["rewrite-target": "/"])
            try proxy.scene.serve("web.test/broken/[", ["whitelist-source-range": "10.0.0.0/8"])
            try proxy.scene.serve("web.test/slow/(a+)+$", by: "b")
            try await proxy.apply()
            try proxy.expect([
                "web.test/api/x?y": "a //x?y", "web.test/APIx": "a /x", "web.test/api": "a /",
                "web.test/x/api": "c /x/api",
                "web.test/api/longer/plain/x": "b /api/longer/plain/x", "web.test/v2/new?q": "a /new?v=2&q",
                "web.test/v2/old": "c /v2/old", "web.test/%c3%a9/x": "a /x", "a.wild.test/xxy": "b /xxy",
                "a.wild.test/y": "404",
                "uri.test/x": "a /app/x", #"uri.test/\x41"#: "400", "same.test/x": "a /x", "web.test/broken/x": "503",
                "web.test/slow/aa": "b /slow/aa",
                "web.test/slow/aaaaaaaaaaaaaaaaaaaab": "500",
            ])
            try proxy.expect(["web.test/go/x?y": "302 https://far.test/x?y"], write: LiveProxy.redirection)
            let field = "spec.rules[0].http.paths[0].path"
            #expect(
                proxy.scene.translate().problems.values.joined().sorted() == [
                    "SlowPattern \(field)", "UnsupportedValue \(field)",
                ]
            )
        }
    }

    /// One that did not would stop all changes to the routes.
    @Test func everyAcceptedPatternCompiles() async throws {
        let tokens =
            #"( ( ) ) (?: (?! (?<n> (?i) [ [^ ] [:alpha:] - | * + ? { } {2} {0,9} , ^ $ . \ \d \b a z : ' " # é"#.split(
                separator: " "
            )
        var generator = SeededGenerator(seed: 1)
        let texts = (0..<3000).map { number in
            (0...number % 8).compactMap { _ in tokens.randomElement(using: &generator) }.joined()
        }
        let patterns = texts.compactMap(RoutingPattern.init(rawValue:))
        let largest = try RoutingPattern("([ab]x){300}y", at: "")
        #expect(patterns.count > 500 && largest.cost > RoutingPattern.costPerHostMax / 4)
        let choices = [RoutingRule.Choice(action: .init(target: .status(204)))]
        var table = RoutingTable()
        table.edit(port: LiveProxy.http, isTLS: false) { port in
            port.rules = patterns.enumerated().map {
                RoutingRule(host: .exact("h\($0 / 50)"), choices: choices, pattern: $1)
            }
            port.rules += patterns.map { RoutingRule(conditions: [.pathPattern($0)], choices: choices) }
            for (number, host) in ["a", "a", "a", "b", "b", "b", "b", "b"].enumerated() {
                let long = RoutingPattern(rawValue: String(repeating: "-", count: 990) + ".*\(number)")
                port.rules.append(RoutingRule(host: .exact(host), choices: choices, pattern: long))
            }
            port.rules += (0..<3).map {
                RoutingRule(choices: choices, pattern: .init(rawValue: largest.rawValue + "\($0)"))
            }
        }
        try await LiveProxy.run { try await $0.apply(table) }
    }

    /// The paths are those of cert-manager's solver: in an Ingress of its own, and added to the application's.
    @Test func hostsAreServedBeforeTheirFirstCertificate() async throws {
        try await LiveProxy.run { proxy in
            proxy.scene.world.insert(try IngressCertificates.makeSelfSigned(now: SystemWallClock().now()))
            let token = "/.well-known/acme-challenge/t-1"
            let spec = "ingressClassName: nginx, tls: [{secretName: soon}],"
            try proxy.scene.serve("own.test/(.*)", ["rewrite-target": "/$1"], spec: spec)
            try proxy.scene.serve(
                "own.test" + token,
                by: "b",
                ["whitelist-source-range": "0.0.0.0/0,::/0"],
                spec: "ingressClassName: nginx,"
            )
            let rule = Scene.rule("edited.test", Scene.path(token, "Exact", to: "b"), Scene.path("/", to: "a"))
            let guarded = ["auth-type": "basic", "rewrite-target": "/x", "backend-protocol": "HTTPS"]
            try proxy.scene.ingress("edited", nginx: guarded, "\(spec) rules: [\(rule)]")
            try proxy.scene.serve("bare.test", spec: "tls: [{}],")
            try proxy.scene.serve("optout.test", ["ssl-redirect": "false", "hsts": "false"], spec: spec)
            try proxy.scene.serve("only.test", ["router.entrypoints": "websecure"])
            try proxy.scene.serve("tls.test", ["router.tls": "true"])
            try proxy.scene.serve("both.test", ["router.middlewares": "default-redirect-https@kubernetescrd"])
            try await proxy.apply()
            try proxy.expect([
                "own.test\(token)": "b \(token)", "edited.test\(token)": "b \(token)", "own.test": "308",
                "https://own.test": "a /", "https://edited.test\(token)x": "503", "bare.test": "a /",
                "https://bare.test": "a /", "optout.test": "a /", "only.test": "404", "https://only.test": "a /",
                "tls.test": "404", "both.test": "308", "https://both.test": "a /", "https://unknown.test": "404",
            ])
            try proxy.expect(
                [
                    "https://own.test": "=max-age=31536000; includeSubDomains", "https://bare.test": "=",
                    "https://optout.test": "=",
                ],
                write: "=%header{strict-transport-security}"
            )
            #expect(try proxy.certificate(of: "own.test") == "Martlet ingress default certificate")
        }
    }

    @Test func aNamedDefaultCertificateAndAProxyInFrontAreObeyed() async throws {
        try await LiveProxy.run { proxy in
            for name in ["chosen", "tenant"] { proxy.scene.secret(name, in: "other", try Scene.keyPair(name)) }
            try proxy.scene.ingress("tenant", in: "other", "tls: [{secretName: tenant}]")
            proxy.scene.settings.defaultCertificate = ObjectKey(namespace: "other", name: "chosen")
            proxy.scene.settings.proxy.trustedProxies = ["127.0.0.1/32"]
            try proxy.scene.serve("web.test", ["force-ssl-redirect": "true"])
            try await proxy.apply()
            #expect(try proxy.certificate(of: "web.test") == "chosen")
            #expect(try proxy.get("web.test", "-H", "X-Forwarded-Proto: https") == "a /")
            try proxy.expect(["web.test/x?y": "308 https://web.test:18443/x?y"], write: LiveProxy.redirection)
        }
    }

    @Test func redirectsHeadersAndLimitsAreCarriedOut() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.serve(
                "root.test/app",
                ["app-root": "/app", "server-alias": "alias.test", "from-to-www-redirect": "true"]
            )
            try proxy.scene.serve("root.test/more", by: "b")
            try proxy.scene.serve("moved.test", by: "gone", ["permanent-redirect": "https://new.test$request_uri"])
            try proxy.scene.serve(
                "away.test",
                ["temporal-redirect": "https://new.test", "temporal-redirect-code": "307"]
            )
            let snippet =
                #"proxy_set_header X-Seen "${request_method}:$http_authorization:$request_id"; # deny"#
                + #"\#nmore_set_headers 'X-Host: a; b';"#
            try proxy.scene.add(CoreV1.ConfigMap.self, "{metadata: {name: h, namespace: default}, data: {X-More: $1}}")
            try proxy.scene.serve("set.test", ["configuration-snippet": snippet, "custom-headers": "default/h"])
            try proxy.scene.serve(
                "cors.test",
                ["enable-cors": "true", "cors-allow-origin": "https://*.ok.test, http://b"]
            )
            try proxy.scene.serve(
                "small.test",
                ["proxy-body-size": "4", "limit-connections": "50", "limit-rps": "1000"]
            )
            let limit = ["limit-rpm": "1", "limit-burst-multiplier": "2"]
            try proxy.scene.serve("rate.test", limit)
            try proxy.scene.serve("free.test", limit.merging(["limit-whitelist": "127.0.0.1"]) { $1 })
            try await proxy.apply()
            try proxy.expect(
                [
                    "root.test": "302 http://root.test/app", "www.root.test/x?y": "308 http://root.test/x?y",
                    "moved.test/x?y": "301 https://new.test/x?y", "away.test/x": "307 https://new.test",
                ],
                write: LiveProxy.redirection
            )
            try proxy.expect([
                "alias.test/app": "a /app", "alias.test/more": "b /more", "rate.test/[1-3]": "a /1 a /2 a /3",
                "rate.test/[1-3]": "503", "free.test/[1-4]": "a /1 a /2 a /3 a /4",
            ])
            #expect(try proxy.get("set.test", "-H", "Authorization: x").dropLast(32) == "a / GET:x:")
            try proxy.expect(["set.test": "a; b $1"], write: "%header{x-host} %header{x-more}")
            #expect(try ["1234", "12345"].map { try proxy.get("small.test", "-d", $0) } == ["a /", "413"])
            let allowed = try [("OPTIONS", "a.ok.test"), ("GET", "a.ok.test"), ("OPTIONS", "a.ok.test.net")].map {
                try proxy.get(
                    "cors.test",
                    "-X",
                    $0,
                    "-H",
                    "Origin: https://\($1)",
                    write: "%{http_code} %header{access-control-allow-origin}"
                )
            }
            #expect(allowed == ["204 https://a.ok.test", "200 https://a.ok.test", "200 "])
        }
    }

    @Test func bodiesWithoutALengthAreLimited() async throws {
        try await LiveProxy.run { proxy in
            proxy.scene.secret("users", data: ["auth": "ada:{PLAIN}x"])
            try proxy.scene.serve("small.test", ["proxy-body-size": "4", "auth-type": "basic", "auth-secret": "users"])
            try proxy.scene.serve("large.test", ["proxy-body-size": "20k"])
            try proxy.scene.serve("free.test")
            try await proxy.apply()
            let chunked = "-HTransfer-Encoding: chunked"
            let h2 = "--http2-prior-knowledge"
            for version in ["--http1.1", h2] {
                for (host, size, answer) in [
                    ("small", 4, "a /"), ("small", 6, "413"), ("large", 30_000, "413"), ("free", 6, "a /"),
                ] {
                    let body = String(repeating: "x", count: size)
                    #expect(
                        try proxy.get("ada:x@\(host).test", version, chunked, "-d", body) == answer,
                        "\(version) \(size)"
                    )
                }
            }
            #expect(try proxy.get("small.test", chunked, "-d1") == "401")
            #expect(try proxy.get("small.test", "-HContent-Length: 4294967297", "-d1") == "413")
            #expect(try proxy.get("ada:x@small.test", h2) == "a /")
            #expect(try proxy.get("ada:x@small.test", h2, chunked, "-HContent-Length:", "-XGET", "-d123456") == "411")
        }
    }

    @Test func theBackEndGetsNothingBeyondTheLimit() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.serve("large.test", ["proxy-body-size": "20k"])
            try proxy.scene.serve("free.test")
            try await proxy.apply()
            let body = String(repeating: "x", count: 60_000)
            for version in ["--http1.1", "--http2-prior-knowledge"] {
                #expect(try proxy.get("large.test", version, "-HTransfer-Encoding: chunked", "-d", body) == "413")
            }
            let received = try #require(Int(try proxy.get("free.test/count")))
            #expect(received <= 2 * 20 * 1024)
        }
    }

    @Test func aPostThatHasBeenSentIsNotRetried() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.serve("web.test", ["proxy-next-upstream-tries": "3"])
            try await proxy.apply()
            for (method, count) in [("POST", "1"), ("PUT", "4")] {
                #expect(try proxy.get("web.test/close", "-X", method, "-d1") == "502")
                #expect(try proxy.get("web.test/count") == count)
            }
        }
    }

    @Test func aPutIsRetriedAlsoIfItsBodyFollowsItsHead() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.serve("web.test", ["proxy-next-upstream-tries": "3"])
            try await proxy.apply()
            // curl holds the body back until it is told to continue.
            #expect(try proxy.get("web.test/close", "-X", "PUT", "-d1", "-H", "Expect: 100-continue") == "502")
            #expect(try proxy.get("web.test/count") == "3")
        }
    }

    @Test func aCookieKeepsItsEndpointAndItsSideOfACanary() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.serve("web.test/app", ["affinity": "cookie", "session-cookie-max-age": "60"])
            try proxy.scene.serve(
                "web.test/app",
                by: "c",
                ["canary": "true", "canary-weight": "50", "canary-by-header": "new"]
            )
            try proxy.scene.serve("hash.test", ["upstream-hash-by": "$binary_remote_addr"])
            proxy.endpoints["a"] = ["a"]
            try await proxy.apply()
            let field = try proxy.get("web.test/app", "-H", "new: never", write: "%header{set-cookie}")
            #expect(
                field.hasPrefix("INGRESSCOOKIE=") && field.hasSuffix("; Max-Age=60; Path=/app; HttpOnly"),
                "\(field)"
            )
            let cookie = String(field.prefix { $0 != ";" })
            for (pods, answer) in [(["a", "b"], "a"), (["b"], "b"), (["b", "a"], "a")] {
                proxy.endpoints["a"] = pods
                try await proxy.apply()
                let words = try proxy.get("web.test/app?[1-20]", "-b", cookie).split(separator: " ")
                #expect(words.count { $0 == answer } == 20, "\(pods)")
            }
            #expect(Set(try proxy.get("hash.test/[1-9]").utf8.filter("ab".utf8.contains)).count == 1)
        }
    }

    /// An action with a text in every guard and option that takes one.
    static func annotatedAction(with text: String) -> RoutingAction {
        let service = ServiceBackend(namespace: text, name: text, port: text, scheme: .https)
        let template = RequestTemplate(parts: [.text(text), .header(text)])
        let headers = [RequestTemplate.Header(name: text, value: template)]
        let pattern = RoutingPattern(rawValue: RoutingPattern.escape(text))
        var action = RoutingAction(target: .service(service))
        action.require(.denySources([text]))
        action.require(.basic(realm: text, users: text))
        action.require(.clientCertificate(.init(authority: text, subject: pattern, errorPage: template)))
        action.require(.backendTLS(.init(trust: .anybody, serverName: text)))
        action.require(
            .external(
                .init(
                    service: service,
                    subject: text,
                    method: text,
                    target: template,
                    headers: headers,
                    copiedHeaders: [text],
                    signIn: template
                )
            )
        )
        var options = RoutingOptions(
            hashKey: template,
            requestHeaders: headers,
            responseHeaders: headers,
            strictTransport: text
        )
        options.cors = .init(origins: [text], methods: [text], headers: [text], exposedHeaders: [text])
        options.affinity = .init(cookie: text, path: text, attributes: [text])
        options.limits = .init(zone: text, perSecond: 1, exemptSources: [text])
        options.rewrite = pattern.map { .init(pattern: $0, target: template) }
        options.redirect = .init(location: template, status: 0)
        options.errorPages = .init(service: service, statuses: [404], headers: headers)
        options.replacements = [.init(place: .cookiePath, old: text, new: template)]
        options.bodyBytesMax = .max
        action.options = options
        return action
    }
}
