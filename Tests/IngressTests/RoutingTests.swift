import Core
import Identity
import KubernetesAPI
import Linux
import TestSupport
import Testing

@testable import Ingress

/// Requests through the real HAProxy. Its ports are fixed, so that the tests run one after another.
@Suite(.serialized, .isolatedRoot, .needs("/usr/sbin/haproxy", "/usr/bin/curl"))
struct RoutingTests {
    private static let listener = "{name: http, port: \(LiveProxy.http), protocol: HTTP}"
    private static let root = "rules: [\(Scene.rule("web.test", Scene.path("/", to: "a")))]"

    private static func to(_ service: String) -> String { "backendRefs: [{name: \(service), port: 80}]" }

    @Test func ingressesRouteByHostAndPath() async throws {
        try await LiveProxy.run { proxy in
            let rules = [
                Scene.rule(
                    "web.test",
                    Scene.path("/api/", to: "a"),
                    Scene.path("/api", "Exact", to: "b"),
                    Scene.path("/api/v2", to: "c"),
                    Scene.path("/api/gone", to: "gone")
                ),
                Scene.rule("*.web.test", Scene.path("/", to: "b")), Scene.rule("", Scene.path("/all", to: "c")),
            ]
            try proxy.scene.ingress("web", "rules: [\(rules.joined(separator: ", "))]")
            try await proxy.apply()
            for (url, answer) in [
                "web.test/api": "b /api", "web.test/api/": "a /api/", "WEB.test./api/x?y": "a /api/x?y",
                "web.test/api/v2/x": "c /api/v2/x", "web.test/api/v20": "a /api/v20", "web.test/apis": "404",
                "web.test/API": "404", "web.test/api/gone/x": "503", "x.web.test/all": "b /all", "x.y.web.test/": "404",
                "xweb.test/": "404", "other.test/all": "c /all",
            ] {
                #expect(try proxy.get(url) == answer, "\(url)")
            }
            #expect(try proxy.get("web.test/api", "-H", "Host: web.test:80", "--http2-prior-knowledge") == "b /api")
            let from = try proxy.get("web.test/api", "-H", "X-Forwarded-For: 10.0.0.1", write: "%header{x-from}")
            #expect(from == "127.0.0.1 http 127.0.0.1")
            try proxy.scene.ingress("rest", "defaultBackend: {service: {name: c, port: {name: web}}}")
            try await proxy.apply()
            // The former worker may accept connections for a moment longer.
            try await eventually { [proxy] in try proxy.get("web.test/apis") == "c /apis" }
        }
    }

