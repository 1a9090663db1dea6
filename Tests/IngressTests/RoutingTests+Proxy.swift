import Core
import Glibc
import KubernetesAPI
import Linux
import TestSupport
import Testing

@testable import Ingress

/// The proxy's own behaviour: unchanged requests, proxies in front, the access log, metrics and repairs.
extension RoutingTests {
    private static let web = "rules: [\(Scene.rule("web.test", Scene.path("/", to: "a")))]"

    @Test func requestsPassUnchanged() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.ingress("web", Self.web)
            let h2c = Scene.rule("h2c.test", Scene.path("/", to: "b"))
            try proxy.scene.ingress("h2c", nginx: ["backend-protocol": "GRPC"], "rules: [\(h2c)]")
            let strip = Scene.rule("strip.test", Scene.path("/app(/|$)(.*)", "ImplementationSpecific", to: "a"))
            try proxy.scene.ingress("strip", nginx: ["rewrite-target": "/base/$2"], "rules: [\(strip)]")
            try await proxy.apply()
            let file = proxy.process.directory + "/fields"
            // curl itself sends less over HTTP/2.
            for (version, size) in [("--http1.1", 320), ("--http2-prior-knowledge", 280)] {
                let fields = (100..<300).map { "x\($0): \(String(repeating: "v", count: size))\n" }
                try Files.write(Array((fields.joined() + "x-seen: last\n").utf8), to: file)
                #expect(try proxy.get("web.test", version, "-H", "@" + file) == "a / last")
            }
            for (target, answer) in [
                "/?é=|{\"}": "a /?é=|{\"}", "/a%20b?é": "a /a%20b?é", "/é": "400", "/a#b": "400",
                "http://web.test/x": "a /x", "http://h2c.test/x": "400", "x/y": "400",
            ] {
                #expect(try proxy.get("web.test", "--request-target", target) == answer)
            }
            #expect(
                try ["a b: c", "a : c", "a_b.c: d"].map { try proxy.get("web.test", "-H", $0) } == [
                    "400", "400", "a /",
                ]
            )
            for (path, answer) in [
                "/app/a%2Fb//c?d": "a /base/a%2Fb//c?d", "/app/..%2Fapp/x": "400", "/app/..;/x": "400",
            ] {
                #expect(try proxy.get("strip.test" + path, "--path-as-is") == answer)
            }
            #expect(try proxy.get("h2c.test/x?y", write: "%header{x-url}") == "http://h2c.test/x?y")
            for (host, answer) in ["h2c.test/x": "400", "web.test:@a": "400", "web.test/x": "400", "[::1]:80": "404"] {
                #expect(try proxy.get("web.test", "-H", "Host: \(host)") == answer, "\(host)")
            }
        }
    }

    @Test func misleadingFieldsAreRemoved() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.serve("web.test")
            try proxy.scene.serve("nginx.test", spec: "ingressClassName: nginx,")
            try await proxy.apply()
            func names(_ field: String, _ other: String = "Accept: */*", at host: String = "web.test") throws -> Set<
                Substring
            > {
                Set(try proxy.get(host, "-H", field, "-H", other, write: "%header{x-names}").split(separator: ","))
            }
            let usual = try names("Accept: */*")
            for name in ["X_Forwarded_For", "X-Real.IP", "Forwarded", "Proxy", "X-Scheme", "Connection"] {
                #expect(try names("\(name): a") == usual, "\(name)")
            }
            #expect(try names("Upgrade: h2c", "Connection: Upgrade") == usual)
            #expect(try names("Upgrade: other", "Connection: Upgrade") == usual.union(["connection", "upgrade"]))
            let added = try names("a_b: c", at: "nginx.test").subtracting(usual)
            #expect(added == ["a_b", "x-request-id", "x-scheme", "x-forwarded-scheme"])
        }
    }

    @Test(arguments: [(10, false), (500, true)])
    func aLargeTableGetsFewerThreads(backends: Int, isLimited: Bool) {
        var table = RoutingTable()
        table.edit(port: 80, isTLS: false) { port in
            port.rules = (1...backends).map {
                RoutingRule(path: .exact("/\($0)"), choices: [.init(action: .init(target: .status($0)))])
            }
        }
        let configuration = HAProxyConfiguration(table, host: .init(directory: "/", hasIPv6: false, processors: 48))
        #expect(configuration.text { _ in [] }.contains("nbthread 40") == isLimited)
    }

    @Test func onlyTrustedProxiesNameTheClient() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.ingress("web", Self.web)
            let annotations = ["force-ssl-redirect": "true", "whitelist-source-range": "203.0.113.9/32"]
            let rule = Scene.rule("front.test", Scene.path("/", to: "a"))
            try proxy.scene.ingress("front", nginx: annotations, "rules: [\(rule)]")
            proxy.scene.settings.proxy.trustedProxies = ["127.0.0.2/32", "10.0.0.0/8"]
            try await proxy.apply()
            func ask(_ host: String, from source: String, chain: String, _ option: String = "-s") throws -> String {
                try proxy.get(
                    host,
                    option,
                    "--interface",
                    source,
                    "-H",
                    "X-Forwarded-For: \(chain)",
                    "-H",
                    "X-Forwarded-Proto: https",
                    write: "%{http_code} %header{x-from}"
                )
            }
            for (chain, client) in [
                "203.0.113.9": "203.0.113.9", "192.0.2.6, 2001:db8::9, 10.1.1.1": "2001:db8::9",
                "192.0.2.6, unknown": "127.0.0.2",
            ] {
                #expect(try ask("web.test", from: "127.0.0.2", chain: chain) == "200 \(client) https 127.0.0.1")
            }
            #expect(try ask("web.test", from: "127.0.0.1", chain: "203.0.113.9") == "200 127.0.0.1 http 127.0.0.1")
            #expect(try ask("web.test", from: "127.0.0.2", chain: "\"a") == "400 ")
            #expect(try ask("front.test", from: "127.0.0.2", chain: "203.0.113.9").hasPrefix("200"))
            #expect(try ask("front.test", from: "127.0.0.2", chain: "203.0.113.9, 192.0.2.6") == "403 ")
            #expect(try ask("front.test", from: "127.0.0.1", chain: "203.0.113.9") == "308 ")

            proxy.scene.settings.proxy.usesProxyProtocol = true
            proxy.scene.settings.proxy.trustedProxies = ["127.0.0.1/32"]
            try await proxy.apply()
            // The PROXY line goes before the method.
            let line = "-XPROXY TCP4 198.51.100.7 192.0.2.1 1234 80\r\nGET"
            try await eventually { [proxy] in (try? proxy.get("web.test", line)) == "a /" }
            #expect(
                try ask("web.test", from: "127.0.0.1", chain: "192.0.2.6", line) == "200 198.51.100.7 http 127.0.0.1"
            )
            #expect(try ask("web.test", from: "127.0.0.2", chain: "192.0.2.6", line) == "400 ")
            #expect(try ask("web.test", from: "127.0.0.2", chain: "192.0.2.6") == "200 127.0.0.2 http 127.0.0.1")
        }
    }

    @Test func requestsAreLoggedAndCountedByIngress() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.ingress("web", Self.web)
            let rule = Scene.rule("through.test", Scene.path("/", to: "a"))
            try proxy.scene.ingress("through", nginx: ["ssl-passthrough": "true"], "rules: [\(rule)]")
            proxy.scene.settings.proxy.logsAccess = true
            try await proxy.apply()
            let path = proxy.process.directory + "/access.log"
            try Files.write([UInt8](repeating: 10, count: AccessLog.fileBytesMax), to: path)
            #expect(try proxy.get("web.test/x?y", "-A", "a \"b\"/1") == "a /x?y")
            _ = try proxy.get("https://through.test")
            let log = AccessLog(pipe: proxy.process.logPipe, path: path, clock: SystemWallClock())
            try await eventually {
                try? log.drain()
                return Files.exists(path + ".1") && (Files.line(path) ?? "").split(separator: "\n").count == 2
            }
            for part in [
                " Ingress:default:web:", " F 127.0.0.1 - - [", #""GET /x?y HTTP/1.1" 200"#, #""a ?b?/1""#,
                "TCP through.test",
            ] {
                #expect(Files.line(path)?.contains(part) == true, "\(part)")
            }
            let page = try await proxy.process.metrics(of: "Ingress:default:web:").page.text
            #expect(page.contains(#"requests_total{kind="Ingress",name="web",namespace="default",service="a"} 1"#))
            #expect(!page.contains("through"))
        }
    }

    @Test func aHungHAProxyIsReplaced() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.ingress("web", Self.web)
            try await proxy.apply()
            #expect(proxy.driver.replacement == nil)
            let worker = try await proxy.worker().flatMap { Int32($0.dropFirst("Pid: ".count)) }
            kill(try #require(worker), SIGSTOP)
            try await proxy.apply()
            #expect(proxy.driver.replacement?.hasPrefix("haproxy has not answered") == true)
            #expect(try proxy.get("web.test") == "a /")
        }
    }

    @Test func aRefusedReloadLeavesTheFormerConfiguration() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.ingress("web", Self.web)
            try await proxy.apply()
            var table = proxy.scene.translate().table
            table.ports[0].rules[0].choices[0].action.retry = .init(attempts: 1, statuses: [1])
            for isKilled in [false, true] {
                if isKilled { try await proxy.process.kill() }
                await #expect(throws: IngressError.self) { try await proxy.apply(table) }
                #expect(try proxy.get("web.test") == "a /")
            }
        }
    }
}
