import Core
import Documents
import Identity
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Ingress

/// The problems that Ingresses are told of. Their routing is tried with HAProxy, in `RoutingTests`.
struct IngressTranslationTests {
    private let root = "rules: [\(Scene.rule("web.test", Scene.path("/", to: "a")))]"

    @Test func ingressesOfOtherClassesOpenNoPort() throws {
        var scene = try Scene()
        try scene.ingress("foreign", "ingressClassName: contour, \(self.root)")
        #expect(scene.translate().table.ports.isEmpty && scene.translate().problems.isEmpty)
        try scene.add(
            NetworkingV1.IngressClass.self,
            "{metadata: {name: contour}, spec: {controller: martlet.io/ingress}}"
        )
        #expect(scene.translate().table.ports.map(\.number) == [80])
    }

    @Test(arguments: [
        ("nginx", "nginx", "example.com/other"), ("nginx", "public", "k8s.io/ingress-nginx"),
        ("traefik", "traefik", "traefik.io/ingress-controller"),
    ])
    func aUsualClassIsServedUntilItIsInstalled(name: String, installed: String, controller: String) throws {
        var scene = try Scene()
        try scene.ingress("web", "ingressClassName: \(name), \(self.root)")
        #expect(scene.translate().table.ports.map(\.number) == [80])
        #expect(scene.translate().problems["web"] == ["IngressClassSubstituted spec.ingressClassName"])
        try scene.add(
            NetworkingV1.IngressClass.self,
            "{metadata: {name: \(installed)}, spec: {controller: \(controller)}}"
        )
        #expect(scene.translate().table.ports.isEmpty && scene.translate().problems.isEmpty)
    }

    @Test func onlyKeysThatAreServedArePublished() throws {
        var scene = try Scene()
        let good = try Scene.keyPair("good")
        let other = try Scene.keyPair("other")
        scene.secret("good", good)
        scene.secret("late", other)
        scene.secret("unused", other)
        scene.secret(
            "broken",
            KeyPair(certificatePEM: String(good.certificatePEM.prefix(200)), privateKeyPEM: good.privateKeyPEM)
        )
        scene.secret("mixed", KeyPair(certificatePEM: good.certificatePEM, privateKeyPEM: other.privateKeyPEM))
        let entries = ["missing", "broken", "mixed", "good"].map { "{hosts: [\($0).test], secretName: \($0)}" }
        try scene.ingress("web", "tls: [\(entries.joined(separator: ", "))], \(self.root)")
        try scene.ingress("late", "tls: [{hosts: [good.test], secretName: late}]")
        let outcome = scene.translate()
        #expect(outcome.problems["web"] == (0...2).map { "InvalidCertificateRef spec.tls[\($0)].secretName" })
        #expect(outcome.problems["late"] == ["HostConflict spec.tls[0].hosts"])
        #expect(Array(outcome.table.keyPairs.keys) == ["default/good"])
        #expect(outcome.table.ports.map(\.rules.count) == [1, 1])
    }

