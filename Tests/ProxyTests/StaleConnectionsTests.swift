import Core
import KubernetesClient
import Testing

@testable import Proxy

struct StaleConnectionsTests {
    private func dns(_ endpoints: [IPAddress]) -> ServicePort {
        var port = ServicePort("dns", at: .of("10.96.0.10"), to: endpoints)
        port.transport = .udp
        port.nodePort = 30053
        return port
    }

    /// The names of the flows that are stale after a change.
    private func stale(from old: ServicePort?, to new: ServicePort?) -> [String] {
        var maps = ServiceMaps(.dualStack())
        for port in [old, new] {
            maps.unswept = []
            maps.update(self.dns([]).owner, ports: port.map { [$0] } ?? [])
            _ = maps.takeChanges(isWhole: false)
        }
        let stale = StaleConnections(frontends: maps.unswept, routes: maps.routes, nodeAddresses: [.of("192.0.2.1")])
        let flows: [(name: String, to: IPAddress, port: UInt16, endpoint: IPAddress?)] = [
            ("two", .of("10.96.0.10"), 80, .of("10.244.0.2")), ("three", .of("10.96.0.10"), 80, .of("10.244.0.3")),
            ("early", .of("10.96.0.10"), 80, nil), ("node-two", .of("192.0.2.1"), 30053, .of("10.244.0.2")),
            ("node-early", .of("192.0.2.1"), 30053, nil), ("other-node", .of("192.0.2.2"), 30053, nil),
            ("other-service", .of("10.96.0.11"), 80, .of("10.244.0.2")),
        ]
        return flows.filter { flow in
            let destination = Conntrack.Peer(address: flow.to, port: flow.port)
            let responder = flow.endpoint.map { Conntrack.Peer(address: $0, port: 8080) } ?? destination
            let client = Conntrack.Peer(address: .of("10.244.0.9"), port: 40000)
            return stale.contains(.init(source: client, destination: destination, responder: responder))
        }.map(\.name)
    }

    @Test func flowsThatLeadToNoServingEndpointAreStale() {
        let both = self.dns([.of("10.244.0.2"), .of("10.244.0.3")])
        let three = self.dns([.of("10.244.0.3")])
        #expect(self.stale(from: both, to: three) == ["two", "early", "node-two", "node-early"])
        #expect(self.stale(from: nil, to: both) == ["early", "node-early"])
        #expect(self.stale(from: self.dns([]), to: both) == ["early", "node-early"])
        #expect(self.stale(from: both, to: nil) == ["two", "three", "node-two"])
        var moved = both
        moved.endpoints[1].port = 8081
        #expect(self.stale(from: both, to: moved) == ["three", "early", "node-early"])
        moved = both
        moved.nodePort = 30054
        #expect(self.stale(from: both, to: moved) == ["node-two"])
    }

    @Test func neitherGrowthNorTCPCostsASweep() {
        #expect(
            self.stale(from: self.dns([.of("10.244.0.3")]), to: self.dns([.of("10.244.0.2"), .of("10.244.0.3")]))
                .isEmpty
        )
        #expect(self.stale(from: ServicePort("dns", at: .of("10.96.0.10"), to: [.of("10.244.0.2")]), to: nil).isEmpty)
    }
}
