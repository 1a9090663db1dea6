import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Transport
import Wire

/// Nodes that fall silent, one, many or all at a time.
struct NodeLifecycleTests {
    private static let unreachable = ["unreachable:NoExecute", "unreachable:NoSchedule"]

    @Test func silentNodeIsTaintedAndLosesItsPodsInTime() {
        var nodes = SimulatedNodes(["a", "b"])
        nodes.speaking.remove("a")
        nodes.pass(seconds: 45)
        #expect(nodes.taints("a").isEmpty)
        nodes.pass(seconds: 10)
        #expect(nodes.taints("a") == Self.unreachable)
        #expect(nodes.taints("b").isEmpty)
        let pod = nodes.simulation.world.get(CoreV1.Pod.self, ObjectKey(namespace: "default", name: "pod-of-a"))
        #expect(pod?.status.conditions.first { $0.type == "Ready" }?.status == "False")
        nodes.pass(seconds: 290)
        #expect(nodes.pods == ["pod-of-a", "pod-of-b"])
        nodes.pass(seconds: 15)
        #expect(nodes.pods == ["pod-of-b"])
        #expect(nodes.simulation.events.contains("TaintManagerEviction: Marking for deletion Pod default/pod-of-a"))
    }

    @Test(arguments: [120, Int32.max]) func aLongLeaseAddsAtMostTwentySecondsOfGrace(seconds: Int32) {
        var nodes = SimulatedNodes(["a", "b"])
        nodes.speaking.remove("a")
        nodes.simulation.change(CoordinationV1.Lease.self, ObjectKey(namespace: "kube-node-lease", name: "a")) {
            $0.spec.leaseDurationSeconds = seconds
        }
        nodes.pass(seconds: 65)
        #expect(nodes.taints("a").isEmpty)
        nodes.pass(seconds: 10)
        #expect(nodes.taints("a") == Self.unreachable)
    }

    @Test func aNodeThatSpeaksAgainKeepsItsPods() {
        var nodes = SimulatedNodes(["a", "b"])
        nodes.speaking.remove("a")
        nodes.pass(seconds: 300)
        #expect(nodes.taints("a") == Self.unreachable)
        nodes.speaking.insert("a")
        nodes.pass(seconds: 5)
        #expect(nodes.taints("a").isEmpty)
        #expect(nodes.simulation.events.contains("TaintManagerEviction: Cancelling deletion of Pod default/pod-of-a"))
        nodes.pass(seconds: 400)
        #expect(nodes.pods == ["pod-of-a", "pod-of-b"])
    }

    @Test func nobodyLosesPodsWhenAllNodesAreSilent() {
        var nodes = SimulatedNodes(["a", "b"])
        nodes.speaking = ["b"]
        nodes.pass(seconds: 60)
        #expect(nodes.evicting == ["a"])
        nodes.speaking = []
        nodes.pass(seconds: 1000)
        #expect(nodes.taints("a") == ["unreachable:NoSchedule"])
        #expect(nodes.taints("b") == ["unreachable:NoSchedule"])
        #expect(nodes.pods == ["pod-of-a", "pod-of-b"])
        // One is back; the other has a while to follow before it is given up.
        nodes.speaking = ["a"]
        nodes.pass(seconds: 45)
        #expect(nodes.evicting.isEmpty)
        nodes.pass(seconds: 10)
        #expect(nodes.evicting == ["b"])
    }

    /// Three of five nodes of a small zone: nobody is touched there, and others go on as ever.
    @Test func aZoneWithManySilentNodesKeepsItsPods() {
        let names = ["a1", "a2", "a3", "a4", "a5", "b1", "b2"]
        var nodes = SimulatedNodes(names) { String($0.prefix(1)) }
        nodes.speaking = ["a4", "a5", "b2"]
        nodes.pass(seconds: 600)
        #expect(nodes.evicting == ["b1"])
        #expect(nodes.pods == names.filter { $0 != "b1" }.map { "pod-of-\($0)" })
    }

