import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Scheduler

struct SchedulingQueueTests {
    private let start = Instant(nanosecondsSinceEpoch: 1_000_000_000_000)

    private func pod(_ name: String, priority: Int32? = nil, _ build: (inout CoreV1.Pod) -> Void = { _ in })
        -> ScheduledPod
    {
        ScheduledPod(
            CoreV1.Pod {
                $0.metadata.name = name
                $0.metadata.uid = "uid-\(name)"
                $0.spec.priority = priority
                build(&$0)
            }
        )
    }

    private func key(_ name: String) -> ObjectKey { ObjectKey(name: name) }

    @Test func importantPodsComeFirstThenOlderOnes() {
        var queue = SchedulingQueue()
        queue.set(self.pod("b"), now: self.start)
        queue.set(self.pod("a"), now: self.start + .seconds(1))
        queue.set(self.pod("urgent", priority: 100), now: self.start + .seconds(2))
        queue.set(self.pod("least", priority: .min), now: self.start)
        let now = self.start + .seconds(3)
        #expect(queue.next(now: now) == .pod(self.key("urgent")))
        #expect(queue.next(now: now) == .pod(self.key("b")))
        #expect(queue.next(now: now) == .pod(self.key("a")))
        #expect(queue.next(now: now) == .pod(self.key("least")))
        #expect(queue.next(now: now) == .idle)
    }

    @Test func unschedulablePodWaitsForWhatMayHelpIt() {
        var queue = SchedulingQueue()
        queue.set(self.pod("a"), now: self.start)
        _ = queue.next(now: self.start)
        queue.unschedulable(self.key("a"), plugins: [.nodeResourcesFit], now: self.start)
        #expect(queue.next(now: self.start) == .wait(until: self.start + .seconds(300)))
        queue.wake(.podPlaced(self.pod("b")))
        #expect(queue.next(now: self.start) == .wait(until: self.start + .seconds(300)))
        queue.wake(.podGone(self.pod("b")))
        queue.set(self.pod("fresh", priority: -1), now: self.start)
        #expect(queue.next(now: self.start) == .pod(self.key("fresh")))
        #expect(queue.next(now: self.start) == .pod(self.key("a")), "an idle scheduler skips the back-off")
        queue.unschedulable(self.key("a"), plugins: [.nodeResourcesFit], now: self.start)
        #expect(queue.rejectedCounts == ["NodeResourcesFit": ["default-scheduler": 1]])
        queue.wake(.podGone(self.pod("b")))
        #expect(queue.next(now: self.start) == .wait(until: self.start + .seconds(2)), "but not twice in a row")
        #expect(queue.next(now: self.start + .seconds(2)) == .pod(self.key("a")))
        queue.failed(self.key("a"), now: self.start)
        #expect(queue.next(now: self.start) == .wait(until: self.start + .seconds(1)))
        #expect(queue.next(now: self.start + .seconds(1)) == .pod(self.key("a")))
    }

    @Test func whatHappensDuringTheAttemptCounts() {
        var queue = SchedulingQueue()
        queue.set(self.pod("a"), now: self.start)
        _ = queue.next(now: self.start)
        queue.wake(.node(NodeState(name: "n1", slot: 0)))
        queue.unschedulable(self.key("a"), plugins: [.taintToleration], now: self.start)
        #expect(queue.next(now: self.start) == .wait(until: self.start + .seconds(1)))
    }

    @Test func backoffGrowsToItsBound() {
        var queue = SchedulingQueue()
        queue.set(self.pod("a"), now: self.start)
        var now = self.start
        for seconds in [1, 2, 4, 8, 10, 10] {
            #expect(queue.next(now: now) == .pod(self.key("a")))
            queue.failed(self.key("a"), now: now)
            #expect(queue.next(now: now) == .wait(until: now + .seconds(seconds)))
            now = now + .seconds(seconds)
        }
    }

    @Test func aPodThatLosesItsNodeToAnotherIsTriedAgain() {
        var queue = SchedulingQueue()
        queue.set(self.pod("a") { $0.status.nominatedNodeName = "n1" }, now: self.start)
        _ = queue.next(now: self.start)
        queue.unschedulable(self.key("a"), plugins: [.nodeResourcesFit], now: self.start)
        queue.set(self.pod("a"), now: self.start)
        #expect(queue.next(now: self.start) == .pod(self.key("a")))
    }

    @Test func aStatusChangeAloneIsIgnored() {
        var queue = SchedulingQueue()
        queue.set(self.pod("a"), now: self.start)
        _ = queue.next(now: self.start)
        queue.unschedulable(self.key("a"), plugins: [.nodeAffinity], now: self.start)
        queue.set(self.pod("a") { $0.status.phase = "Pending" }, now: self.start)
        #expect(queue.next(now: self.start) == .wait(until: self.start + .seconds(300)))
        queue.set(self.pod("a") { $0.metadata.labels = ["new": "label"] }, now: self.start)
        #expect(queue.next(now: self.start) == .pod(self.key("a")))
    }
}
