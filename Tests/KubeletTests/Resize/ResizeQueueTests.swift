import Core
import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// The admission of resizes on a node of four CPUs.
struct ResizeQueueTests {
    private static func pod(_ uid: String, cpu: Int64, priority: Int32 = 0, isGuaranteed: Bool = false) -> CoreV1.Pod {
        var pod = makePod("c")
        let amounts = ["cpu": Resource.Quantity(Quantity(cpu)), "memory": Resource.Quantity(Quantity(1))]
        pod.metadata.uid = uid
        pod.spec.priority = priority
        pod.spec.containers[0].resources.requests = amounts
        if isGuaranteed { pod.spec.containers[0].resources.limits = amounts }
        return pod
    }

    private static func decide(_ queue: inout ResizeQueue, among uids: [String]) -> [String] {
        let node = CoreV1.Node { $0.status.allocatable["cpu"] = Resource.Quantity(Quantity(4)) }
        let decisions = queue.decide(among: uids.map { Self.pod($0, cpu: 1) }) { pod, _, others in
            NodeFit(node: node, others: others).answer(toResizeOf: pod)
        }
        return decisions.map { $0.pod.metadata.uid + ($0.admission == .granted ? "+" : "-") }
    }

    @Test func roomGoesByPriorityThenQualityThenAge() {
        var queue = ResizeQueue()
        let all = ["old", "new", "guaranteed", "high"]
        queue.add(Self.pod("old", cpu: 2))
        queue.add(Self.pod("new", cpu: 2))
        queue.add(Self.pod("guaranteed", cpu: 2, isGuaranteed: true))
        queue.add(Self.pod("high", cpu: 2, priority: 1))
        #expect(Self.decide(&queue, among: all) == ["high-", "guaranteed-", "old-", "new-"])
        #expect(Self.decide(&queue, among: all) == [], "an answer is not repeated")
        queue.add(Self.pod("new", cpu: 0))
        #expect(Self.decide(&queue, among: all) == ["new+", "high+"])
        queue.retain { $0 != "high" }
        #expect(Self.decide(&queue, among: ["old", "new", "guaranteed"]) == ["guaranteed+", "old+"])
        #expect(queue.isEmpty)
    }

    @Test func exclusiveCPUsHaveNoQuotaAndCannotBeResized() {
        var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: ["10.0.0.1"], runtimeSocketPath: "")
        let old = Self.pod("p", cpu: 1, isGuaranteed: true)
        let new = Self.pod("p", cpu: 2, isGuaranteed: true)
        #expect(PodAdmission.blocker(ofResizeFrom: old.spec, to: new.spec, configuration)?.label == nil)
        configuration.givesOutCPUs = true
        #expect(PodAdmission.blocker(ofResizeFrom: old.spec, to: new.spec, configuration)?.label != nil)
        #expect(CgroupSettings.pod(old, configuration, pageSizes: []).cpuQuotaMicroseconds == -1)
    }
}