    @Test func nodesAreGivenUpOneAfterTheOther() {
        let names = (0..<8).map { "n\($0)" }
        var nodes = SimulatedNodes(names)
        nodes.speaking = Set(names.suffix(5))
        nodes.pass(seconds: 50)
        #expect(nodes.evicting.count == 1)
        nodes.pass(seconds: 5)
        #expect(nodes.evicting.count == 1)
        nodes.pass(seconds: 5)
        #expect(nodes.evicting.count == 2)
        nodes.pass(seconds: 10)
        #expect(nodes.evicting.count == 3)
    }

    /// After an outage that is over, the next node that fails is given up as soon as ever.
    @Test func anOutageDelaysOnlyWhatFollowsItAtOnce() {
        var nodes = SimulatedNodes(["a", "b"])
        nodes.speaking = []
        nodes.pass(seconds: 100)
        nodes.speaking = ["a", "b"]
        nodes.pass(seconds: 100)
        nodes.speaking = ["b"]
        nodes.pass(seconds: 50)
        #expect(nodes.evicting == ["a"])
    }

    @Test(arguments: [20, 400, 4000]) func aSuspendedControllerWaitsForUpdates(seconds: Int) {
        var nodes = SimulatedNodes(["a", "b"])
        nodes.speaking = ["b"]
        nodes.pass(seconds: 60)
        #expect(nodes.evicting == ["a"])
        // Its pod would have to go at once.
        nodes.simulation.advance(by: .seconds(seconds))
        nodes.simulation.create(SimulatedNodes.pod("hasty", on: "a", tolerations: []))
        nodes.simulation.settle()
        // The node whose kubelet was suspended, too, has not spoken yet, and nothing was heard of the other's return.
        #expect(nodes.taints("b").isEmpty)
        #expect(nodes.pods == ["hasty", "pod-of-a", "pod-of-b"])
        nodes.speaking = ["a", "b"]
        nodes.pass(seconds: 400)
        #expect(nodes.evicting.isEmpty)
        #expect(nodes.pods == ["hasty", "pod-of-a", "pod-of-b"])
    }

    @Test func aDeadConnectionMakesNoNodeSilent() {
        let connection = HTTPClientOptions()
        let timeout = connection.keepaliveInterval + connection.keepaliveTimeout
        #expect(timeout < NodeLifecycleOptions().monitorGracePeriod)
    }

    // MARK: Tolerations

    @Test func tolerationsCountFromWhenTheTaintIsSeen() {
        var nodes = SimulatedNodes(["a", "b"])
        nodes.taint("a", "maintenance")
        nodes.pass(seconds: 200)
        // Who comes later has as long.
        let late = SimulatedNodes.pod("late", on: "a", tolerations: [SimulatedNodes.toleration(seconds: 300)])
        nodes.simulation.create(late)
        nodes.pass(seconds: 90)
        #expect(nodes.pods == ["late", "pod-of-a", "pod-of-b"])
        nodes.pass(seconds: 15)
        #expect(nodes.pods == ["late", "pod-of-b"])
        nodes.pass(seconds: 200)
        #expect(nodes.pods == ["pod-of-b"])
    }

    @Test func ofSeveralTolerationsTheFirstCounts() {
        var nodes = SimulatedNodes(["a"])
        let patient = SimulatedNodes.toleration(of: "maintenance", seconds: nil)
        let hasty = SimulatedNodes.toleration(seconds: 10)
        nodes.simulation.create(SimulatedNodes.pod("patient", on: "a", tolerations: [patient, hasty]))
        nodes.simulation.create(SimulatedNodes.pod("hasty", on: "a", tolerations: [hasty, patient]))
        nodes.taint("a", "maintenance")
        nodes.pass(seconds: 15)
        #expect(nodes.pods == ["patient", "pod-of-a"])
    }
}
