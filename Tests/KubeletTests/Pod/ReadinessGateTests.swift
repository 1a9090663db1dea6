import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// Pods that somebody else has a say in.
struct ReadinessGateTests {
    @Test func aPodIsReadyWhenOthersAgree() {
        let gate = "example.com/in-balancer"
        var desired = makePod("a")
        desired.spec.readinessGates = [CoreV1.PodReadinessGate { $0.conditionType = .init(rawValue: gate) }]
        var pod = SimulatedPod(desired)
        #expect(pod.condition("ContainersReady")?.status == "True")
        #expect(pod.condition("Ready")?.reason == "ReadinessGatesNotReady")
        let absent = "corresponding condition of pod readiness gate \"\(gate)\" does not exist."
        #expect(pod.condition("Ready")?.message == absent)
        for (status, isReady) in [("False", "False"), ("True", "True"), ("Unknown", "False")] {
            desired.status.conditions = [
                CoreV1.PodCondition {
                    $0.type = .init(rawValue: gate)
                    $0.status = .init(rawValue: status)
                }
            ]
            pod.feed(.desired(desired))
            #expect(pod.condition("Ready")?.status.rawValue == isReady)
        }
        let refused = "the status of pod readiness gate \"\(gate)\" is not \"True\", but Unknown"
        #expect(pod.condition("Ready")?.message == refused)
    }
}
