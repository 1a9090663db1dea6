import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// What the kubelet holds against pods that nobody has scheduled well.
struct NodeFitTests {
    private static let node = CoreV1.Node {
        $0.metadata.name = "n"
        $0.metadata.labels = ["disk": "fast"]
        $0.status.allocatable = [
            "cpu": Resource.Quantity(Quantity(2)), "memory": Resource.Quantity(Quantity(1 << 30)),
            "pods": Resource.Quantity(Quantity(3)),
        ]
    }

    private static func pod(_ requests: [String: Quantity] = [:], port: Int32 = 0) -> CoreV1.Pod {
        var pod = makePod("c")
        pod.spec.containers[0].resources.requests = requests.mapValues { Resource.Quantity($0) }
        if port > 0 { pod.spec.containers[0].ports = [CoreV1.ContainerPort { $0.hostPort = port }] }
        return pod
    }

    private static func rejection(
        of pod: CoreV1.Pod,
        beside others: [CoreV1.Pod] = [],
        on node: CoreV1.Node = Self.node
    ) -> [String]? {
        NodeFit(node: node, others: others).rejection(of: pod).map { [$0.reason, $0.message] }
    }

    @Test func resourcesRunOut() {
        let half = Self.pod(["cpu": Quantity(milli: 1500)])
        #expect(Self.rejection(of: half) == nil)
        let cpu = "Node didn't have enough resource: cpu, requested: 1500, used: 1500, capacity: 2000"
        #expect(Self.rejection(of: half, beside: [half]) == ["OutOfcpu", "Pod was rejected: " + cpu])
        let large = Self.rejection(of: Self.pod(["memory": Quantity(2 << 30)]))
        #expect(large?.first == "OutOfmemory")
        let pods = "Node didn't have enough resource: pods, requested: 1, used: 3, capacity: 3"
        let many = [Self.pod(), Self.pod(), Self.pod()]
        #expect(Self.rejection(of: Self.pod(), beside: many) == ["OutOfpods", "Pod was rejected: " + pods])
        #expect(Self.rejection(of: Self.pod(["example.com/gpu": Quantity(1)])) == nil, "the node does not know of it")
        var critical = half
        critical.spec.priority = 2_000_001_000
        #expect(Self.rejection(of: critical, beside: [half]) == nil)
    }

    @Test func aPortIsHadOnce() {
        let text = "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports"
        let web = Self.pod(port: 80)
        #expect(Self.rejection(of: web, beside: [web]) == ["NodePorts", "Pod was rejected: " + text])
        #expect(Self.rejection(of: web, beside: [Self.pod(port: 81)]) == nil)
        var elsewhere = web
        elsewhere.spec.containers[0].ports[0].protocol = "UDP"
        #expect(Self.rejection(of: web, beside: [elsewhere]) == nil)
        var other = Self.pod()
        other.spec.initContainers = web.spec.containers
        #expect(Self.rejection(of: web, beside: [other]) == nil)
        other.spec.initContainers[0].restartPolicy = .always
        #expect(Self.rejection(of: web, beside: [other])?.first == "NodePorts")
    }

    @Test func theNodeMustBeTheRightOne() {
        var picky = Self.pod()
        picky.spec.nodeSelector = ["disk": "fast"]
        #expect(Self.rejection(of: picky) == nil)
        picky.spec.nodeSelector = ["disk": "slow"]
        let text = "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector"
        #expect(Self.rejection(of: picky) == ["NodeAffinity", "Pod was rejected: " + text])
        var tainted = Self.node
        tainted.spec.taints = [
            CoreV1.Taint {
                $0.key = "gone"
                $0.effect = "NoExecute"
            }
        ]
        let taint = "Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate"
        #expect(Self.rejection(of: Self.pod(), on: tainted) == ["TaintToleration", "Pod was rejected: " + taint])
        tainted.spec.taints[0].effect = "NoSchedule"
        #expect(Self.rejection(of: Self.pod(), on: tainted) == nil)
        var foreign = Self.pod()
        foreign.spec.os = CoreV1.PodOS { $0.name = "windows" }
        #expect(Self.rejection(of: foreign)?.first == "PodOSNotSupported")
    }
}
