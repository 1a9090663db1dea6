import Core
import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// The resources that a pod's containers share.
struct PodLevelResourcesTests {
    private static func pod(gibibytes: Int64) -> CoreV1.Pod {
        var pod = makePod("a", "b")
        func memory(_ count: Int64) -> CoreV1.ResourceRequirements {
            let amounts = ["memory": Resource.Quantity(Quantity(count << 30))]
            return CoreV1.ResourceRequirements {
                $0.requests = amounts
                $0.limits = amounts
            }
        }
        pod.spec.resources = memory(gibibytes)
        pod.spec.containers[1].resources = memory(1)
        pod.spec.overhead = memory(1).requests
        return pod
    }

    @Test func aContainerWithoutALimitHasThatOfThePod() {
        let pod = Self.pod(gibibytes: 3)
        let resources = pod.spec.containers.map { ContainerResources.make($0, in: pod, node: SimulatedPod.node) }
        #expect(resources.map { $0.memoryLimitInBytes >> 30 } == [3, 1])
        #expect(resources.map(\.oomScoreAdj) == [875, 750])
        let configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: ["10.0.0.1"], runtimeSocketPath: "")
        #expect(CgroupSettings.pod(pod, configuration, pageSizes: []).memoryBytes == Int64(4) << 30)
        let selector = CoreV1.ResourceFieldSelector { $0.resource = "limits.memory" }
        let fields = PodFields(pod: pod, node: SimulatedPod.node, podIPs: [])
        #expect(fields.resource(selector, in: pod.spec.containers[0]) == "\(3 << 30)")
    }

    @Test func theyAreResizedEvenIfNoKubeletSawTheChange() {
        let first = SimulatedPod(Self.pod(gibibytes: 3))
        var wanted = Self.pod(gibibytes: 4)
        wanted.status = first.status
        var pod = SimulatedPod(wanted, runtime: first.runtime)
        #expect(pod.machine.pod.spec.hasSize(of: first.machine.pod.spec))
        pod.feed(.resizeAdmission(wanted, .granted))
        #expect(pod.steps == ["mount", "ask", "resize a"])
        let totals = [pod.status.allocatedResources["memory"], pod.status.resources?.limits["memory"]]
        #expect(totals.map { ($0?.amount.value ?? 0) >> 30 } == [5, 5])
    }
}
