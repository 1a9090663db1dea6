import Core
import Documents
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Ingress

/// The addresses of Gateways, their Services, and the ListenerSets that share them.
struct GatewayAddressTests {
    private static let http = "{name: http, port: 80, protocol: HTTP}"
    private static let own = "gatewayClassName: martlet, addresses: [{type: IPAddress}]"

    private var scene: Scene

    init() throws { self.scene = try Scene() }

    private mutating func address(of gateway: String) throws -> String? {
        try self.scene.settle().statuses[gateway]?["addresses"]?.array?.first?["value"]?.string
    }

    @Test mutating func aGatewayThatCannotBeMergedGetsAnAddressAndKeepsIt() throws {
        try self.scene.gateway("first", Self.http)
        try self.scene.gateway("second", Self.http)
        try self.scene.gateway("merged", "{name: http, port: 80, protocol: HTTP, hostname: web.test}")
        let addresses = try ["first", "second", "merged"].map { try self.address(of: $0) }
        #expect(addresses == ["192.0.2.1", "10.96.0.1", "192.0.2.1"])
        self.scene.documents.removeAll { $0.key.name == "first" }
        #expect(try self.address(of: "second") == "10.96.0.1")
        let outcome = self.scene.translate()
        let slice = try #require(outcome.whole.proxyObjects.first?.slices.first)
        #expect(slice.endpoints.map(\.addresses) == [["192.0.2.1"]] && slice.ports.map(\.port) == [62_778])
        #expect(outcome.table.ports.map(\.number) == [80, 62_778])
    }

    @Test mutating func onlyNewGatewaysWaitForThePool() throws {
        try self.scene.gateway("old", Self.http)
        try self.scene.settle()
        self.scene.settings.gatewayAddresses = .pool
        try self.scene.gateway("new", "{name: ssh, port: 22, protocol: TCP}")
        let outcome = try self.scene.settle()
        #expect(GatewayStatusTests.problems(outcome.statuses["old"]) == "")
        #expect(GatewayStatusTests.problems(outcome.statuses["new"]).hasPrefix("Programmed False AddressNotAssigned"))
        #expect(outcome.whole.proxyObjects.map(\.service.spec.type) == [.loadBalancer])
    }

    @Test(arguments: [
        ("annotations", "cluster-local", [62_778]), ("labels", "cluster-local", [62_778]),
        ("annotations", "internal", []),
    ])
    mutating func aPrivateGatewayGetsNoLoadBalancerAndNoUDP(place: String, value: String, ports: [Int]) throws {
        self.scene.settings.gatewayAddresses = .pool
        let wish = "gatewayClassName: martlet, infrastructure: {\(place): {martlet.io/visibility: \(value)}}"
        try self.scene.add(.gateway, "web", "\(wish), listeners: [\(Self.http), {name: dns, port: 53, protocol: UDP}]")
        let outcome = try self.scene.settle()
        #expect(outcome.table.ports.map(\.number) == ports && outcome.table.ports.allSatisfy { $0.isPrivate == true })
        let services = outcome.whole.proxyObjects.map(\.service.spec)
        #expect(services.map(\.type) == ports.map { _ in .nodePort })
        #expect(services.flatMap(\.ports).allSatisfy { $0.protocol == .tcp })
    }

    @Test mutating func theAddressIsNotSaidToBeThatOfAMissingService() throws {
        let wish = "gatewayClassName: martlet, infrastructure: {annotations: {martlet.io/visibility: cluster-local}}"
        try self.scene.add(.gateway, "dns", "\(wish), listeners: [{name: dns, port: 53, protocol: UDP}]")
        try self.scene.add(.gateway, "web", "\(wish), listeners: [\(Self.http)]")
        let statuses = try self.scene.settle().statuses
        #expect(statuses["dns"]?.text.contains("the Service dns-martlet has no address yet") == true)
        #expect(statuses["dns"]?.text.contains("the address is that") == false)
        #expect(statuses["web"]?.text.contains("the address is that of the Service web-martlet") == true)
    }

    @Test mutating func somebodyElsesServiceIsLeftAlone() throws {
        try self.scene.add(CoreV1.Service.self, "metadata: {name: web-martlet, namespace: default}")
        try self.scene.add(.gateway, "web", "\(Self.own), listeners: [\(Self.http)]")
        let outcome = try self.scene.settle()
        #expect(outcome.whole.proxyObjects.isEmpty && outcome.table.ports.isEmpty)
        #expect(outcome.statuses["web"]?.text.contains("is not this Gateway's") == true)
    }

