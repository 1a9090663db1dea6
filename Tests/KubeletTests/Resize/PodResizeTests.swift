import Core
import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// Running containers get other resources.
struct PodResizeTests {
    private static let features = FeatureGates([.inPlacePodVerticalScaling, .inPlacePodVerticalScalingAllocatedStatus])

    private static func pod(cpu: Int64, memory: Int64 = 1, restartsFor resource: String? = nil) -> CoreV1.Pod {
        var pod = makePod("a", "b")
        pod.spec.containers[0].resources.requests = [
            "cpu": Resource.Quantity(Quantity(cpu)), "memory": Resource.Quantity(Quantity(memory)),
        ]
        if let resource {
            pod.spec.containers[0].resizePolicy = [
                CoreV1.ContainerResizePolicy {
                    $0.resourceName = .init(rawValue: resource)
                    $0.restartPolicy = "RestartContainer"
                }
            ]
        }
        return pod
    }

    private static func cpu(_ pod: SimulatedPod) -> [Int64?] {
        let status = pod.container("a")
        return [status?.resources?.requests["cpu"]?.amount.value, status?.allocatedResources["cpu"]?.amount.value]
    }

    @Test func whatIsGrantedIsGivenWithoutARestart() {
        var pod = SimulatedPod(Self.pod(cpu: 1), features: Self.features)
        #expect(Self.cpu(pod) == [1, 1])
        pod.answers = [.granted]
        pod.feed(.desired(Self.pod(cpu: 2)))
        #expect(pod.steps.suffix(2) == ["ask", "resize a"])
        #expect(Self.cpu(pod) == [2, 2])
        #expect(pod.statuses.map(\.resize).contains("InProgress"))
        #expect(pod.status.resize.isEmpty)
        #expect(pod.container("a")?.restartCount == 0)
    }

    @Test func aContainerThatWantsItIsRestarted() {
        var pod = SimulatedPod(Self.pod(cpu: 1, restartsFor: "cpu"), features: Self.features)
        pod.answers = [.granted, .granted]
        pod.feed(.desired(Self.pod(cpu: 1, memory: 2, restartsFor: "cpu")))
        #expect(pod.steps.last == "resize a", "memory alone needs none")
        pod.feed(.desired(Self.pod(cpu: 2, memory: 2, restartsFor: "cpu")))
        #expect(pod.steps.suffix(4) == ["ask", "resize ", "stop a 30s", "start a#1"])
        #expect(pod.events.contains { $0.message == "Container a resize requires restart" })
        #expect(Self.cpu(pod) == [2, 2])
        #expect(pod.status.resize.isEmpty)
    }

    @Test func whatOthersHaveIsAskedForAgain() {
        var pod = SimulatedPod(Self.pod(cpu: 1), features: Self.features)
        pod.answers = [.deferred, .granted]
        pod.feed(.desired(Self.pod(cpu: 2)))
        #expect(pod.status.resize == "Deferred")
        #expect(Self.cpu(pod) == [1, 1])
        pod.advance(by: .seconds(11))
        #expect(pod.steps.suffix(3) == ["ask", "ask", "resize a"])
        #expect(Self.cpu(pod) == [2, 2])
    }

    @Test func whatTheNodeHasNotStaysAWish() {
        var pod = SimulatedPod(Self.pod(cpu: 1), features: Self.features)
        pod.answers = [.infeasible]
        pod.feed(.desired(Self.pod(cpu: 200)))
        pod.advance(by: .seconds(600))
        #expect(pod.steps.filter { $0 == "ask" }.count == 1)
        #expect(pod.status.resize == "Infeasible")
        // The wish is taken back: the server calls that a proposal, too.
        var back = Self.pod(cpu: 1)
        back.status.resize = "Proposed"
        pod.feed(.desired(back))
        #expect(pod.status.resize.isEmpty)
        #expect(pod.statuses.last?.resize.isEmpty == true)
    }

    @Test func anAnswerToAnOlderWishIsNotTakenForTheNewer() {
        var pod = SimulatedPod(Self.pod(cpu: 1), features: Self.features)
        pod.feed(.desired(Self.pod(cpu: 2)))
        pod.feed(.desired(Self.pod(cpu: 3)))
        #expect(pod.steps.filter { $0 == "ask" }.count == 1)
        pod.answers = [.infeasible]
        pod.feed(.resizeAdmission(Self.pod(cpu: 2), .granted))
        #expect(pod.steps.last == "ask")
        #expect(Self.cpu(pod) == [1, 1])
        #expect(pod.status.resize == "Infeasible")
    }

    /// Another kubelet began what this one finds: the status tells what containers have.
    @Test func aNewKubeletGoesOn() {
        let first = SimulatedPod(Self.pod(cpu: 1), features: Self.features)
        var wanted = Self.pod(cpu: 2)
        wanted.status = first.status
        wanted.status.resize = "Proposed"
        var pod = SimulatedPod(wanted, runtime: first.runtime, features: Self.features)
        #expect(pod.steps == ["mount", "ask"])
        #expect(Self.cpu(pod) == [1, 1])
        pod.feed(.resizeAdmission(wanted, .granted))
        #expect(pod.steps.last == "resize a")
        #expect(Self.cpu(pod) == [2, 2])
    }

    @Test func nothingIsAskedWhereTheFeatureIsOff() {
        var pod = SimulatedPod(Self.pod(cpu: 1))
        pod.feed(.desired(Self.pod(cpu: 2)))
        #expect(!pod.steps.contains("ask"))
        #expect(pod.container("a")?.resources == nil)
    }
}
