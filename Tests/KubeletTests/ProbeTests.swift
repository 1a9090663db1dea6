import Core
import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

struct ProbeTests {
    private static func probe(period: Int32 = 10, failures: Int32 = 3, delay: Int32 = 0) -> CoreV1.Probe {
        CoreV1.Probe {
            $0.periodSeconds = period
            $0.failureThreshold = failures
            $0.initialDelaySeconds = delay
        }
    }

    @Test func thresholdsCountOutcomesInARow() {
        let start = Instant(nanosecondsSinceEpoch: 0)
        var machine = ProbeMachine(.readiness, Self.probe(failures: 2), startedAt: start)
        #expect(machine.verdict == .unknown)
        var now = start
        for (outcome, verdict) in [
            (ProbeOutcome.failure("x"), ProbeMachine.Verdict.unknown), (.error("y"), .unknown),
            (.failure("x"), .failure),
            (.success, .success), (.failure("x"), .success), (.success, .success), (.failure("x"), .success),
            (.failure("x"), .failure),
        ] {
            let isDue = machine.begin(now: now)
            #expect(isDue)
            let again = machine.begin(now: now)
            #expect(!again)
            machine.finish(outcome, now: now)
            #expect(machine.verdict == verdict)
            #expect(machine.nextRun == now + .seconds(10))
            now = now + .seconds(10)
        }
    }

    @Test(arguments: [50, 250, 299]) func probesThatRanTogetherShareTheirNextWakeUp(milliseconds: Int) {
        let origin = Instant(nanosecondsSinceEpoch: 0)
        let start = origin + .milliseconds(milliseconds)
        var machine = ProbeMachine(.readiness, Self.probe(), startedAt: start)
        let isDue = machine.begin(now: start)
        #expect(isDue)
        machine.finish(.success, now: start)
        #expect(machine.nextRun == origin + .milliseconds(10_250))
    }

    @Test func initialDelayIsWaitedFor() {
        let start = Instant(nanosecondsSinceEpoch: 0)
        let machine = ProbeMachine(.liveness, Self.probe(delay: 7), startedAt: start)
        #expect(machine.nextRun == start + .seconds(7))
    }

    @Test func readinessDecidesTheCondition() {
        var desired = makePod("a")
        desired.spec.containers[0].readinessProbe = Self.probe(period: 5, failures: 1)
        var pod = SimulatedPod.held(desired) { $0.probeOutcomes["a/Readiness"] = .failure("statuscode: 500") }
        #expect(pod.container("a")?.ready == false)
        #expect(pod.container("a")?.started == true)
        #expect(pod.condition("Ready")?.message == "containers with unready status: [a]")
        #expect(pod.events.last?.message == "Readiness probe failed: statuscode: 500")
        pod.probeOutcomes = [:]
        pod.advance(by: .seconds(5))
        #expect(pod.condition("Ready")?.status == "True")
    }

    @Test func livenessRestarts() {
        var desired = makePod("a")
        desired.spec.containers[0].livenessProbe = Self.probe(period: 1, failures: 3)
        var pod = SimulatedPod.held(desired) { $0.probeOutcomes["a/Liveness"] = .failure("dead") }
        pod.advance(by: .seconds(3))
        #expect(pod.container("a")?.restartCount == 1)
        #expect(pod.events.contains { $0.message == "Container a failed liveness probe, will be restarted" })
        #expect(pod.events.contains { $0.reason == "Unhealthy" && $0.message == "Liveness probe failed: dead" })
    }

    @Test func othersWaitForTheStartupProbe() {
        var desired = makePod("a")
        desired.spec.containers[0].startupProbe = Self.probe(period: 1, failures: 30)
        desired.spec.containers[0].livenessProbe = Self.probe(period: 1, failures: 1)
        var pod = SimulatedPod.held(desired) {
            $0.probeOutcomes["a/Startup"] = .failure("not yet")
            $0.probeOutcomes["a/Liveness"] = .failure("dead")
        }
        pod.advance(by: .seconds(5))
        #expect(pod.container("a")?.restartCount == 0)
        #expect(pod.container("a")?.started == false)
        #expect(pod.container("a")?.ready == false)
        pod.probeOutcomes["a/Startup"] = .success
        pod.advance(by: .seconds(3))
        // The back-off begins with the second kill.
        #expect(pod.container("a")?.restartCount == 2)
    }

    @Test func onlyAFewLateTimeoutsAreExcused() {
        var now = Instant(nanosecondsSinceEpoch: 0)
        var machine = ProbeMachine(.liveness, Self.probe(), startedAt: now)
        let excused = ProbeOutcome.error("the kubelet itself was stalled: x")
        let runs: [(outcome: ProbeOutcome, milliseconds: Int, counted: ProbeOutcome)] = [
            (.failure("x"), 9000, .failure("x")), (.timeout("x"), 1040, .timeout("x")),
            (.timeout("x"), 9000, excused), (.timeout("x"), 9000, excused), (.timeout("x"), 9000, .timeout("x")),
            (.success, 9000, .success), (.timeout("x"), 9000, excused),
        ]
        for (outcome, milliseconds, expected) in runs {
            _ = machine.begin(now: now)
            let counted = machine.finish(outcome, now: now + .milliseconds(milliseconds))
            #expect(counted == expected)
            now = now + .seconds(10)
        }
    }

    @Test func aWarningIsASuccessWithAnEvent() {
        var desired = makePod("a")
        desired.spec.containers[0].readinessProbe = Self.probe()
        let pod = SimulatedPod.held(desired) { $0.probeOutcomes["a/Readiness"] = .warning("moved") }
        #expect(pod.container("a")?.ready == true)
        #expect(pod.log.last == "event ProbeWarning Readiness probe warning: moved")
    }

    @Test func commandsGetTheLiteralVariables() throws {
        let container = CoreV1.Container {
            $0.env = [
                CoreV1.EnvVar {
                    $0.name = "A"
                    $0.value = "1"
                },
                CoreV1.EnvVar {
                    $0.name = "B"
                    $0.value = "$(A)"
                },
                CoreV1.EnvVar {
                    $0.name = "C"
                    $0.valueFrom = CoreV1.EnvVarSource()
                },
            ]
        }
        let action = CoreV1.ExecAction { $0.command = ["$(A)", "$(B)", "$(C)", "$(D)", "$$(A)"] }
        let command = try ProbeTarget(container: container, podIPs: []).command(action)
        #expect(command == ["1", "$(A)", "", "$(D)", "$(A)"])
    }
}
