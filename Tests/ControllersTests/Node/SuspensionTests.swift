import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// A cluster whose machine sleeps in the middle of a rollout, or some of whose processes are stopped for a while.
struct SuspensionTests {
    /// What users see of a cluster.
    private struct Outcome: Equatable {
        var images: [String]
        var ready: Int
        var served: Int
        var deployment: [Int32]
        var conditions: [String]
        var taints: [String]
        /// Pods that the rollout made, those that are gone included.
        var made: Int

        init(_ nodes: SimulatedNodes) {
            let world = nodes.simulation.world
            let pods = world.list(CoreV1.Pod.self).filter { !$0.metadata.ownerReferences.isEmpty }
            self.images = pods.map { $0.spec.containers[0].image }
            self.ready = pods.flatMap(\.status.conditions).count { $0.type == "Ready" && $0.status == "True" }
            let endpoints = world.list(DiscoveryV1.EndpointSlice.self).flatMap(\.endpoints)
            self.served = endpoints.count { $0.conditions.ready == true }
            let status = world.get(AppsV1.Deployment.self, SuspensionTests.key)?.status ?? AppsV1.DeploymentStatus()
            self.deployment = [status.replicas, status.updatedReplicas, status.availableReplicas]
            self.conditions = status.conditions.map { "\($0.type)=\($0.status) \($0.reason)" }.sorted()
            self.taints = world.list(CoreV1.Node.self).flatMap { nodes.taints($0.metadata.name) }
            self.made = nodes.simulation.events.count { $0.hasPrefix("SuccessfulCreate:") }
        }
    }

    private static let key = ObjectKey(namespace: "default", name: "web")
    /// The rollout takes ten, so that in the last all is done.
    private static let stages = 12

    /// A deployment of two pods that is about to be given another image.
    private static func cluster() -> SimulatedNodes {
        let controllers: [any Controller] = [
            DeploymentController(), ReplicaSetController(), EndpointSliceController(), GarbageCollector(),
        ]
        var nodes = SimulatedNodes(["a", "b"], others: controllers)
        nodes.simulation.create(
            CoreV1.Service {
                $0.metadata.namespace = Self.key.namespace
                $0.metadata.name = Self.key.name
                $0.spec.clusterIP = "10.96.0.5"
                $0.spec.selector = ["app": "web"]
                $0.spec.ports = [CoreV1.ServicePort { $0.port = 80 }]
            }
        )
        nodes.simulation.create(
            AppsV1.Deployment {
                $0.metadata.namespace = Self.key.namespace
                $0.metadata.name = Self.key.name
                $0.spec.replicas = 2
                $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "web"] }
                $0.spec.template.metadata.labels = ["app": "web"]
                // Stands for the kubelet, without which a pod does not go.
                $0.spec.template.metadata.finalizers = ["example.com/kubelet"]
                $0.spec.template.spec.containers = [CoreV1.Container { $0.image = "nginx:1" }]
                $0.spec.template.spec.tolerations = [SimulatedNodes.toleration(seconds: 300)]
                $0.spec.strategy.type = "RollingUpdate"
                $0.spec.strategy.rollingUpdate = AppsV1.RollingUpdateDeployment {
                    $0.maxSurge = IntStr.IntOrString("25%")
                    $0.maxUnavailable = IntStr.IntOrString("25%")
                }
                $0.spec.revisionHistoryLimit = 10
                $0.spec.progressDeadlineSeconds = 600
            }
        )
        nodes.pass(seconds: 30)
        return nodes
    }

    /// The outcome of a rollout, before each stage of which something happens.
    private static func rollOut(_ nodes: inout SimulatedNodes, _ disturb: (inout SimulatedNodes) -> Void) -> Outcome {
        nodes.simulation.change(AppsV1.Deployment.self, Self.key) {
            $0.spec.template.spec.containers[0].image = "nginx:2"
        }
        for _ in 0..<Self.stages {
            disturb(&nodes)
            nodes.pass(seconds: 5)
        }
        nodes.pass(seconds: 60)
        return Outcome(nodes)
    }

    private static let undisturbed: Outcome = {
        var nodes = Self.cluster()
        return Self.rollOut(&nodes) { _ in }
    }()

    @Test(arguments: SimulatedNodes.Part.allCases, [2, 20, 100, 400])
    func aRolloutEndsAsIfNothingHadHappened(_ part: SimulatedNodes.Part, seconds: Int) {
        let wanted = Self.undisturbed
        #expect(wanted.images == ["nginx:2", "nginx:2"] && wanted.served == 2 && wanted.made == 4, "\(wanted)")
        var nodes = Self.cluster()
        let outcome = Self.rollOut(&nodes) { $0.stop(part, seconds: seconds) }
        #expect(outcome == wanted)
        // Who was stopped itself may not call a node silent.
        let verdicts = nodes.simulation.events.filter { $0.hasPrefix("NodeNotReady") }
        #expect(verdicts.isEmpty == (part != .kubelets || seconds < 50), "\(verdicts)")
    }
}
