import Core
import Documents
import Identity
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Ingress

/// No namespace can crowd out the others, or make a pass take long.
struct TableShareTests {
    private static let root = "rules: [\(Scene.rule("web.test", Scene.path("/", to: "a")))]"
    private static let listener = "{name: http, port: 80, protocol: HTTP}"

    private static func list(_ count: Int, _ entry: (Int) -> String) -> String {
        "[\((0..<count).map(entry).joined(separator: ", "))]"
    }

    @Test(arguments: [([10, 20, 70], 100), ([10, 200, 300], 45), ([500, 500, 500], 33), ([], 100)])
    func theLargestDemandsAreCutToACommonLimit(demands: [Int], limit: Int) {
        #expect(FairShares(of: 100, among: Dictionary(uniqueKeysWithValues: zip(0..., demands))).limit == limit)
    }

    /// Ever smaller Ingresses fill every gap that a greedy namespace is left.
    @Test(arguments: [1, 3])
    func namespacesThatFillTheTableLeaveRoomForTheNext(count: Int) throws {
        var scene = try Scene()
        let heavy = ["upstream-vhost": String(repeating: "x", count: 4000)]
        for namespace in (0..<count).map({ "greedy\($0)" }) {
            for (number, size) in [300, 300, 300, 300, 300, 200, 100, 50, 25, 12, 6, 3, 1, 1, 1].enumerated() {
                let rules = Self.list(size) { _ in "{host: \(namespace).test}" }
                try scene.ingress("\(namespace)-\(number)", in: namespace, nginx: heavy, "rules: \(rules)")
            }
            for number in 0..<12 { try scene.ingress("\(namespace)-small\(number)", in: namespace, "rules: [{}]") }
        }
        scene.secret("web", try Scene.keyPair("web"))
        try scene.ingress("web", "tls: [{secretName: web}], \(Self.root)")
        let outcome = scene.translate()
        #expect(outcome.problems["web"] == [] && outcome.table.keyPairs.count == 1)
        #expect(outcome.problems["greedy0-0"] == [])
        #expect(Set(outcome.problems.values.joined()) == ["NamespaceShareExceeded spec.rules"])
    }

    @Test func certificatesCountTowardsTheShare() throws {
        var scene = try Scene()
        let large = KeyPair(certificatePEM: String(repeating: "\u{1}", count: 60_000), privateKeyPEM: "")
        for number in 0..<40 { scene.secret("s\(number)", in: "other", large) }
        try scene.ingress(
            "greedy",
            in: "other",
            "tls: \(Self.list(40) { "{hosts: [h\($0).test], secretName: s\($0)}" })"
        )
        scene.secret("web", try Scene.keyPair("web"))
        try scene.ingress("web", "tls: [{secretName: web}], \(Self.root)")
        let problems = scene.translate().problems
        #expect(problems["web"] == [] && problems["greedy"]?.last == "NamespaceShareExceeded spec.tls[39].secretName")
    }

    @Test func hostsHaveAShareOfTheirOwn() {
        func request(_ host: String, _ namespace: String) -> HostRequest {
            HostRequest(claim: .init(host: .exact(host), namespace: namespace), sharing: .init(.init()), since: 0)
        }
        let greedy = (0..<4000).map { request(String(repeating: "x", count: 240) + "\($0)", "other") }
        let late = request("web.test", "default")
        let owners = HostOwners(greedy + [late], after: greedy.map(\.claim))
        #expect(owners.problem(with: late.claim, at: "host") == nil)
        #expect(owners.problem(with: greedy[3999].claim, at: "host")?.reason == "NamespaceShareExceeded")
        #expect(PublishedTable.size(of: owners.ownedHosts) <= HostOwners.bytesMax)
    }

    @Test func backendsMultiplyEndpointsOnlyWithinTheShare() {
        let greedy = ServiceBackend(namespace: "other", name: "a", port: "")
        let modest = ServiceBackend(namespace: "default", name: "a", port: "")
        let group = EndpointGroup(port: 80, addresses: (1...1000).map { IPAddress(ipv4Number: 0x0A00_0000 + $0) })
        let plan = ServerPlan(for: Array(repeating: greedy, count: 7000) + [modest]) { _ in [group] }
        #expect(plan[modest].count == 1000 && plan[greedy].count == 7)
        #expect(plan.omissions.map { $0.contains("namespace other") } == [true])
    }

