import Core
import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// In which order pods end when the machine shuts down.
struct ShutdownPlanTests {
    private func pod(_ uid: String, priority: Int32? = nil, grace: Int64? = nil) -> CoreV1.Pod {
        CoreV1.Pod {
            $0.metadata.uid = uid
            $0.spec.priority = priority
            $0.spec.terminationGracePeriodSeconds = grace
        }
    }

    @Test func criticalPodsEndLast() throws {
        let periods = ShutdownPeriod.periods(total: .seconds(30), critical: .seconds(10))
        let pods = [
            self.pod("dns", priority: 2_000_000_000, grace: 60), self.pod("web", grace: 60),
            self.pod("quick", priority: 5, grace: 1), self.pod("low", priority: -7),
        ]
        let steps = ShutdownPlan(pods, periods, hasOtherNodes: true).steps
        #expect(steps.map { $0.stops.map(\.uid) } == [["web", "quick", "low"], ["dns"]])
        #expect(steps.flatMap(\.stops).map(\.grace) == [20, 1, 20, 10].map { .seconds($0) })
        #expect(steps.map(\.limit) == [.seconds(20), .seconds(10)])
        #expect(ShutdownPlan(pods, [], hasOtherNodes: true).steps.isEmpty)
    }

    private func step(_ pods: [CoreV1.Pod], hasOtherNodes: Bool = true) throws -> ShutdownPlan.Step {
        let periods = [ShutdownPeriod(priority: 0, duration: .seconds(90))]
        return try #require(ShutdownPlan(pods, periods, hasOtherNodes: hasOtherNodes).steps.first)
    }

    private var hooked: CoreV1.Pod {
        var pod = makePod("a")
        pod.spec.containers[0].lifecycle = CoreV1.Lifecycle { $0.preStop = CoreV1.LifecycleHandler() }
        return pod
    }

    @Test func podsOutliveTheHooksOfOthersWhileTheirGracePeriodFits() throws {
        let step = try self.step([self.hooked, self.pod("web", grace: 30)])
        #expect(step.due(after: .seconds(59), areHooksOver: false).map(\.hasHook) == [true])
        #expect(step.due(after: .seconds(60), areHooksOver: false).count == 2)
        #expect(step.due(after: .seconds(1), areHooksOver: true).count == 2)
    }

    @Test(arguments: [
        ("Always", "", true, "resumed"), ("OnFailure", "", true, "failed"), ("Never", "", true, "failed"),
        ("OnFailure", "Job", false, "failed"), ("Always", "DaemonSet", true, "resumed"),
        ("Always", "ReplicaSet", true, "replaced"), ("Always", "ReplicaSet", false, "resumed"),
    ]) func onlyPodsThatAreMeantToFinishFail(policy: String, owner: String, hasOtherNodes: Bool, fate: String) throws {
        var pod = makePod("a", restartPolicy: policy)
        let reference = MetaV1.OwnerReference {
            $0.kind = owner
            $0.controller = true
        }
        if !owner.isEmpty { pod.metadata.ownerReferences = [reference] }
        #expect(try self.step([pod], hasOtherNodes: hasOtherNodes).stops.map { "\($0.fate)" } == [fate])
    }

    @Test func aSuspendedPodLeavesItsServicesStopsAndStays() {
        var pod = SimulatedPod(self.hooked)
        pod.log = []
        pod.slowHooks = true
        #expect(pod.condition(.ready)?.status == .true)
        pod.feed(.suspended(grace: .seconds(7)))
        #expect(pod.steps == ["hook a"])
        #expect(pod.condition(.ready)?.status == .false)
        pod.advance(by: .seconds(3))
        pod.feed(.preStopRan(id: "c1"))
        pod.advance(by: .seconds(600))
        #expect(pod.steps == ["hook a", "stop a 4s"])
        #expect(pod.status.phase == .running)
        var next = pod.machine.pod
        next.status = pod.status
        #expect(SimulatedPod(next, runtime: pod.runtime).steps.last == "start a#1")
        pod.feed(.resumed)
        #expect(pod.steps.last == "start a#1")
        #expect(pod.condition(.ready)?.status == .true)
    }

    @Test func podsThatAreOverNeedNoEnd() throws {
        var over = self.pod("over")
        over.status.phase = "Succeeded"
        var ending = self.pod("ending")
        ending.status.phase = "Failed"
        ending.status.containerStatuses = [
            CoreV1.ContainerStatus { $0.state.running = CoreV1.ContainerStateRunning() }
        ]
        #expect(try self.step([over, ending]).stops.map(\.uid) == ["ending"])
    }

    @Test func prioritiesMayHavePeriodsOfTheirOwn() throws {
        let periods = [(0, 60), (10_000, 180), (100_000, 10)].map {
            ShutdownPeriod(priority: $0, duration: .seconds($1))
        }
        let pods = [("a", 9_999), ("b", 10_000), ("c", 2_000_000_000), ("d", -1)].map {
            self.pod($0.0, priority: Int32($0.1))
        }
        let steps = ShutdownPlan(pods, periods, hasOtherNodes: true).steps
        #expect(steps.map { $0.stops.map(\.uid) } == [["a", "d"], ["b"], ["c"]])
        #expect(steps.map(\.limit) == [.seconds(60), .seconds(180), .seconds(10)])
    }

    @Test func aPodThatTheShutdownEndsSaysSo() throws {
        var pod = SimulatedPod(makePod("a"))
        pod.log = []
        pod.feed(
            .ended(
                PodEnd(
                    reason: ShutdownPlan.reason,
                    message: ShutdownPlan.message,
                    grace: .seconds(7),
                    isDisruption: true
                )
            )
        )
        #expect(pod.steps == ["stop a 7s", "stop-sandbox s0", "unmount"])
        #expect(pod.status.phase == "Failed")
        #expect(pod.status.reason == "Terminated")
        #expect(pod.status.message == "Pod was terminated in response to imminent node shutdown.")
        let condition = pod.status.conditions.first { $0.type == "DisruptionTarget" }
        #expect(condition?.status == "True" && condition?.reason == "TerminationByKubelet")
    }

    @Test func nobodyComesInMeanwhile() {
        var pod = SimulatedPod(unseen: makePod("a"))
        pod.feed(.suspended(grace: nil))
        pod.feed(.desired(makePod("a")))
        #expect(pod.steps.isEmpty)
        #expect(pod.status.phase == .pending)
    }

    @Test func theNodeSaysThatItShutsDown() {
        var builder = NodeStatusBuilder.healthy(.init(nodeName: "n", nodeIPs: ["10.0.0.1"], runtimeSocketPath: "/s"))
        func ready() -> CoreV1.NodeCondition? {
            builder.status(previous: CoreV1.NodeStatus(), now: Instant(nanosecondsSinceEpoch: 0)).conditions
                .first { $0.type == "Ready" }
        }
        #expect(ready()?.status == "True")
        builder.isShuttingDown = true
        #expect(ready()?.status == "False")
        #expect(ready()?.reason == "KubeletNotReady")
        #expect(ready()?.message == "node is shutting down")
    }
}