    @Test func eachWrongFieldIsNamed() throws {
        var scene = try Scene()
        try scene.ingress("web", sharedWith: "other", self.root)
        let rule = Scene.rule(
            "web.test",
            Scene.path("/", to: "b"),
            Scene.path("/v[0-9/.*", "ImplementationSpecific", to: "b"),
            Scene.path("/gone", to: "gone"),
            Scene.path("/fine", to: "b")
        )
        try scene.ingress(
            "second",
            in: "other",
            nginx: ["server-snippet": "x", "proxy-read-timeout": "soon"],
            "rules: [\(rule)]"
        )
        try scene.ingress("thief", in: "other", nginx: ["canary": "true", "canary-weight": "100"], self.root)
        let outcome = scene.translate()
        #expect(outcome.problems["web"] == [])
        #expect(
            outcome.problems["second"] == [
                "UnsupportedValue metadata.annotations[nginx.ingress.kubernetes.io/proxy-read-timeout]",
                "UnsupportedValue metadata.annotations[nginx.ingress.kubernetes.io/server-snippet]",
                "HostConflict spec.rules[0].http.paths[0]", "UnsupportedValue spec.rules[0].http.paths[1].path",
                "BackendNotFound spec.rules[0].http.paths[2].backend.service",
            ]
        )
        #expect(outcome.problems["thief"] == ["HostConflict spec.rules[0].http.paths[0]"])
        #expect(outcome.table.ports.flatMap(\.rules).map(\.path.text) == ["", "/gone", "/fine"])
    }

    @Test func aLoadBalancerKeepsItsPort() throws {
        var scene = try Scene()
        try scene.add(
            CoreV1.Service.self,
            """
            {metadata: {name: nginx, namespace: other}, spec: {ports: [{port: 80, protocol: TCP}]},
                status: {conditions: [{type: martlet.io/NodeAddresses}],
                    loadBalancer: {ingress: [{ip: 192.0.2.1, ports: [{port: 80, protocol: TCP}]}]}}}
            """
        )
        try scene.ingress("web", self.root)
        try scene.gateway("edge", "{name: http, port: 80, protocol: HTTP}")
        let outcome = scene.translate()
        #expect(outcome.table.ports.isEmpty)
        #expect(outcome.problems["web"] == ["PortUnavailable spec"])
        #expect(outcome.statuses["edge"]?.text.contains("port 80 is the LoadBalancer other/nginx's") == true)
    }

    @Test func anIngressCannotUseUpTheTable() throws {
        var scene = try Scene()
        let rules = (0..<TableBuilder.rulesPerObjectMax).map { "{host: h\($0).test}" }
        try scene.ingress("huge", "rules: [\(rules.joined(separator: ", "))]")
        let host = ["upstream-vhost": String(repeating: "x", count: 4000)]
        try scene.ingress("heavy", nginx: host, "rules: [\(rules.prefix(500).joined(separator: ", "))]")
        try scene.ingress("web", self.root)
        let refused = ["UnsupportedValue spec.rules"]
        #expect(scene.translate().problems == ["huge": refused, "heavy": refused, "web": []])
    }

    @Test func onlyTheChosenNodesAreInTheStatus() throws {
        var scene = try Scene()
        try scene.add(
            CoreV1.Node.self,
            """
            {metadata: {name: edge, labels: {edge: ""}}, status: {conditions: [{type: Ready, status: "True"}],
                addresses: [{type: InternalIP, address: 192.0.2.9}]}}
            """
        )
        scene.settings.nodes = [try LabelSelector("edge")]
        #expect(scene.translate().whole.addresses == ["192.0.2.9"])
    }

    @Test func anIngressIsToldThatNoNodeServesIt() throws {
        var scene = try Scene()
        try scene.ingress("web", "rules: [\(Scene.rule("web.test", Scene.path("/", to: "a")))]")
        scene.settings.nodes = [try LabelSelector("edge")]
        #expect(scene.translate().problems == ["web": ["NoIngressNode status.loadBalancer"]])
        try scene.add(CoreV1.Node.self, #"metadata: {name: edge, labels: {edge: ""}}"#)
        #expect(scene.translate().problems == ["web": []])
    }

    @Test func aLargeTableIsPublishedInParts() async throws {
        var table = RoutingTable(keyPairs: ["default/large": String(repeating: "x", count: 1_100_000)])
        table.edit(port: 443, isTLS: true) { _ in }
        let secrets = try PublishedTable.secrets(for: table)
        #expect(secrets.map(\.metadata.name) == ["martlet-ingress", "martlet-ingress-1"])
        #expect(try await PublishedTable.read(head: secrets[0]) { _ in secrets[1] } == table)
        var newer = secrets[1]
        newer.data["table"]?[0] = UInt8(ascii: "y")
        await #expect(throws: IngressError.self) { try await PublishedTable.read(head: secrets[0]) { _ in newer } }
    }

    @Test(arguments: [("10.0.0.1", 70_000), ("10.0.0.1", 0), ("127.0.0.1", 80), ("169.254.169.254", 80)])
    func onlyPortsOfOtherMachinesAreEndpoints(address: String, port: Int) throws {
        let yaml = "{addressType: FQDN, ports: [{port: \(port)}], endpoints: [{addresses: [\(address)]}]}"
        let slice = try DiscoveryV1.EndpointSlice(json: YAMLReader.value(Array(yaml.utf8)).encoded)
        #expect(EndpointGroup.byPort(in: [slice]).isEmpty)
    }

    @Test func aCertificateWithoutHostsTakesNoHostFromAnother() throws {
        var scene = try Scene()
        scene.world.insert(try IngressCertificates.makeSelfSigned(now: SystemWallClock().now()))
        scene.secret("web", try Scene.keyPair("web"))
        scene.secret(
            "tenant",
            in: "other",
            try Scene.keyPair("tenant", for: ["web.test", "a.wild.test", "*.free.test"])
        )
        try scene.ingress("tenant", in: "other", "tls: [{secretName: tenant}]")
        try scene.ingress("web", "tls: [{hosts: [web.test, '*.wild.test'], secretName: web}]")
        let files = HAProxyConfiguration(scene.translate().table, host: .init(directory: "/", hasIPv6: false)).files
        let web = HAProxyConfiguration.file(ofKeyPair: "default/web")
        let tenant = HAProxyConfiguration.file(ofKeyPair: "other/tenant")
        let named = ["\(web) *.wild.test web.test\n", "\(tenant) *.free.test\n"]
        let standard = HAProxyConfiguration.file(ofKeyPair: "\(IngressCertificates.selfSigned)")
        let lines = (named + ["\(standard) ingress.local\n"]).sorted()
        #expect(files["443.list"] == "\(standard) !*\n" + lines.joined())
    }

    @Test func noOtherNamespaceDisplacesTheDefaultCertificateOfAHost() throws {
        var scene = try Scene()
        scene.secret("wildcard", in: "other", try Scene.keyPair("wildcard", for: ["*.shop.test"]))
        scene.settings.defaultCertificate = ObjectKey(namespace: "other", name: "wildcard")
        scene.secret("tenant", in: "other", try Scene.keyPair("tenant", for: ["web.shop.test"]))
        try scene.ingress("web", "rules: [\(Scene.rule("web.shop.test", Scene.path("/", to: "a")))]")
        try scene.ingress("tenant", in: "other", "tls: [{secretName: tenant}]")
        let files = HAProxyConfiguration(scene.translate().table, host: .init(directory: "/", hasIPv6: false)).files
        let standard = HAProxyConfiguration.file(ofKeyPair: "other/wildcard")
        #expect(files["443.list"] == "\(standard) !*\n\(standard) *.shop.test\n")
    }

    @Test func terminatingEndpointsServeOnlyWhileNoneIsReady() throws {
        func endpoints(_ list: String) throws -> [String] {
            let yaml = "{ports: [{name: admin, port: 1}, {name: web, port: 8080}], endpoints: [\(list)]}"
            let slice = try DiscoveryV1.EndpointSlice(json: YAMLReader.value(Array(yaml.utf8)).encoded)
            let groups = EndpointGroup.byPort(in: [slice])["web"] ?? []
            return groups.flatMap { group in group.addresses.map { "\($0) \(group.port)" } }
        }
        let others = """
            {addresses: ["fd00::2"], conditions: {ready: false, serving: true, terminating: true}},
            {addresses: ["fd00::3"], conditions: {ready: false, serving: false}}
            """
        #expect(try endpoints(others) == ["fd00::2 8080"])
        #expect(try endpoints(others + ", {addresses: ['fd00::4']}") == ["fd00::4 8080"])
    }
}
