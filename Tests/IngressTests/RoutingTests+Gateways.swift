import Core
import Documents
import Identity
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Ingress

extension Scene {
    fileprivate mutating func route(
        _ name: String,
        _ kind: GatewayKind = .httpRoute,
        at parent: String,
        rules: String...
    ) throws {
        try self.add(kind, name, "parentRefs: [{name: \(parent)}], rules: [{\(rules.joined(separator: "}, {"))}]")
    }
}

extension RoutingTests {
    private static let plainListener = "{name: http, port: \(LiveProxy.http), protocol: HTTP}"

    private static func sending(to service: String) -> String { "backendRefs: [{name: \(service), port: 80}]" }

    @Test func gatewaysOnOnePortAndTheirListenersAreIsolated() async throws {
        try await LiveProxy.run { proxy in
            let narrow = "{name: narrow, port: \(LiveProxy.http), protocol: HTTP, hostname: '*.web.test'}"
            try proxy.scene.gateway("first", Self.plainListener, narrow)
            try proxy.scene.gateway("second", Self.plainListener)
            try proxy.scene.route("wide", at: "first, sectionName: http", rules: Self.sending(to: "a"))
            let rule = "matches: [{path: {value: /b}}], \(Self.sending(to: "b"))"
            try proxy.scene.route("narrow", at: "first, sectionName: narrow", rules: rule)
            try proxy.scene.route("own", at: "second", rules: Self.sending(to: "c"))
            try await proxy.apply(proxy.scene.settle().table)
            let answers = try ["any.test/", "x.web.test/b", "x.web.test/"].map { try proxy.get("http://\($0)") }
            #expect(answers == ["a /", "b /b", "404"])
            #expect(try proxy.get("http://127.0.0.1:62778/b", "-H", "host: x.web.test") == "c /b")
        }
    }

    @Test func aRouteWithABackoffIsServedWithAWarning() throws {
        var scene = try Scene()
        try scene.gateway("web", Self.plainListener)
        try scene.route("route", at: "web", rules: "retry: {backoff: 1s}, \(Self.sending(to: "a"))")
        let outcome = scene.translate()
        #expect(outcome.whole.statuses.flatMap(\.warnings).map(\.reason) == ["FieldIgnored"])
        #expect(outcome.statuses["route"]?.text.contains("spec.rules[0].retry.backoff: is not") == true)
        #expect(outcome.table.ports.flatMap(\.rules).count == 1)
    }

    @Test func gatewaysPassOnConnectionsOrCloseThem() async throws {
        try await LiveProxy.run { proxy in
            try proxy.scene.gateway(
                "web",
                "{name: tcp, port: 18081, protocol: TCP}",
                "{name: idle, port: 18082, protocol: TCP}",
                "{name: tls, port: \(LiveProxy.https), protocol: TLS, tls: {mode: Passthrough}}"
            )
            try proxy.scene.route("older", .tcpRoute, at: "web, sectionName: tcp", rules: Self.sending(to: "a"))
            try proxy.scene.route("newer", .tcpRoute, at: "web, sectionName: tcp", rules: Self.sending(to: "b"))
            try proxy.scene.route("nowhere", .tlsRoute, at: "web", rules: Self.sending(to: "absent"))
            try await proxy.apply()
            #expect(try proxy.get("http://127.0.0.1:18081/x") == "a /x")
            #expect(try proxy.get("http://127.0.0.1:18082/x") == "000")
            let error = try proxy.get("https://web.test", write: "%{errormsg}")
            #expect(["reset", "SSL_ERROR_SYSCALL", "unexpected eof"].contains { error.contains($0) }, "\(error)")
        }
    }

    @Test func gatewaysMatchExpressionsAndKeepSessions() async throws {
        try await LiveProxy.run { proxy in
            let expression = "type: RegularExpression, value"
            try proxy.scene.gateway("web", Self.plainListener)
            try proxy.scene.route(
                "route",
                at: "web",
                rules: "matches: [{path: {\(expression): '/v[0-9]+'}}], \(Self.sending(to: "b"))",
                "matches: [{headers: [{name: x-tier, \(expression): 'gold|silver'}]}], \(Self.sending(to: "c"))",
                "matches: [{queryParams: [{name: id, \(expression): '[a-f]+'}]}], \(Self.sending(to: "c"))",
                "filters: [{type: CORS, cors: {allowOrigins: ['https://*.test']}}], \(Self.sending(to: "a"))",
                """
                matches: [{path: {value: /cart}}], sessionPersistence: {sessionName: cart},
                    backendRefs: [{name: a, port: 80}, {name: b, port: 80}]
                """
            )
            let call = "matches: [{method: {type: RegularExpression, method: '^Get.*$'}}], \(Self.sending(to: "b"))"
            try proxy.scene.route("calls", .grpcRoute, at: "web", rules: call)
            try await proxy.apply()
            for (path, pod) in [
                "/v12": "b", "/v12/x": "a", "/V1": "a", "/?id=fe": "c", "/?id=fez": "a", "/s/GetAll": "b",
            ] {
                #expect(try proxy.get("http://web.test\(path)") == "\(pod) \(path)")
            }
            #expect(
                try ["gold", "golden"].map { try proxy.get("http://web.test", "-H", "x-tier: \($0)") } == [
                    "c /", "a /",
                ]
            )
            let allowed = "%header{access-control-allow-origin}"
            #expect(
                try proxy.get("http://web.test", "-H", "origin: https://x.y.test", write: allowed) == "https://x.y.test"
            )
            let visits = try proxy.get("http://web.test/cart?[1-30]", "--cookie", "/dev/null").split(separator: " ")
            #expect(visits.count == 60 && visits.contains("a") != visits.contains("b"))
        }
    }

    @Test func gatewaysSendNothingToABackendThatTheyCannotVerify() async throws {
        try await LiveProxy.run { proxy in
            proxy.endpoints["a"] = ["tls"]
            try proxy.scene.gateway("web", Self.plainListener)
            try proxy.scene.route("route", at: "web", rules: Self.sending(to: "a"))
            let validation = "validation: {hostname: pod, caCertificateRefs: [{kind: ConfigMap, name: ca}]}"
            try proxy.scene.add(.backendTLSPolicy, "policy", "targetRefs: [{kind: Service, name: a}], \(validation)")
            for (status, problems) in [
                ("500", "Accepted False NoValidCACertificate, ResolvedRefs False InvalidCACertificateRef"), ("503", ""),
            ] {
                let outcome = try proxy.scene.settle()
                #expect(GatewayStatusTests.problems(outcome.statuses["policy"]?["ancestors"]?.array?.first) == problems)
                try await proxy.apply(outcome.table)
                #expect(try proxy.get("http://web.test") == status)
                let stranger = try CertificateAuthority(commonName: "stranger", now: SystemWallClock().now())
                proxy.scene.world.insert(
                    CoreV1.ConfigMap {
                        $0.metadata.namespace = "default"
                        $0.metadata.name = "ca"
                        $0.data = ["ca.crt": stranger.certificatePEM]
                    }
                )
            }
        }
    }
}
