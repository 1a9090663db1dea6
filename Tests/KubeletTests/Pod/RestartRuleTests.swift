import Core
import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// Containers' own restart policies and rules.
struct RestartRuleTests {
    /// A pod that restarts nothing, but for the exits of `a` with another code than 0 and 1.
    private static func pod(restartsAll: Bool, initial: [String] = []) -> CoreV1.Pod {
        var pod = makePod("a", "b", initial: initial, restartPolicy: "Never")
        pod.spec.containers[0].restartPolicy = .never
        pod.spec.containers[0].restartPolicyRules = [
            CoreV1.ContainerRestartRule {
                $0.action = restartsAll ? .restartAllContainers : .restart
                $0.exitCodes = CoreV1.ContainerRestartRuleOnExitCodes {
                    $0.operator = .notIn
                    $0.values = [0, 1]
                }
            }
        ]
        return pod
    }

    @Test func aRuleComesBeforeThePolicy() {
        var pod = SimulatedPod(Self.pod(restartsAll: false))
        pod.exit("b", code: 42)
        pod.exit("a", code: 42)
        #expect(pod.steps.suffix(2) == ["start b#0", "start a#1"])
        pod.exit("a", code: 1)
        #expect(pod.status.phase == .failed)
        #expect(pod.condition(.allContainersRestarting) == nil)
    }

    @Test(arguments: [Int32(0), 1]) func aContainersPolicyComesBeforeThePods(initCode: Int32) {
        var manifest = makePod("a", initial: ["i"])
        manifest.spec.initContainers[0].restartPolicy = .never
        manifest.spec.containers[0].restartPolicy = .onFailure
        var pod = SimulatedPod(manifest)
        pod.exit("i", code: initCode)
        pod.exit("a", code: 0)
        #expect(pod.status.phase == (initCode == 0 ? .succeeded : .failed))
    }

    @Test func allContainersStartOverInTheSameSandbox() {
        var pod = SimulatedPod(Self.pod(restartsAll: true, initial: ["i"]))
        pod.exit("i", code: 0)
        pod.log = []
        pod.exit("a", code: 42)
        #expect(pod.container("b")?.state.waiting?.reason == "RestartingAllContainers")
        #expect(pod.condition(.initialized)?.status == .true)
        pod.exit("i", code: 0)
        #expect(pod.steps == ["stop b 2s", "remove c3,c1,c2", "start i#1", "start a#1", "start b#1"])
        #expect(pod.container("a")?.lastState.terminated?.reason == "RestartingAllContainers")
        #expect(pod.condition(.allContainersRestarting)?.status == .false)
        pod.exit("a", code: 42)
        #expect(pod.condition(.allContainersRestarting)?.status == .true, "the second restart waits")
        pod.advance(by: .seconds(1))
        #expect(pod.steps.last == "start i#2")
    }

    @Test func theRestartWaitsUntilAllContainersHaveHadTheirTurn() {
        var manifest = Self.pod(restartsAll: true)
        manifest.spec.containers[1].image = "slow"
        var pod = SimulatedPod.held(manifest) { $0.heldPulls = [] }
        pod.exit("a", code: 42)
        #expect(pod.steps.last == "pull slow")
        pod.endPulls()
        #expect(pod.status.containerStatuses.map(\.restartCount) == [1, 1])
    }

    @Test func aContainerThatCannotStartDoesNotHoldUpTheRestart() {
        var pod = SimulatedPod.held(Self.pod(restartsAll: true)) { $0.startFailures["b"] = StartFailure(.config, "no") }
        pod.exit("a", code: 42)
        #expect(pod.container("a")?.restartCount == 1)
    }

    @Test(arguments: [true, false]) func aNewKubeletCompletesTheRestart(areRemoved: Bool) {
        var stored = Self.pod(restartsAll: true)
        var first = SimulatedPod(stored)
        first.stubborn = ["b"]
        first.exit("a", code: 42)
        stored.status = first.status
        if areRemoved { first.runtime.remove(containers: ["c1", "c2"]) }
        #expect(SimulatedPod(stored, runtime: first.runtime).steps.suffix(2) == ["start a#1", "start b#1"])
    }

    @Test func aNodeWithoutTheFeatureRejectsThePod() {
        let gates = FeatureGates(without: [.restartAllContainersOnContainerExits])
        #expect(PodAdmission.rejection(of: Self.pod(restartsAll: true), by: gates)?.reason == "PodFeatureUnsupported")
        #expect(PodAdmission.rejection(of: Self.pod(restartsAll: false), by: gates) == nil)
    }

    @Test func aLostInitContainerStaysCompleted() {
        var pod = SimulatedPod(makePod("a", initial: ["i"]))
        pod.exit("i", code: 0)
        pod.runtime.remove(containers: ["c1"])
        pod.feed(.runtimeChanged(nil))
        #expect(pod.container("i")?.state.terminated?.reason == "Completed")
        #expect(pod.container("i")?.restartCount == 0)
    }

    @Test func theBackOffEndsAtTheNodesMaximum() {
        var node = SimulatedPod.node
        node.crashBackOffMax = .seconds(3)
        var pod = SimulatedPod(unseen: makePod("a"))
        pod.machine = PodMachine(pod: makePod("a"), node: node, now: pod.now)
        pod.feed(.desired(makePod("a")))
        pod.exit("a", code: 1)
        for _ in 0..<3 {
            pod.exit("a", code: 1)
            #expect(pod.container("a")?.state.waiting?.message.hasPrefix("back-off 3s ") == true)
            pod.advance(by: .seconds(60))
        }
        #expect(pod.container("a")?.restartCount == 4)
    }
}
