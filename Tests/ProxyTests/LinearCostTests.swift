import KubernetesAPI
import TestSupport
import Testing
import Wire

@testable import Proxy

/// One tenant's long lists must not hold up the rules of all others.
@Suite(.aloneInProcess) struct LinearCostTests {
    private let table = ServiceTable(nodeName: "n", zone: "a")
    private let samples: [Message]

    init() throws { self.samples = try ExtremeObjects.objects(in: ExtremeObjects.balancer) }

    @Test func aServiceCostsWhatItsListsDo() async throws {
        // All lists together make an entry for each pair of a port and an address, which `entriesMax` limits.
        let growths = Growth.all(of: [self.samples[0]]).filter { $0.name != "Service.*" }
        #expect(growths.contains { $0.name == "Service.spec.ports" })
        for growth in growths {
            try await growth.expectLinearCost { object in
                let service = CoreV1.Service(underlying: object).servingAllPorts
                var slice = DiscoveryV1.EndpointSlice(underlying: self.samples[1])
                slice.ports = service.spec.ports.map { port in
                    DiscoveryV1.EndpointPort {
                        $0.name = port.name
                        $0.port = port.port
                    }
                }
                let last = self.table.ports(of: service, slices: [slice]).last
                #expect(last?.endpoints.count == 1 && last?.guardedAddresses.isEmpty == false, "\(growth.name)")
            }
        }
    }

    @Test func aSliceCostsWhatItsListsDo() async throws {
        let service = CoreV1.Service(underlying: self.samples[0])
        for growth in Growth.all(of: [self.samples[1]]) {
            try await growth.expectLinearCost { object in
                let ports = self.table.ports(of: service, slices: [DiscoveryV1.EndpointSlice(underlying: object)])
                #expect(ports.first?.endpoints.isEmpty == false, "\(growth.name)")
            }
        }
    }

    @Test func theInputsOfPoliciesCostWhatTheirListsDo() async throws {
        let policy = """
            {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {
              podSelector: {matchLabels: {a: b}}, egress: [{to: [{namespaceSelector: {}}]}],
              ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.2.0.0/16]}}], ports: [{port: 80}]}]}}
            """
        for growth in Growth.all(of: try ExtremeObjects.objects(in: "\(policy)\n---\n\(ExtremeObjects.listingPod)")) {
            try await growth.expectLinearCost { object in
                var inputs = PolicyInputs()
                guard object.schema == CoreV1.Pod.schema else {
                    inputs.update(from: nil, to: NetworkingV1.NetworkPolicy(underlying: object))
                    return
                }
                var pod = CoreV1.Pod(underlying: object)
                pod.spec.nodeName = "n"
                pod.status.podIP = "10.244.0.2"
                inputs.update(from: nil, to: pod)
            }
        }
    }
}
