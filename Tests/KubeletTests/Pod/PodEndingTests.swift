import Core
import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// How pods come to their end, and what is said of them meanwhile.
struct PodEndingTests {
    private static let eviction = PodEnd(reason: "Evicted", message: "low. ", grace: .seconds(5), isDisruption: true)

    @Test func aPodIsOverWhenItsLastContainerIs() {
        var pod = SimulatedPod(makePod("a"))
        pod.stubborn = ["a"]
        pod.feed(.ended(Self.eviction))
        #expect(pod.status.phase == "Running")
        #expect(pod.status.reason.isEmpty && pod.status.message.isEmpty)
        #expect(pod.condition("DisruptionTarget") == nil)
        pod.exit("a", code: 143)
        #expect(pod.status.phase == "Failed")
        #expect(pod.status.reason == "Evicted" && pod.status.message == "low. ")
        #expect(pod.condition("DisruptionTarget")?.reason == "TerminationByKubelet")
        #expect(pod.statuses.allSatisfy { $0.phase != "Failed" || $0.containerStatuses[0].state.running == nil })
    }

    /// Kubernetes 1.34.3 gave these answers.
    @Test func aPodThatIsDeletedWhilePendingKeepsTheReasonsOfItsConditions() {
        var desired = makePod("a", initial: ["first", "second"], image: "absent")
        desired.spec.initContainers[0].imagePullPolicy = .never
        var pod = SimulatedPod(desired)
        desired.metadata.deletionTimestamp = MetaV1.Time(pod.wall)
        pod.feed(.desired(desired))
        #expect(pod.status.phase == "Failed")
        #expect(pod.condition("Ready")?.reason == "ContainersNotReady")
        #expect(pod.container("first")?.state.terminated?.reason == "ContainerStatusUnknown")
        #expect(pod.container("second")?.state.waiting?.reason == "PodInitializing")
    }

    /// Its containers wait for nothing, so kubectl shows the reason.
    @Test func aPodThatIsNotLetInSaysOnlyWhy() {
        let now = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
        var machine = PodMachine(pod: makePod("a"), node: SimulatedPod.node, now: now)
        let facts: [PodInput] = [.ended(.rejection("OutOfpods", "full")), .observed(.success(PodObservation()))]
        let actions = facts.flatMap { machine.handle($0, now: now, wall: now) }
        #expect(actions.compactMap { if case .event(let event) = $0 { event.message } else { nil } } == ["full"])
        let expected = CoreV1.PodStatus {
            $0.phase = "Failed"
            $0.reason = "OutOfpods"
            $0.message = "Pod was rejected: full"
            $0.startTime = MetaV1.Time(now)
            $0.qosClass = "BestEffort"
        }
        #expect(machine.status == expected)
    }

    @Test func aDeadlineEndsThePodOnlyWithItsContainers() {
        var desired = makePod("a")
        desired.spec.activeDeadlineSeconds = 60
        var pod = SimulatedPod(desired)
        pod.stubborn = ["a"]
        pod.advance(by: .seconds(61))
        #expect(pod.steps.last == "stop a 30s")
        #expect(pod.status.phase == "Running")
        pod.exit("a", code: 137)
        #expect(pod.status.phase == "Failed")
        #expect(pod.status.reason == "DeadlineExceeded")
    }

    @Test func aPodWaitsForItsSidecars() {
        var desired = makePod("app", initial: ["proxy"], restartPolicy: "Never")
        desired.spec.initContainers[0].restartPolicy = "Always"
        var pod = SimulatedPod(desired)
        pod.stubborn = ["proxy"]
        pod.exit("app", code: 0)
        #expect(pod.steps.last == "stop proxy 30s")
        #expect(pod.status.phase == "Running")
        pod.exit("proxy", code: 143)
        #expect(pod.status.phase == "Succeeded")
    }

    private static func withSidecars() -> CoreV1.Pod {
        var desired = makePod("app", initial: ["first", "second"])
        desired.spec.initContainers[0].restartPolicy = "Always"
        desired.spec.initContainers[1].restartPolicy = "Always"
        return desired
    }

    @Test func sidecarsEndInReverseOrderWithinOneGrace() {
        let desired = Self.withSidecars()
        var pod = SimulatedPod(desired)
        pod.stubborn = ["app", "first", "second"]
        pod.feed(.desired(desired.deleted(grace: 20)))
        #expect(pod.steps.filter { $0.hasPrefix("stop ") } == ["stop app 20s"])
        pod.advance(by: .seconds(4))
        pod.exit("app", code: 0)
        #expect(pod.steps.last == "stop second 16s")
        pod.advance(by: .seconds(6))
        pod.exit("second", code: 0)
        #expect(pod.steps.last == "stop first 10s")
        pod.exit("first", code: 0)
        #expect(pod.status.phase == "Succeeded")
    }

