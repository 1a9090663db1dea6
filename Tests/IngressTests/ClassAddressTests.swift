import Core
import KubernetesAPI
import KubernetesClient
import Testing

@testable import Ingress

/// The addresses at which several IngressClasses are served.
struct ClassAddressTests {
    private var scene: Scene

    init() throws { self.scene = try Scene() }

    /// Adds a class of ours, and an Ingress of the same name for `NAME.test`.
    private mutating func add(_ name: String, minute: Int = 0, address: String? = nil) throws {
        let annotations = address.map { "martlet.io/address: '\($0)'" } ?? ""
        let metadata = "name: \(name), creationTimestamp: '2026-01-01T00:0\(minute):00Z', annotations: {\(annotations)}"
        try self.scene.add(
            NetworkingV1.IngressClass.self,
            "{metadata: {\(metadata)}, spec: {controller: martlet.io/ingress}}"
        )
        try self.scene.ingress(
            name,
            "ingressClassName: \(name), rules: [\(Scene.rule("\(name).test", Scene.path("/", to: "a")))]"
        )
    }

    private func hosts(at port: Int) -> [String] {
        self.scene.translate().table.ports.filter { $0.number == port }.flatMap(\.rules).map(\.host.text)
    }

    @Test mutating func classesThatComeTogetherAreNotMadePublicByTheirOrder() throws {
        for name in ["admin", "mgmt"] { try self.add(name) }
        #expect(self.hosts(at: 80).isEmpty)
        try self.add("nginx-public")
        #expect(self.hosts(at: 80) == ["nginx-public.test"])
        let outcome = self.scene.translate()
        #expect(outcome.problems["admin"] == ["IngressClassHasNoAddress spec.ingressClassName"])
        #expect(outcome.whole.addresses(of: ObjectKey(namespace: "default", name: "admin")).isEmpty)
        try self.add("mgmt", address: "shared")
        #expect(Set(self.hosts(at: 80)) == ["nginx-public.test", "mgmt.test"])
    }

    @Test mutating func aClassInServiceStaysWhenAnotherComes() throws {
        try self.add("shop")
        try self.add("public", minute: 5)
        #expect(self.hosts(at: 80) == ["shop.test"])
        try self.add("shop", address: "shared")
        #expect(self.hosts(at: 80) == ["shop.test"])
    }

    @Test mutating func aClassWithItsOwnAddressHasItsOwnPorts() throws {
        try self.add("inner", address: "192.0.2.200")
        #expect(try self.scene.settle().problems["inner"] == ["IngressClassHasNoAddress spec.ingressClassName"])
        self.scene.settings.gatewayAddresses = .pool
        let outcome = try self.scene.settle()
        #expect(outcome.whole.proxyObjects.map(\.service.spec.loadBalancerIP) == ["192.0.2.200"])
        #expect(self.hosts(at: 80).isEmpty && self.hosts(at: 62_778) == ["inner.test"])
        #expect(outcome.table.ports.allSatisfy { $0.publicNumber == 80 && $0.hasOwnedHosts })
    }

    @Test mutating func onlyTraefiksClassWaitsWithoutALimit() throws {
        for name in ["traefik", "martlet"] { try self.add(name) }
        let rules = self.scene.translate().table.ports.flatMap(\.rules)
        let patient = rules.filter { $0.choices[0].action.timeoutMilliseconds == RoutingAction.timeoutMillisecondsMax }
        #expect(rules.count == 2 && patient.map(\.host.text) == ["traefik.test"])
    }

    @Test func aServerKeepsItsPlaceOnTheRingWhenAnotherGoes() {
        let servers = (1...4).map { ServerAddress(address: IPAddress(ipv4Number: 0x0A00_0000 + $0), port: 80) }
        let places = [servers, Array(servers.dropFirst())].map {
            ServerSlots.hashedLines(for: $0).map { $0.parts(" ")[2...] }
        }
        #expect(Array(places[0].dropFirst()) == places[1])
    }
}