    @Test mutating func aRouteCannotLeadBackToAGateway() throws {
        try self.scene.add(.gateway, "web", "\(Self.own), listeners: [{name: tcp, port: 80, protocol: TCP}]")
        let rules = "rules: [{backendRefs: [{name: web-martlet, port: 80}]}]"
        try self.scene.add(.tcpRoute, "loop", "parentRefs: [{name: web}], \(rules)")
        #expect(try self.scene.settle().statuses["loop"]?.text.contains("cannot be a backend") == true)
    }

    @Test mutating func theWeightsOfAUDPRouteBecomeRepeatedEndpoints() throws {
        for number in 1...3 {
            let metadata =
                "metadata: {name: u\(number), namespace: default, labels: {kubernetes.io/service-name: u\(number)}}"
            try self.scene.add(CoreV1.Service.self, "{\(metadata), spec: {ports: [{port: 53, protocol: UDP}]}}")
            try self.scene.add(
                DiscoveryV1.EndpointSlice.self,
                """
                {\(metadata), addressType: IPv4, ports: [{port: 5353, protocol: UDP}],
                    endpoints: [{addresses: [10.1.0.\(number)]}, {addresses: [10.2.0.1], conditions: {ready: false}}]}
                """
            )
        }
        try self.scene.add(.gateway, "dns", "\(Self.own), listeners: [{name: dns, port: 53, protocol: UDP}]")
        let backends = "{name: u1, port: 53, weight: 3}, {name: u2, port: 53}, {name: u3, port: 53, weight: 0}"
        for (name, backends) in [("older", backends), ("newer", "{name: u3, port: 53}")] {
            try self.scene.add(.udpRoute, name, "parentRefs: [{name: dns}], rules: [{backendRefs: [\(backends)]}]")
        }
        let outcome = try self.scene.settle()
        let addresses = outcome.whole.proxyObjects.flatMap(\.slices).flatMap(\.endpoints).flatMap(\.addresses)
        #expect(Dictionary(grouping: addresses) { $0 }.mapValues(\.count) == ["10.1.0.1": 150, "10.1.0.2": 50])
        #expect(outcome.table.ports.isEmpty)
    }

    @Test mutating func aListenerThatYieldsToTheGatewayLeavesItsSiblingsAlone() throws {
        let allowed = "allowedListeners: {namespaces: {from: Same}}"
        let listeners = "{name: tcp, port: 80, protocol: TCP}, {name: web, port: 80, protocol: HTTP, hostname: a.test}"
        try self.scene.add(.gateway, "web", "\(Self.own), listeners: [\(Self.http)], \(allowed)")
        try self.scene.add(.listenerSet, "set", "parentRef: {name: web}, listeners: [\(listeners)]")
        let entries = try #require(try self.scene.settle().statuses["set"]?["listeners"]?.array)
        #expect(entries.map { GatewayStatusTests.problems($0).isEmpty } == [false, true])
    }

    @Test(arguments: [
        ("{from: All}", "set.test", ""), ("{from: Selector, selector: {matchLabels: {team: other}}}", "set.test", ""),
        ("{}", "set.test", "NotAllowed"), ("{from: Same}", "set.test", "NotAllowed"),
        ("{from: All}", "", "ListenersNotValid"),
    ])
    mutating func aListenerSetNeedsConsentAndYieldsToItsGateway(allowed: String, host: String, reason: String) throws {
        let listener = "{name: http, port: 80, protocol: HTTP, hostname: '\(host)'}"
        try self.scene.add(
            .gateway,
            "web",
            "\(Self.own), listeners: [\(Self.http)], allowedListeners: {namespaces: \(allowed)}"
        )
        try self.scene.add(
            .listenerSet,
            "set",
            in: "other",
            "parentRef: {name: web, namespace: default}, listeners: [\(listener)]"
        )
        try self.scene.add(
            .httpRoute,
            "route",
            in: "other",
            "parentRefs: [{kind: ListenerSet, name: set}], rules: [{}]"
        )
        let outcome = try self.scene.settle()
        let expected = reason.isEmpty ? "" : "Accepted False \(reason), Programmed False \(reason)"
        #expect(GatewayStatusTests.problems(outcome.statuses["set"]) == expected)
        #expect(outcome.statuses["web"]?["attachedListenerSets"] == .integer(reason.isEmpty ? 1 : 0))
        #expect(outcome.served == (reason.isEmpty ? ["set.test other"] : []))
    }
}
