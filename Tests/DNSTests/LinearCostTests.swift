import KubernetesAPI
import TestSupport
import Testing
import Wire

@testable import DNS

/// One tenant's long lists must not hold up the names of all others.
@Suite(.aloneInProcess) struct LinearCostTests {
    @Test func entriesCostWhatTheirListsDo() async throws {
        let growths = Growth.all(of: try ExtremeObjects.objects(in: ExtremeObjects.balancer))
        #expect(growths.contains { $0.name == "EndpointSlice.endpoints" })
        for growth in growths {
            try await growth.expectLinearCost { object in
                let entry =
                    object.schema == CoreV1.Service.schema
                    ? ZoneEntry(CoreV1.Service(underlying: object))
                    : ZoneEntry(DiscoveryV1.EndpointSlice(underlying: object))
                #expect(entry?.addresses.isEmpty == false, "\(growth.name)")
            }
        }
    }
}
