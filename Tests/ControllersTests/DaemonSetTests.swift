import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct DaemonSetTests {
    private let key = ObjectKey(namespace: "default", name: "agent")
    private let set = AppsV1.DaemonSet {
        $0.metadata.namespace = "default"
        $0.metadata.name = "agent"
        $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "agent"] }
        $0.spec.template.metadata.labels = ["app": "agent"]
        $0.spec.template.spec.containers = [CoreV1.Container { $0.image = "agent:1" }]
        $0.spec.updateStrategy.type = "RollingUpdate"
    }

    private func node(_ name: String, taint: String? = nil) -> CoreV1.Node {
        CoreV1.Node {
            $0.metadata.name = name
            if let taint {
                $0.spec.taints = [
                    CoreV1.Taint {
                        $0.key = taint
                        $0.effect = "NoSchedule"
                    }
                ]
            }
        }
    }

    private func simulation() -> Simulation {
        var simulation = Simulation([DaemonSetController(), GarbageCollector()])
        simulation.create(self.node("n1"))
        simulation.create(self.node("n2", taint: "node.kubernetes.io/unschedulable"))
        simulation.create(self.node("n3", taint: "dedicated"))
        simulation.create(self.set)
        simulation.run()
        return simulation
    }

    private func target(of pod: CoreV1.Pod) -> String {
        let affinity = pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
        return affinity?.nodeSelectorTerms.first?.matchFields.first?.values.first ?? ""
    }

    private func targets(_ simulation: Simulation) -> [String] {
        simulation.world.list(CoreV1.Pod.self).map(self.target).sorted()
    }

    @Test func everyFittingNodeHasOnePod() throws {
        var simulation = self.simulation()
        #expect(self.targets(simulation) == ["n1", "n2"])
        var status = try #require(simulation.world.get(AppsV1.DaemonSet.self, self.key)).status
        #expect(status.desiredNumberScheduled == 2 && status.numberReady == 2 && status.numberAvailable == 2)
        #expect(status.updatedNumberScheduled == 2 && status.observedGeneration == 1)
        simulation.create(self.node("n4"))
        simulation.run()
        #expect(self.targets(simulation) == ["n1", "n2", "n4"])
        simulation.change(CoreV1.Node.self, ObjectKey(name: "n1")) {
            $0.spec.taints = [
                CoreV1.Taint {
                    $0.key = "dedicated"
                    $0.effect = "NoExecute"
                }
            ]
        }
        simulation.run()
        #expect(self.targets(simulation) == ["n2", "n4"])
        status = try #require(simulation.world.get(AppsV1.DaemonSet.self, self.key)).status
        #expect(status.desiredNumberScheduled == 2)
    }

    @Test func newTemplateReachesNodesOneByOne() throws {
        var simulation = self.simulation()
        simulation.change(AppsV1.DaemonSet.self, self.key) { $0.spec.template.spec.containers[0].image = "agent:2" }
        for _ in 0..<10 {
            simulation.settle()
            let running = simulation.world.list(CoreV1.Pod.self).count { $0.status.phase == "Running" }
            #expect(running >= 1)
            simulation.startPods()
        }
        let images = simulation.world.list(CoreV1.Pod.self).map { $0.spec.containers[0].image }
        #expect(images == Array(repeating: "agent:2", count: 2))
        let revisions = simulation.world.list(AppsV1.ControllerRevision.self).sorted { $0.revision < $1.revision }
        #expect(revisions.map(\.revision) == [1, 2])
        let data = String(decoding: revisions[0].data.raw, as: UTF8.self)
        // As Go writes maps: kubectl compares the bytes.
        let expected =
            #"{"spec":{"template":{"$patch":"replace","metadata":{"labels":{"app":"agent"}},"#
            + #""spec":{"containers":[{"image":"agent:1","name":"","resources":{}}]}}}}"#
        #expect(data == expected)
        // Back again: the first revision is now the latest.
        simulation.change(AppsV1.DaemonSet.self, self.key) { $0.spec.template.spec.containers[0].image = "agent:1" }
        simulation.run()
        #expect(simulation.world.list(AppsV1.ControllerRevision.self).map(\.revision).sorted() == [2, 3])
    }

    @Test func failedPodIsReplacedAfterAWhile() throws {
        var simulation = self.simulation()
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).first)
        simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) { $0.status.phase = "Failed" }
        simulation.run()
        #expect(simulation.world.list(CoreV1.Pod.self).contains { $0.metadata.uid == pod.metadata.uid })
        simulation.advance(by: .seconds(10))
        simulation.run()
        #expect(!simulation.world.list(CoreV1.Pod.self).contains { $0.metadata.uid == pod.metadata.uid })
        #expect(self.targets(simulation) == ["n1", "n2"])
    }

    @Test func allGoesWithTheSet() {
        var simulation = self.simulation()
        simulation.delete(AppsV1.DaemonSet.resource, self.key)
        simulation.run()
        #expect(simulation.world.list(CoreV1.Pod.self).isEmpty)
        #expect(simulation.world.list(AppsV1.ControllerRevision.self).isEmpty)
    }

    @Test func newPodStandsBesideTheOldOneUntilItIsAvailable() throws {
        var simulation = self.simulation()
        simulation.change(AppsV1.DaemonSet.self, self.key) {
            $0.spec.template.spec.containers[0].image = "agent:2"
            $0.spec.updateStrategy.rollingUpdate = AppsV1.RollingUpdateDaemonSet {
                $0.maxSurge = IntStr.IntOrString(1)
                $0.maxUnavailable = IntStr.IntOrString(0)
            }
        }
        func images() -> [String] { simulation.world.list(CoreV1.Pod.self).map(\.spec.containers[0].image).sorted() }
        simulation.settle()
        // One node at a time.
        #expect(images() == ["agent:1", "agent:1", "agent:2"])
        simulation.startPods()
        simulation.settle()
        #expect(images() == ["agent:1", "agent:2", "agent:2"])
        simulation.run()
        #expect(images() == ["agent:2", "agent:2"])
        #expect(self.targets(simulation) == ["n1", "n2"])
    }

    @Test(arguments: [(surge: 0, podCount: 2), (surge: 1, podCount: 3)])
    func aStoppingPodCountsAndIsReplacedAtOnceOnlyWithSurge(surge: Int32, podCount: Int) throws {
        var simulation = self.simulation()
        simulation.change(AppsV1.DaemonSet.self, self.key) {
            $0.spec.updateStrategy.rollingUpdate = .init { $0.maxSurge = IntStr.IntOrString(surge) }
        }
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).first)
        simulation.delete(CoreV1.Pod.resource, ObjectKey(pod.metadata), finalizer: "a.test/hold")
        simulation.settle()
        #expect(simulation.world.list(CoreV1.Pod.self).count == podCount)
        #expect(simulation.world.get(AppsV1.DaemonSet.self, self.key)?.status.currentNumberScheduled == 2)
    }

    @Test func aBrokenPodOnATaintedNodeDoesNotHoldAnUpdateUp() throws {
        var simulation = self.simulation()
        simulation.change(CoreV1.Node.self, ObjectKey(name: "n1")) {
            $0.spec.taints = self.node("n1", taint: "dedicated").spec.taints
        }
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).first { self.target(of: $0) == "n1" })
        simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) { $0.status.conditions = [] }
        simulation.change(AppsV1.DaemonSet.self, self.key) { $0.spec.template.spec.containers[0].image = "agent:2" }
        simulation.settle()
        #expect(simulation.world.list(CoreV1.Pod.self).map(\.spec.containers[0].image) == ["agent:2"])
    }

    @Test func revisionsSayWhatChangedThem() throws {
        var simulation = self.simulation()
        simulation.change(AppsV1.DaemonSet.self, self.key) {
            $0.metadata.annotations["kubernetes.io/change-cause"] = "second try"
            $0.spec.template.spec.containers[0].image = "agent:2"
        }
        simulation.run()
        let revisions = simulation.world.list(AppsV1.ControllerRevision.self).sorted { $0.revision < $1.revision }
        let causes = revisions.map { $0.metadata.annotations["kubernetes.io/change-cause"] }
        #expect(causes == [nil, "second try"])
        let hashes = revisions.map { $0.metadata.labels["controller-revision-hash"] ?? "" }
        #expect(revisions.map(\.metadata.name) == hashes.map { "agent-\($0)" })
    }

    @Test func nameOfAnotherRevisionIsNotTaken() throws {
        var simulation = self.simulation()
        let revision = try #require(simulation.world.list(AppsV1.ControllerRevision.self).first)
        // The set is made anew, and somebody else has its revision's name.
        simulation.delete(AppsV1.DaemonSet.resource, self.key)
        simulation.run()
        simulation.create(
            AppsV1.ControllerRevision {
                $0.metadata.namespace = "default"
                $0.metadata.name = revision.metadata.name
            }
        )
        simulation.create(self.set)
        simulation.run()
        #expect(simulation.world.get(AppsV1.DaemonSet.self, self.key)?.status.collisionCount == 1)
        #expect(simulation.world.list(AppsV1.ControllerRevision.self).count == 2)
        #expect(self.targets(simulation) == ["n1", "n2"])
    }

    @Test func setThatIsMadeAnewTakesItsPodsAndRevisionsOver() throws {
        var simulation = self.simulation()
        let before = simulation.world.list(CoreV1.Pod.self).map(\.metadata.uid)
        simulation.delete(AppsV1.DaemonSet.resource, self.key, finalizer: "orphan")
        simulation.run()
        simulation.create(self.set)
        simulation.run()
        #expect(simulation.world.list(CoreV1.Pod.self).map(\.metadata.uid) == before)
        let owner = simulation.world.get(AppsV1.DaemonSet.self, self.key)?.metadata.uid
        let revisions = simulation.world.list(AppsV1.ControllerRevision.self)
        #expect(revisions.map(\.metadata.controllerReference?.uid) == [owner])
    }
}
