import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

/// Clusters whose clock is set while they run: by a day, or from a year ahead to what is right.
struct ClockTests {
    private static let year = Duration.seconds(365 * 86_400)
    private static let key = ObjectKey(namespace: "default", name: "x")

    private static func metadata(_ metadata: inout MetaV1.ObjectMeta) {
        metadata.namespace = Self.key.namespace
        metadata.name = Self.key.name
    }

    @Test(arguments: [0, 30] as [Int32]) func readyPodsCountAsAvailable(minReadySeconds: Int32) {
        var simulation = Simulation([ReplicaSetController()])
        simulation.create(
            AppsV1.ReplicaSet {
                Self.metadata(&$0.metadata)
                $0.spec.replicas = 2
                $0.spec.minReadySeconds = minReadySeconds
                $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "x"] }
                $0.spec.template.metadata.labels = ["app": "x"]
            }
        )
        simulation.run()
        simulation.advance(by: .zero - Self.year)
        // Any change makes the controller count anew.
        simulation.change(AppsV1.ReplicaSet.self, Self.key) { $0.metadata.labels["changed"] = "true" }
        simulation.settle()
        #expect(simulation.world.get(AppsV1.ReplicaSet.self, Self.key)?.status.availableReplicas == 2)
    }

    @Test func cronJobsRunOn() throws {
        var simulation = Simulation([CronJobController()])
        simulation.create(
            BatchV1.CronJob {
                Self.metadata(&$0.metadata)
                $0.spec.schedule = "* * * * *"
                $0.spec.jobTemplate.spec.template.spec.restartPolicy = "Never"
            }
        )
        simulation.settle()
        for _ in 0..<2 {
            simulation.advance(by: .seconds(60))
            simulation.settle()
        }
        #expect(simulation.world.list(BatchV1.Job.self).count == 2)
        simulation.advance(by: .zero - Self.year)
        simulation.settle()
        for _ in 0..<3 {
            simulation.advance(by: .seconds(60))
            simulation.settle()
        }
        let minute = simulation.now.secondsSinceEpoch / 60
        let names = simulation.world.list(BatchV1.Job.self).map(\.metadata.name)
        for due in minute - 2...minute { #expect(names.contains("x-\(due)")) }
    }

    /// One node has fallen silent before the clock is set by a day, another does as it is.
    @Test(arguments: [-86_400, 86_400]) func silentNodesLoseTheirPods(seconds: Int) {
        var nodes = SimulatedNodes(["a", "b", "c"])
        nodes.speaking = ["b", "c"]
        nodes.pass(seconds: 60)
        nodes.speaking = ["b"]
        nodes.simulation.advance(by: .seconds(seconds))
        nodes.pass(seconds: 45)
        #expect(nodes.evicting == ["a"])
        nodes.pass(seconds: 15)
        #expect(nodes.evicting == ["a", "c"])
        nodes.pass(seconds: 310)
        #expect(nodes.pods == ["pod-of-b"])
    }

    @Test func podsOfANodeThatIsGoneAreRemoved() {
        var nodes = SimulatedNodes(["a", "b"])
        nodes.simulation.delete(CoreV1.Node.resource, ObjectKey(name: "a"))
        nodes.pass(seconds: 5)
        nodes.simulation.advance(by: .seconds(-86_400))
        nodes.pass(seconds: 50)
        #expect(nodes.pods == ["pod-of-b"])
    }

    /// All of a control plane at work, and a pod that waits for a node.
    @Test(.timeLimit(.minutes(2)), arguments: [-86_400, 86_400])
    func aControlPlaneGoesOn(seconds: Int) async throws {
        let clock = SettableClock()
        try await ControlPlane.run(clock: clock) { plane in
            func status() async -> CoreV1.PodStatus? {
                try? await plane.client.get(CoreV1.Pod.self, namespace: "default", name: "x").status
            }
            var template = CoreV1.PodTemplateSpec {
                $0.metadata.labels = ["app": "x"]
                $0.spec.containers = [
                    CoreV1.Container {
                        $0.name = "c"
                        $0.image = "nginx"
                    }
                ]
            }
            let deployment = AppsV1.Deployment {
                Self.metadata(&$0.metadata)
                $0.spec.replicas = 2
                $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "x"] }
                $0.spec.template = template
            }
            template.spec.nodeSelector = ["disk": "new"]
            let pod = CoreV1.Pod {
                Self.metadata(&$0.metadata)
                $0.spec = template.spec
            }
            try await eventually("the pod must wait") {
                _ = try? await plane.client.create(pod)
                return await status()?.conditions.contains { $0.reason == "Unschedulable" } ?? false
            }
            clock.set(forward: .seconds(seconds))
            let label = Array(#"{"metadata":{"labels":{"disk":"new"}}}"#.utf8)
            try await plane.client.patch(CoreV1.Node.self, name: "n0", patchType: .strategicMerge, bytes: label)
            try await eventually("the pod must run") { await status()?.phase == "Running" }
            try await plane.client.create(deployment)
            try await eventually("the deployment must become available") {
                let found = try await plane.client.get(AppsV1.Deployment.self, namespace: "default", name: "x")
                return found.status.availableReplicas == 2
            }
        }
    }
}
