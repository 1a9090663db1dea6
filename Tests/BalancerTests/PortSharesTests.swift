import Core
import KubernetesAPI
import Testing

@testable import Balancer

struct PortSharesTests {
    private func service(
        in namespace: String,
        age: Int64 = 0,
        ports: ClosedRange<Int32>,
        over name: CoreV1.PortProtocol = .tcp
    )
        -> CoreV1.Service
    {
        var service = CoreV1.Service()
        service.metadata.namespace = namespace
        service.metadata.creationTimestamp.seconds = 1_800_000_000 - age
        service.spec.ports = ports.map { number in
            CoreV1.ServicePort {
                $0.port = number
                $0.protocol = name
            }
        }
        return service
    }

    @Test func aGreedyNamespaceGetsWhatTheOthersLeaveForItsOldestServices() {
        let services = [
            self.service(in: "greedy", age: 1, ports: 100...199), self.service(in: "greedy", age: 2, ports: 20...21),
            self.service(in: "modest", ports: 80...80),
        ]
        let shares = PortShares(services, portsMax: 4)
        #expect(shares.ports == ["80/TCP", "20/TCP", "21/TCP", "100/TCP"])
        #expect(shares.excessive == ["greedy"])
        #expect(PortShares(services, portsMax: 103).excessive == [])
    }

    @Test func theLongestReportLeavesRoomForOtherAnnotations() throws {
        let shares = PortShares([self.service(in: "greedy", ports: 10_000...30_000, over: .sctp)])
        var node = CoreV1.Node()
        node.balancerPorts = shares.ports.reduce(into: [:]) { $0[$1] = true }
        let text = try #require(node.metadata.annotations[CoreV1.Node.balancerPortsAnnotation])
        #expect(text.utf8.count < 192 << 10)
    }
}