    /// Read in full, this route of 100 kB would be 8 million header changes.
    @Test func aRouteThatMultipliesIsRefusedBeforeItIsRead() throws {
        var scene = try Scene()
        try scene.gateway("web", Self.listener)
        let filter = "{type: RequestHeaderModifier, requestHeaderModifier: {remove: \(Self.list(2000) { "h\($0)" })}}"
        let matches = Self.list(64) { "{path: {value: /\($0)}}" }
        let backends = Self.list(64) { _ in "{name: a}" }
        let rule = "{matches: \(matches), filters: [\(filter)], backendRefs: \(backends)}"
        try scene.add(.httpRoute, "route", "parentRefs: [{name: web}], rules: [\(rule)]")
        let outcome = scene.translate()
        #expect(outcome.statuses["route"]?.text.contains("too many for one object") == true && outcome.served.isEmpty)
    }

    /// If the table could be larger than what was charged for it, it could outgrow its Secrets and stop changing.
    @Test func noTableIsLargerThanItsCharge() throws {
        var scene = try Scene()
        let long = String(repeating: "x", count: 63)
        let path = "/" + String(repeating: "\"", count: 1000)
        let host = "\(long).\(long).\(long)"
        let service = "{metadata: {name: \(long), namespace: \(long)}, spec: {ports: [{name: \(long), port: 80}]}}"
        try scene.add(CoreV1.Service.self, service)
        scene.secret(host, in: long, try Scene.keyPair("web"))
        let short = Scene.path("/", to: long)
        let wide = Scene.path(path, to: long)
        let rules = "rules: " + Self.list(10) { Scene.rule("h\($0).\(host)", short, wide) }
        let main = ["upstream-vhost": path, "proxy-read-timeout": "2000000", "proxy-next-upstream-tries": "10"]
        try scene.ingress("main", in: long, nginx: main, "tls: [{secretName: \(host)}], \(rules)")
        let canary = ["canary": "true", "canary-by-header": long, "canary-by-cookie": long]
        try scene.ingress("canary", in: long, nginx: canary, rules)
        let backend = "{name: \(long), port: 80}"
        let mirrors = Self.list(16) { _ in "{type: RequestMirror, requestMirror: {backendRef: \(backend)}}" }
        let rule = "{matches: [{}, {}], filters: \(mirrors), backendRefs: \(Self.list(16) { _ in backend })}"
        try scene.add(
            .gateway,
            host,
            in: long,
            "gatewayClassName: martlet, listeners: [{name: a, port: 81, protocol: HTTP}]"
        )
        try scene.add(
            .httpRoute,
            "route",
            in: long,
            "parentRefs: [{name: \(host)}], hostnames: [\(host)], rules: [\(rule)]"
        )
        let outcome = scene.translate()
        #expect(outcome.problems == ["main": [], "canary": []])
        var ingresses = TableDemand()
        var routes = TableDemand()
        IngressTranslation(
            scene.world.list(NetworkingV1.Ingress.self),
            at: .init(http: 80, https: 443),
            classes: IngressClasses(scene.world),
            world: scene.world
        ).ask(&ingresses)
        let documents = GatewayDocuments(scene.worldWithDocuments)
        let services = ServiceDirectory(scene.world)
        GatewayTranslation(
            documents,
            world: scene.world,
            settings: scene.settings,
            services: services,
            takenPorts: [],
            now: Scene.start
        )
        .ask(&routes)
        let sizes = outcome.table.ports.map { PublishedTable.size(of: $0) }
        try #require(outcome.table.ports.map(\.number) == [80, 81, 443] && sizes.allSatisfy { $0 > 100_000 })
        let charges = [ingresses, routes].map { $0.bytes[long] ?? 0 }
        #expect(sizes[0] + sizes[2] <= charges[0])
        #expect(sizes[1] <= charges[1])
    }
}