    @Test func nobodyOutlastsTheGrace() {
        let desired = Self.withSidecars()
        var pod = SimulatedPod(desired)
        pod.stubborn = ["app", "first", "second"]
        pod.feed(.desired(desired.deleted(grace: 20)))
        pod.advance(by: .seconds(21))
        let stops = pod.steps.filter { $0.hasPrefix("stop ") }
        #expect(stops.first == "stop app 20s")
        #expect(stops.dropFirst().sorted() == ["stop first 2s", "stop second 2s"])
    }

    @Test func hooksOfAllRunAtOnceAndTheirTimeCounts() {
        var desired = Self.withSidecars()
        let hook = CoreV1.Lifecycle { $0.preStop = CoreV1.LifecycleHandler { $0.exec = CoreV1.ExecAction() } }
        desired.spec.containers[0].lifecycle = hook
        desired.spec.initContainers[0].lifecycle = hook
        var pod = SimulatedPod(desired)
        pod.slowHooks = true
        pod.log = []
        pod.feed(.desired(desired.deleted(grace: 20)))
        #expect(pod.steps == ["hook first", "hook app"])
        #expect(pod.events.suffix(3).map(\.reason) == ["Killing", "Killing", "Killing"])
        pod.advance(by: .seconds(5))
        for id in pod.machine.stops.ids.sorted() { pod.feed(.preStopRan(id: id)) }
        #expect(pod.steps.dropFirst(2).prefix(3) == ["stop app 15s", "stop second 15s", "stop first 15s"])
        #expect(pod.machine.isFinished)
    }

    @Test func aHookThatTakesTooLongIsNotWaitedFor() {
        var desired = makePod("a")
        desired.spec.containers[0].lifecycle = CoreV1.Lifecycle {
            $0.preStop = CoreV1.LifecycleHandler { $0.exec = CoreV1.ExecAction() }
        }
        var pod = SimulatedPod(desired)
        pod.slowHooks = true
        pod.feed(.desired(desired.deleted(grace: 20)))
        #expect(pod.steps.last == "hook a")
        pod.advance(by: .seconds(20))
        #expect(pod.steps.contains("stop a 2s"))
        #expect(pod.machine.isFinished)
    }

    @Test func aSidecarThatEndsBeforeItsTurnHoldsNobodyUp() {
        let desired = Self.withSidecars()
        var pod = SimulatedPod(desired)
        pod.stubborn = ["app"]
        pod.feed(.desired(desired.deleted(grace: 20)))
        for name in ["first", "second", "app"] { pod.exit(name, code: 0) }
        #expect(pod.steps.filter { $0.hasPrefix("stop ") } == ["stop app 20s"])
    }

    @Test(arguments: [Int64.max, Int64.min, -1]) func anyGraceIsBorne(_ seconds: Int64) {
        var desired = makePod("a")
        desired.spec.terminationGracePeriodSeconds = seconds
        desired.spec.activeDeadlineSeconds = Int64.max
        desired.spec.containers[0].livenessProbe = CoreV1.Probe {
            $0.periodSeconds = .max
            $0.initialDelaySeconds = .max
            $0.terminationGracePeriodSeconds = seconds
        }
        var pod = SimulatedPod(desired)
        #expect(pod.status.phase == "Running")
        pod.feed(.desired(desired.deleted(grace: seconds)))
        #expect(pod.machine.isFinished)
    }

    @Test func anyRestartCountIsBorne() {
        var desired = makePod("a")
        desired.status.containerStatuses = [
            CoreV1.ContainerStatus {
                $0.name = "a"
                $0.containerID = "martlet://gone"
                $0.restartCount = .max
            }
        ]
        let pod = SimulatedPod(desired)
        #expect(pod.container("a")?.restartCount == .max)
    }

    // MARK: The clock is set

    @Test(arguments: [-86_400, 86_400]) func probesAndBackOffsGoOnWhenTheClockIsSet(_ seconds: Int) {
        var desired = makePod("a", "b")
        desired.spec.containers[0].readinessProbe = CoreV1.Probe {
            $0.periodSeconds = 5
            $0.failureThreshold = 1
        }
        var pod = SimulatedPod(desired)
        pod.exit("b", code: 1)
        pod.exit("b", code: 1)
        #expect(pod.container("b")?.state.waiting?.reason == "CrashLoopBackOff")
        pod.wallLead = .seconds(seconds)
        pod.probeOutcomes["a/Readiness"] = .failure("gone")
        pod.advance(by: .seconds(5))
        #expect(pod.container("a")?.ready == false)
        #expect(pod.container("b")?.state.waiting?.reason == "CrashLoopBackOff", "ten seconds are not over")
        pod.advance(by: .seconds(6))
        #expect(pod.container("b")?.state.running != nil)
        // Who ended before the clock was set back did not end in the future.
        pod.exit("b", code: 1)
        pod.wallLead = .zero
        pod.advance(by: .seconds(21))
        #expect(pod.container("b")?.state.running != nil)
        #expect(pod.condition("Ready")?.status == "False")
    }
}