    @Test func annotationsAreCarriedOut() async throws {
        try await LiveProxy.run { proxy in
            let annotations = [
                "strip": ["rewrite-target": "/$2"], "secure": ["force-ssl-redirect": "true"],
                "inside": ["whitelist-source-range": "10.0.0.0/8, 127.0.0.1"],
                "outside": ["allowlist-source-range": "10.0.0.0/8"],
                "typo": ["whitelist-source-range": "all"], "guarded": ["auth-type": "digest"],
                "grpc": ["backend-protocol": "GRPC"], "tls": ["backend-protocol": "HTTPS"], "main": [:],
            ]
            for (name, nginx) in annotations {
                let path = Scene.path(
                    name == "strip" ? "/app(/|$)(.*)" : "/",
                    "ImplementationSpecific",
                    to: name == "tls" ? "c" : "a"
                )
                try proxy.scene.ingress(name, nginx: nginx, "rules: [\(Scene.rule("\(name).test", path))]")
            }
            let canary = [
                "canary": "true", "canary-weight": "100", "canary-by-header": "x-new", "canary-by-cookie": "new",
            ]
            try proxy.scene.ingress(
                "canary",
                nginx: canary,
                "rules: [\(Scene.rule("main.test", Scene.path("/", to: "b")))]"
            )
            proxy.endpoints["c"] = ["tls"]
            try await proxy.apply()
            for (url, answer) in [
                "strip.test/app": "a /", "strip.test/app/x?y": "a /x?y", "inside.test": "a /", "outside.test": "403",
                "typo.test": "403", "guarded.test": "503", "tls.test": "tls /", "main.test": "b /",
            ] {
                #expect(try proxy.get(url) == answer, "\(url)")
            }
            #expect(
                try proxy.get("secure.test/x?y", write: "%{http_code} %{redirect_url}")
                    == "308 https://secure.test:18443/x?y"
            )
            #expect(try proxy.get("grpc.test", write: "%header{x-version}") == "2.0")
            #expect(try proxy.get("main.test", "-b", "new=never") == "a /")
            #expect(try proxy.get("main.test", "-b", "new=never", "-H", "X-New: always") == "b /")
        }
    }

    @Test func noSpellingOfAPathGetsAroundItsGuard() async throws {
        try await LiveProxy.run { proxy in
            func add(_ name: String, _ path: String, _ nginx: [String: String]) throws {
                let rule = Scene.rule("web.test", Scene.path(path, "ImplementationSpecific", to: "a"))
                try proxy.scene.ingress(name, nginx: nginx, "rules: [\(rule)]")
            }
            try add("open", "/", [:])
            try add("admin", "/admin/.*", ["whitelist-source-range": "10.0.0.0/8"])
            try add("expression", "/ops/v[0-9]+", ["auth-type": "basic"])
            try add("snippet", "/private", ["configuration-snippet": "deny all;"])
            try add("strip", "/app/(.*)", ["rewrite-target": "/base/$1"])
            try await proxy.apply()
            for (path, answer) in [
                "/admin/x": "403", "//admin/x": "403", "/./admin": "403", "/x/../admin": "403", "/%61dmin": "403",
                "/x/%2e%2e/admin": "403", "/x%2F..%2fadmin": "400", "/admin%2fx": "403", "/../admin": "403",
                "/ops/v1": "503", "/private": "503", "/a%2Fb//c?d=%61%": "a /a%2Fb//c?d=%61%", "/admin/../x": "a /x",
                "//app/x?y": "a /base/x?y", "/app/../app/x": "a /base/x",
            ] {
                #expect(try proxy.get("web.test" + path, "--path-as-is") == answer, "\(path)")
            }
            #expect(try proxy.get("web.test", "-H", "X-Real-IP: 10.0.0.1", write: "%header{x-real}") == "127.0.0.1")
            #expect(try proxy.get("web.test", "-H", "CDN-Loop: a,a,a,a,a,a,a,a,a") == "508")
        }
    }

    @Test func certificatesGoBySNIAndChangeLive() async throws {
        try await LiveProxy.run { proxy in
            for name in ["one", "wild"] { proxy.scene.secret(name, try Scene.keyPair(name)) }
            // Only OpenSSL finds fault with a chain.
            var flawed = try Scene.keyPair("flawed")
            flawed.certificatePEM += "\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"
            proxy.scene.secret("flawed", flawed)
            let tls = [("flawed.test", "flawed"), ("*.web.test", "wild"), ("web.test", "one")].map {
                "{hosts: ['\($0)'], secretName: \($1)}"
            }
            try proxy.scene.ingress("web", "tls: [\(tls.joined(separator: ", "))], \(Self.root)")
            try await proxy.apply()
            #expect(proxy.driver.omissions == ["haproxy refuses the certificate of the Secret default/flawed"])
            #expect(
                try ["web.test", "x.web.test", "flawed.test", "other.test"].map(proxy.certificate) == [
                    "one", "wild", "", "",
                ]
            )
            #expect(
                try proxy.get("https://web.test", write: "%{http_version} %header{x-from}")
                    == "2 127.0.0.1 https 127.0.0.1"
            )
            proxy.scene.secret("one", try Scene.keyPair("two"))
            try proxy.scene.gateway(
                "web",
                "{name: tls, port: 18443, protocol: TLS, hostname: '*.test', tls: {mode: Passthrough}}",
                "{name: any, port: 18443, protocol: HTTPS, tls: {certificateRefs: [{name: wild}]}}"
            )
            try proxy.scene.add(.tlsRoute, "through", "parentRefs: [{name: web}], rules: [{\(Self.to("b"))}]")
            proxy.endpoints["b"] = ["tls"]
            try await proxy.apply()
            try await eventually { [proxy] in (try? proxy.certificate(of: "web.test")) == "two" }
            #expect(try ["a.b.test", "other.net", "192.0.2.1"].map(proxy.certificate) == ["pod", "wild", "wild"])
            #expect(try proxy.get("https://web.test", write: "%header{x-from}") == "127.0.0.1 https 127.0.0.1")
        }
    }

    @Test func widerRulesServeOnlyTheHostsOfTheirOwnScope() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.ingress("older", in: "other", "rules: [\(Scene.rule("", Scene.path("/own/x", to: "c")))]")
            let own = ["web.test", "*.wild.test"].map { Scene.rule($0, Scene.path("/app", to: "a")) }
            let rules = own + [Scene.rule("", Scene.path("/own", to: "b"), Scene.path("/own/x", to: "a"))]
            try proxy.scene.ingress("web", "rules: [\(rules.joined(separator: ", "))]")
            proxy.scene.secret("web", try Scene.keyPair("web"))
            try proxy.scene.ingress("secure", "tls: [{hosts: [secure.test], secretName: web}]")
            let wide = [
                Scene.rule("*.test", Scene.path("/child", to: "c")), Scene.rule("", Scene.path("/any", to: "c")),
            ]
            try proxy.scene.ingress("wide", in: "other", "rules: [\(wide.joined(separator: ", "))]")
            try proxy.scene.ingress("rest", in: "other", "defaultBackend: {service: {name: c, port: {name: web}}}")
            let through = "{name: tls, port: 18443, protocol: TLS, tls: {mode: Passthrough}}"
            try proxy.scene.add(.gateway, "edge", in: "other", "gatewayClassName: martlet, listeners: [\(through)]")
            try proxy.scene.add(.tlsRoute, "all", in: "other", "parentRefs: [{name: edge}], rules: [{\(Self.to("b"))}]")
            try await proxy.apply()
            for (url, answer) in [
                "web.test/app": "a /app", "web.test/own": "b /own", "web.test/child": "404", "web.test/any": "404",
                "web.test/": "404", "x.wild.test/own": "b /own", "x.wild.test/any": "404",
                "free.test/child": "c /child",
                "free.test/any": "c /any", "free.test/own": "c /own", "free.net/own": "b /own", "free.net/": "c /",
                "web.test/own/x": "a /own/x", "free.net/own/x": "c /own/x",
            ] {
                #expect(try proxy.get(url) == answer, "\(url)")
            }
            proxy.endpoints["b"] = ["tls"]
            try await proxy.apply()
            #expect(try ["free.net", "secure.test", "web.test"].map(proxy.certificate) == ["pod", "web", ""])
        }
    }

    /// A redirect without a hostname is the usual way to send all routes of a Gateway to HTTPS.
    @Test func theRoutesOfOneGatewayServeEachOthersHosts() async throws {
        try await LiveProxy.run { proxy in
            let all = "allowedRoutes: {namespaces: {from: All}}"
            try proxy.scene.gateway("web", "{name: http, port: \(LiveProxy.http), protocol: HTTP, \(all)}")
            try proxy.scene.add(.httpRoute, "rest", "parentRefs: [{name: web}], rules: [{\(Self.to("a"))}]")
            let rule = "{matches: [{path: {value: /app}}, {method: '-m'}], \(Self.to("b"))}"
            let parent = "parentRefs: [{name: web, namespace: default}]"
            try proxy.scene.add(.httpRoute, "app", in: "other", "\(parent), hostnames: [web.test], rules: [\(rule)]")
            try await proxy.apply()
            #expect(try ["web.test/app", "web.test/"].map { try proxy.get($0) } == ["b /app", "a /"])
        }
    }

    @Test func theNarrowestCertificateWinsWhateverItsKey() async throws {
        try await LiveProxy.run { proxy in
            proxy.scene.secret("exact", try LiveProxy.rsaKeyPair("exact"))
            try proxy.scene.ingress("exact", "tls: [{hosts: [a.shop.test, a.crowd.test], secretName: exact}]")
            // More exclusions than one line of HAProxy's list can hold.
            for number in 0..<2 {
                let hosts = (0..<1100).map { "h\(number)-\($0).crowd.test" }.joined(separator: ", ")
                try proxy.scene.ingress("crowd\(number)", "tls: [{hosts: [\(hosts)], secretName: exact}]")
            }
            proxy.scene.secret("wild", in: "other", try Scene.keyPair("wild"))
            let tls = "tls: [{hosts: ['*.shop.test', '*.crowd.test'], secretName: wild}]"
            let rule = Scene.rule("b.crowd.test", Scene.path("/", to: "a"))
            try proxy.scene.ingress("wild", in: "other", "\(tls), rules: [\(rule)]")
            try await proxy.apply()
            let hosts = ["a.shop.test", "b.shop.test", "a.crowd.test", "b.crowd.test"]
            #expect(try hosts.map(proxy.certificate) == ["exact", "wild", "exact", "wild"])
            #expect(proxy.driver.omissions.map { $0.contains("*.crowd.test") } == [true])
        }
    }

    @Test func aListenersWildcardHasItsCertificateAtAnyDepth() async throws {
        try await LiveProxy.run { proxy in
            proxy.scene.secret("wild", try Scene.keyPair("wild", for: ["*.named.test"]))
            let tls = "tls: {certificateRefs: [{name: wild}]}"
            try proxy.scene.gateway("web", "{name: tls, port: 18443, protocol: HTTPS, hostname: '*.test', \(tls)}")
            let hosts = "hostnames: [deep.app.test, '*.pods.test']"
            try proxy.scene.add(.httpRoute, "deep", "parentRefs: [{name: web}], \(hosts), rules: [{\(Self.to("a"))}]")
            try await proxy.apply()
            #expect(try proxy.get("https://deep.app.test") == "a /")
            let names = ["app.test", "x.pods.test", "x.named.test", "other.net"]
            #expect(try names.map(proxy.certificate) == ["wild", "wild", "wild", ""])
        }
    }

    @Test func badCertificatesOfOneNamespaceDoNotHoldUpTheOthers() async throws {
        try await LiveProxy.run { proxy in
            for number in 0..<6 {
                var flawed = try Scene.keyPair("flawed")
                flawed.certificatePEM += "\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"
                proxy.scene.secret("s\(number)", in: "other", flawed)
                try proxy.scene.ingress(
                    "i\(number)",
                    in: "other",
                    "tls: [{hosts: [h\(number).test], secretName: s\(number)}]"
                )
            }
            proxy.scene.secret("web", try Scene.keyPair("web"))
            try proxy.scene.ingress("web", "tls: [{hosts: [web.test], secretName: web}]")
            try await proxy.apply()
            #expect(try proxy.certificate(of: "web.test") == "web")
            // HAProxy 2.6 names one of them in each check, so that the limit for a pass is reached. 3.0 names all.
            let namesOne = try await proxy.process.run(commands: ["show version"]).hasPrefix("2.")
            #expect(proxy.driver.omissions.count == (namesOne ? 4 : 6))
            try await proxy.apply()
            #expect(proxy.driver.omissions.count == 6)
        }
    }

    /// These sockets believe what they are told about the client's address and the backend.
    @Test func internalSocketsAreClosedToLocalUsers() async throws {
        try await LiveProxy.run { proxy in
            proxy.scene.secret("web", try Scene.keyPair("web"))
            try proxy.scene.ingress("web", "tls: [{hosts: [web.test], secretName: web}], \(Self.root)")
            let rule = Scene.rule("through.test", Scene.path("/", to: "b"))
            try proxy.scene.ingress("through", nginx: ["ssl-passthrough": "true"], "rules: [\(rule)]")
            try proxy.scene.gateway("web", Self.listener)
            let mirror = "filters: [{type: RequestMirror, requestMirror: {backendRef: {name: c, port: 80}}}]"
            try proxy.scene.add(
                .httpRoute,
                "mirror",
                "parentRefs: [{name: web}], rules: [{\(mirror), \(Self.to("a"))}]"
            )
            try await proxy.apply()
            #expect(try proxy.get("https://web.test") == "a /")
            let sockets = String(decoding: try Files.read("/proc/net/unix"), as: UTF8.self)
            #expect(!sockets.contains("@martlet-"))
            for name in ["\(LiveProxy.https)", "mirror"] {
                let path = "\(proxy.process.directory)/inner-\(name).sock"
                func connects(as user: String) throws -> Bool {
                    let curl = ["curl", "-so", "/dev/null", "-w", "%{exitcode}", "--unix-socket", path, "web.test"]
                    let child = Child(path: "/usr/bin/setpriv", arguments: ["--reuid", user] + curl)
                    let couldNotConnect = Array("7".utf8)
                    return try child.run(silenceMilliseconds: 120_000).output != couldNotConnect
                }
                #expect(try ["root", "nobody"].map(connects) == [true, false], "\(name)")
            }
        }
    }

    @Test func routesMatchInTheOrderOfPrecedence() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.gateway("web", Self.listener)
            try proxy.scene.add(
                .httpRoute,
                "exact",
                """
                parentRefs: [{name: web}], hostnames: [a.web.test], rules: [
                    {matches: [{path: {value: /x}}], \(Self.to("a"))},
                    {matches: [{path: {value: /x}, headers: [{name: V, value: "1, } #"}]}], \(Self.to("b"))},
                    {matches: [{path: {value: /x}, method: PUT}], \(Self.to("c"))},
                    {matches: [{path: {type: Exact, value: /x/y}, queryParams: [{name: q, value: a b}]},
                        {path: {value: /z}, method: PUT}], \(Self.to("c"))},
                    {matches: [{path: {value: /none}}]},
                    {matches: [{path: {value: /split}}], backendRefs: [{name: a, port: 80, weight: 3},
                        {name: c, port: 80, weight: 0}, {name: b, port: 80, weight: 1}]}]
                """
            )
            try proxy.scene.add(
                .httpRoute,
                "wild",
                "parentRefs: [{name: web}], hostnames: ['*.test'], rules: [{\(Self.to("b"))}]"
            )
            try proxy.scene.add(
                .httpRoute,
                "younger",
                "parentRefs: [{name: web}], hostnames: ['*.test'], rules: [{\(Self.to("c"))}]"
            )
            try proxy.scene.add(
                .grpcRoute,
                "calls",
                """
                parentRefs: [{name: web}], hostnames: [grpc.net], rules: [
                    {matches: [{method: {service: p.S}}], \(Self.to("a"))},
                    {matches: [{method: {service: p.S, method: Get}}, {method: {method: Ping}}], \(Self.to("b"))}]
                """
            )
            try await proxy.apply()
            for (url, answer) in [
                "a.web.test/x/y": "a /x/y", "a.web.test/x/y?q=a%20b": "c /x/y?q=a%20b", "a.web.test/z": "b /z",
                "a.web.test/none": "500", "x.y.z.test": "b /", "test": "404", "grpc.net/p.S/Put": "a /p.S/Put",
                "grpc.net/p.S/Get": "b /p.S/Get", "grpc.net/p.T/Ping": "b /p.T/Ping", "grpc.net/p.T/Get": "404",
            ] {
                #expect(try proxy.get(url) == answer, "\(url)")
            }
            #expect(try proxy.get("a.web.test/x/y", "-H", "v: 1, } #") == "b /x/y")
            #expect(try proxy.get("a.web.test/x", "-H", "v: 1, } #", "-X", "PUT") == "c /x")
            #expect(try proxy.get("grpc.net/p.S/Get", write: "%header{x-version}") == "2.0")
            let names = try proxy.get("a.web.test/split?[1-400]").filter("abc".contains)
            // Seven standard deviations.
            #expect((40...160).contains(names.count { $0 == "b" }) && names.count == 400 && !names.contains("c"))
        }
    }

    @Test func filtersTimeoutsAndRetriesAreCarriedOut() async throws {
        try await LiveProxy.run { proxy in
            let filters = #"""
                /set RequestHeaderModifier, requestHeaderModifier: {add: [{name: x-seen, value: more}], \#
                    set: [{name: X-Seen, value: '%[src]#"$HOME\'}]}
                /remove RequestHeaderModifier, requestHeaderModifier: {remove: [X-Seen]}
                /answer ResponseHeaderModifier, responseHeaderModifier: {set: [{name: x-host, value: set}]}
                /old URLRewrite, urlRewrite: {hostname: new.test, \#
                    path: {type: ReplacePrefixMatch, replacePrefixMatch: /new/}}
                /moved RequestRedirect, requestRedirect: {statusCode: 301, \#
                    path: {type: ReplaceFullPath, replaceFullPath: /here}}
                /away RequestRedirect, requestRedirect: {scheme: https, hostname: far.test}
                /guarded ExtensionRef
                /mirror RequestMirror, requestMirror: {backendRef: {name: c, port: 80}}
                """#
            var rules = filters.split(separator: "\n").map { $0.split(separator: " ", maxSplits: 1) }.map {
                "{matches: [{path: {value: \($0[0])}}], filters: [{type: \($0[1])}], \(Self.to("a"))}"
            }
            rules += [
                "{matches: [{path: {value: /slow}}], timeouts: {request: 50ms}, \(Self.to("b"))}",
                "{matches: [{path: {value: /flaky}}], retry: {codes: [503], attempts: 2}, \(Self.to("c"))}",
            ]
            try proxy.scene.gateway("web", Self.listener)
            try proxy.scene.add(
                .httpRoute,
                "filters",
                "parentRefs: [{name: web}], rules: [\(rules.joined(separator: ", "))]"
            )
            proxy.endpoints = ["b": ["silent"], "c": ["failing", "c"]]
            try await proxy.apply()
            #expect(try proxy.get("web.test/set", "-H", "X-Seen: old") == #"a /set %[src]#"$HOME\ more"#)
            #expect(try proxy.get("web.test/remove", "-H", "X-Seen: old") == "a /remove")
            #expect(
                try ["answer", "old"].map { try proxy.get("web.test/\($0)", write: "%header{x-host}") } == [
                    "set", "new.test",
                ]
            )
            #expect(
                try ["old", "old/x?y", "guarded", "slow"].map { try proxy.get("web.test/\($0)") } == [
                    "a /new", "a /new/x?y", "500", "504",
                ]
            )
            let redirects = try ["moved?x", "away/x"].map {
                try proxy.get("web.test/\($0)", write: "%{http_code} %{redirect_url}")
            }
            #expect(redirects == ["301 http://web.test:18080/here?x", "302 https://far.test/away/x"])
            #expect(try proxy.get("web.test/flaky?[1-2]") == "c /flaky?1 c /flaky?2")
            proxy.endpoints["c"] = nil
            try await proxy.apply()
            #expect(try proxy.get("web.test/mirror", "-d", "12345", "--http2-prior-knowledge") == "a /mirror")
            try await eventually { [proxy] in (try? proxy.get("127.0.0.1:18003/count")) == "5" }
        }
    }

    @Test func endpointsChangeWithoutAReload() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.ingress("web", Self.root)
            try await proxy.apply()
            let worker = try #require(try await proxy.worker())
            // As after a restart of Martlet.
            proxy.driver = HAProxyDriver(process: proxy.process, clock: SystemWallClock())
            // Nothing listens at port 9.
            for (pods, answer) in [(["b"], "b /x b /y"), ([], "503"), (["9", "c"], "c /x c /y"), (["a"], "a /x a /y")] {
                proxy.endpoints["a"] = pods
                try await proxy.apply()
                #expect(try proxy.get("web.test/{x,y}") == answer)
            }
            proxy.podAddress = "::1"
            try await proxy.apply()
            #expect(
                try proxy.get("[::1]:18080", "-H", "Host: web.test", write: "%header{x-from}") == "::1 http ::1"
            )
            #expect(try await proxy.worker() == worker)
            proxy.endpoints["a"] = (1...20).map { "\($0)" }
            try await proxy.apply()
            #expect(try await proxy.worker() != worker)
            proxy.endpoints["a"] = nil
            try await proxy.process.kill()
            try await proxy.apply()
            #expect(try proxy.get("web.test") == "a /")
        }
    }

    /// An earlier release ran HAProxy as another user, whose sockets stay behind at an upgrade.
    @Test func theSocketsOfAnotherUserDoNotPreventAStart() async throws {
        try await LiveProxy.run { proxy in
            proxy.scene.secret("users", data: ["auth": "ada:{PLAIN}x"])
            try proxy.scene.serve("web.test", ["auth-type": "basic", "auth-secret": "users"])
            try await proxy.apply()
            try await proxy.process.kill()
            try Files.setOwner("\(proxy.process.directory)/inner-mirror.sock", user: 102, group: 102)
            try await proxy.apply()
            #expect(try proxy.get("ada:x@web.test") == "a /")
        }
    }

    @Test func aTakenPortLeavesTheOthersServed() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.ingress("web", Self.root)
            try proxy.scene.gateway("web", "{name: taken, port: 18002, protocol: HTTP}")
            try await proxy.apply()
            #expect(proxy.driver.omissions.map { $0.prefix(19) } == ["port 18002 is taken"])
            #expect(try proxy.get("web.test") == "a /")
        }
    }

    /// Nodes do not rely on the controller's checks.
    @Test func noStringOfATableBecomesConfiguration() async throws {
        let texts = [
            "x\nlisten evil\n bind :18999 #", "if", "-m", #"" ' \ ${HOME} } ) , %[src] if TRUE"#, "", "\0\r\u{85}é",
        ]
        var table = RoutingTable()
        table.edit(port: LiveProxy.http, isTLS: false) { $0.rules = texts.flatMap(Self.rules) }
        try await LiveProxy.run { proxy in
            try await proxy.apply(table)
            #expect(try proxy.get("web.test") == "404" && proxy.get("127.0.0.1:18999") == "000")
        }
    }

    /// Rules with a text in every place that takes one.
    private static func rules(with text: String) -> [RoutingRule] {
        let service = ServiceBackend(namespace: text, name: text, port: text)
        let filters: [RoutingAction.Filter] = [
            .allowSources([text]), .requestHeader(.set(name: text, value: text)), .responseHeader(.remove(name: text)),
            .replacePath(text), .replacePrefix(text, with: text), .mirror(service, numerator: 1, denominator: 2),
        ]
        let targets = [
            RoutingAction.Target.service(service), .redirect(isTLS: true, host: text, port: nil, status: 301),
        ]
        let conditions: [RoutingRule.Condition] = [
            .method(text), .header(name: text, value: text), .query(name: text, value: text),
            .cookie(name: text, value: text), .pathSuffix(text),
        ]
        let actions = targets.map { RoutingAction(target: $0, filters: filters) } + [Self.annotatedAction(with: text)]
        let choices = actions.map { RoutingRule.Choice(action: $0) }
        return [.exact(text), .child(of: text)].map {
            RoutingRule(host: $0, path: .exact(text), conditions: conditions, choices: choices)
        }
    }
}
