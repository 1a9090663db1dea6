import Core
import KubernetesAPI
import Testing
import Wire

@testable import Proxy

/// The detection of dead nodes, and its effect on endpoints. The transcript `Balancer/ingress` has real probes.
struct ReachabilityTests {
    private var detector = FailureDetector()
    private var peers: [FailureDetector.Peer] = []

    /// Makes the nodes `n0`, `n1` and so on, which follow this one in that order.
    private mutating func start(nodes count: Int) {
        let address = IPAddress.of("10.244.1.1")
        self.peers = (0..<count).map { .init(name: "n\($0)", uid: "\(10_000 + $0)", address: address) }
    }

    private mutating func probe(rounds: Int = FailureDetector.missesMax, silent: Set<String> = []) {
        self.detector.update(self.peers, ownUID: "0")
        for _ in 0..<rounds {
            for name in self.detector.targets.keys { self.detector.didProbe(name, isAnswered: !silent.contains(name)) }
        }
    }

    @Test mutating func aNodeThatHasAnsweredIsAvoidedUntilItAnswersAgain() {
        self.start(nodes: 3)
        self.probe(silent: ["n2"])
        self.probe(rounds: FailureDetector.missesMax - 1, silent: ["n1", "n2"])
        #expect(self.detector.unreachable == [])
        self.probe(rounds: 1, silent: ["n1", "n2"])
        #expect(self.detector.unreachable == ["n1"])
        #expect(self.detector.suspects == [])
        self.peers[1].isReady = false
        self.probe(silent: ["n1"])
        #expect(self.detector.unreachable == ["n1"])
        self.probe(rounds: 1)
        #expect(self.detector.unreachable == [])
    }

    @Test mutating func aNodeThatBeginsToFilterProbesIsClearedByItsNextStatus() {
        self.start(nodes: 1)
        self.probe()
        self.probe(silent: ["n0"])
        self.peers[0].heartbeat += 300
        self.probe(silent: ["n0"])
        #expect(self.detector.unreachable == [])
    }

    @Test mutating func aLargeClusterChecksTheSuspectsThatWitnessesReport() {
        self.start(nodes: 5000)
        self.probe()
        #expect(self.detector.targets.count == FailureDetector.successorsMax)
        self.peers[3000].suspects = ["n3001", "n3002"]
        self.probe(silent: ["n0", "n9", "n3001"])
        #expect(self.detector.unreachable == ["n0", "n9", "n3001"])
        #expect(self.detector.suspects == ["n0"])
        for index in self.peers.indices { self.peers[index].suspects = ["n\(index + 1)"] }
        self.probe(silent: Set((0..<16).map { "n\($0)" }))
        #expect(self.detector.targets.count <= 128)
        #expect(self.detector.suspects == [])
    }

    @Test(arguments: [(["a"], "b c unready"), (["a", "b"], "c unready"), (["a", "b", "c"], "a b c unready")])
    func aServiceKeepsItsLastReadyEndpoints(lost: [String], left: String) {
        let slices = [["a", "b"], ["c", "unready"]].map { nodes in
            DiscoveryV1.EndpointSlice {
                $0.ports = [DiscoveryV1.EndpointPort { $0.name = "web" }]
                $0.endpoints = nodes.map { node in
                    DiscoveryV1.Endpoint {
                        $0.nodeName = node
                        $0.conditions.ready = node != "unready"
                    }
                }
            }
        }
        let unreachable = UnreachableNodes()
        unreachable.replace(with: Set(lost))
        let names = unreachable.removed(from: slices).flatMap(\.endpoints).compactMap(\.nodeName)
        #expect(names.joined(separator: " ") == left)
    }
}
