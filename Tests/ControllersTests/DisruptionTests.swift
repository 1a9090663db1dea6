import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct DisruptionTests {
    private let key = ObjectKey(namespace: "default", name: "b")

    private func budget(_ build: (inout PolicyV1.PodDisruptionBudgetSpec) -> Void) -> PolicyV1.PodDisruptionBudget {
        PolicyV1.PodDisruptionBudget {
            $0.metadata.namespace = "default"
            $0.metadata.name = "b"
            $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "p"] }
            build(&$0.spec)
        }
    }

    /// A cluster where a deployment of three pods runs.
    private func simulation() -> Simulation {
        var simulation = Simulation([DeploymentController(), ReplicaSetController(), DisruptionController()])
        simulation.create(
            AppsV1.Deployment {
                $0.metadata.namespace = "default"
                $0.metadata.name = "p"
                $0.spec.replicas = 3
                $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "p"] }
                $0.spec.template.metadata.labels = ["app": "p"]
            }
        )
        simulation.run()
        return simulation
    }

    private func pod(_ name: String, owner: MetaV1.OwnerReference? = nil) -> CoreV1.Pod {
        CoreV1.Pod {
            $0.metadata.namespace = "default"
            $0.metadata.name = name
            $0.metadata.labels = ["app": "p"]
            $0.metadata.ownerReferences = owner.map { [$0] } ?? []
        }
    }

    private func status(_ simulation: Simulation) throws -> PolicyV1.PodDisruptionBudgetStatus {
        try #require(simulation.world.get(PolicyV1.PodDisruptionBudget.self, self.key)).status
    }

    @Test func countsWhatMayGo() throws {
        var simulation = self.simulation()
        simulation.create(self.budget { $0.minAvailable = IntStr.IntOrString(1) })
        simulation.settle()
        var status = try self.status(simulation)
        #expect(status.expectedPods == 3 && status.currentHealthy == 3 && status.desiredHealthy == 1)
        #expect(status.disruptionsAllowed == 2 && status.observedGeneration == 1)
        #expect(status.conditions.map(\.reason) == ["SufficientPods"])
        #expect(status.conditions.first?.type == "DisruptionAllowed" && status.conditions.first?.status == "True")
        simulation.change(PolicyV1.PodDisruptionBudget.self, self.key) { $0.spec.minAvailable = IntStr.IntOrString(3) }
        simulation.settle()
        status = try self.status(simulation)
        #expect(status.disruptionsAllowed == 0 && status.observedGeneration == 2)
        #expect(status.conditions.map(\.reason) == ["InsufficientPods"])
    }

    /// Percentages are of what there is to be, however many there are.
    @Test(arguments: [("max", "50%", 1), ("max", "100%", 0), ("max", "0", 3), ("min", "34%", 2), ("min", "100%", 3)])
    func percentagesAreOfTheScale(kind: String, value: String, desired: Int32) throws {
        var simulation = self.simulation()
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).first)
        simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) { $0.status.conditions[0].status = "False" }
        let limit = Int32(value).map { IntStr.IntOrString($0) } ?? IntStr.IntOrString(value)
        simulation.create(
            self.budget { spec in
                if kind == "max" { spec.maxUnavailable = limit } else { spec.minAvailable = limit }
            }
        )
        simulation.settle()
        let status = try self.status(simulation)
        #expect(status.expectedPods == 3 && status.currentHealthy == 2)
        #expect(status.desiredHealthy == desired)
        #expect(status.disruptionsAllowed == max(0, 2 - desired))
    }

    /// What the server let go counts no more, until it turns out that it did not go.
    @Test func evictionsCountBeforeTheyShow() throws {
        var simulation = self.simulation()
        simulation.create(self.budget { $0.minAvailable = IntStr.IntOrString(1) })
        simulation.settle()
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).first?.metadata.name)
        let time = MetaV1.Time(simulation.now)
        simulation.change(PolicyV1.PodDisruptionBudget.self, self.key) { $0.status.disruptedPods = [pod: time] }
        simulation.settle()
        var status = try self.status(simulation)
        #expect(status.currentHealthy == 2 && status.disruptionsAllowed == 1)
        #expect(status.disruptedPods.keys.sorted() == [pod])
        simulation.advance(by: .seconds(121))
        simulation.settle()
        status = try self.status(simulation)
        #expect(status.currentHealthy == 3 && status.disruptedPods.isEmpty)
        #expect(
            simulation.events.last == "NotDeleted: Pod was expected by PDB default/default to be deleted but it wasn't"
        )
    }

    @Test func moreAreExpectedThanCanBeTold() throws {
        var simulation = Simulation([DisruptionController()])
        for name in ["a", "b"] {
            simulation.create(
                AppsV1.ReplicaSet {
                    $0.metadata.namespace = "default"
                    $0.metadata.name = name
                    $0.spec.replicas = .max
                }
            )
            let key = ObjectKey(namespace: "default", name: name)
            let set = try #require(simulation.world.get(AppsV1.ReplicaSet.self, key))
            let owner = MetaV1.OwnerReference {
                $0.apiVersion = "apps/v1"
                $0.kind = "ReplicaSet"
                $0.name = name
                $0.uid = set.metadata.uid
                $0.controller = true
            }
            simulation.create(self.pod(name, owner: owner))
        }
        simulation.create(self.budget { $0.maxUnavailable = IntStr.IntOrString(1) })
        simulation.run()
        let status = try self.status(simulation)
        #expect(status.expectedPods == .max && status.desiredHealthy == .max && status.disruptionsAllowed == 0)
    }

    @Test func nothingMayGoWhereTheScaleIsUnknown() throws {
        var simulation = Simulation([DisruptionController()])
        let owner = MetaV1.OwnerReference {
            $0.apiVersion = "batch/v1"
            $0.kind = "Job"
            $0.name = "j"
            $0.uid = "u"
            $0.controller = true
        }
        simulation.create(self.pod("a", owner: owner))
        simulation.create(self.budget { $0.maxUnavailable = IntStr.IntOrString(1) })
        simulation.run()
        let status = try self.status(simulation)
        #expect(status.disruptionsAllowed == 0 && status.observedGeneration == 0)
        #expect(status.conditions.map(\.reason) == ["SyncFailed"])
        #expect(status.conditions.map(\.message) == ["jobs.batch does not implement the scale subresource"])
    }

    @Test func customResourcesAreAskedForTheirScale() throws {
        var simulation = Simulation([DisruptionController()])
        simulation.create(
            APIExtensionsV1.CustomResourceDefinition {
                $0.metadata.name = "sets.example.com"
                $0.spec.group = "example.com"
                $0.spec.scope = "Namespaced"
                $0.spec.versions = [
                    APIExtensionsV1.CustomResourceDefinitionVersion {
                        $0.name = "v1"
                        $0.served = true
                        $0.subresources = APIExtensionsV1.CustomResourceSubresources {
                            $0.scale = APIExtensionsV1.CustomResourceSubresourceScale {
                                $0.specReplicasPath = ".spec.replicas"
                            }
                        }
                    }
                ]
                $0.status.acceptedNames.plural = "sets"
                $0.status.acceptedNames.kind = "Set"
                $0.status.conditions = [
                    APIExtensionsV1.CustomResourceDefinitionCondition {
                        $0.type = "Established"
                        $0.status = "True"
                    }
                ]
            }
        )
        simulation.scales[ObjectKey(namespace: "default", name: "s")] = AutoscalingV1.Scale {
            $0.metadata.uid = "u"
            $0.spec.replicas = 4
        }
        let owner = MetaV1.OwnerReference {
            $0.apiVersion = "example.com/v1"
            $0.kind = "Set"
            $0.name = "s"
            $0.uid = "u"
            $0.controller = true
        }
        for name in ["a", "b", "c"] { simulation.create(self.pod(name, owner: owner)) }
        simulation.create(self.budget { $0.maxUnavailable = IntStr.IntOrString(1) })
        simulation.run()
        let status = try self.status(simulation)
        #expect(status.expectedPods == 4 && status.desiredHealthy == 3 && status.disruptionsAllowed == 0)
    }

    @Test func emptySelectorIsEveryPod() throws {
        var simulation = Simulation([DisruptionController()])
        simulation.create(self.pod("a"))
        simulation.create(
            self.budget {
                $0.selector = MetaV1.LabelSelector()
                $0.maxUnavailable = IntStr.IntOrString(0)
            }
        )
        simulation.run()
        #expect(try self.status(simulation).disruptionsAllowed == 0)
        #expect(
            simulation.events.last?.hasPrefix(
                "UnmanagedPods: Pods selected by this PodDisruptionBudget (selector: &LabelSelector{MatchLabels:"
                    + "map[string]string{},MatchExpressions:[]LabelSelectorRequirement{},}) were found"
            ) == true
        )
    }

    @Test func staleAnnouncementsAreTakenBack() throws {
        var simulation = Simulation([StaleDisruptionController()])
        simulation.create(self.pod("a"))
        let time = MetaV1.Time(simulation.now)
        let key = ObjectKey(namespace: "default", name: "a")
        simulation.change(CoreV1.Pod.self, key) {
            $0.status.phase = "Running"
            $0.status.conditions = [
                CoreV1.PodCondition {
                    $0.type = "DisruptionTarget"
                    $0.status = "True"
                    $0.reason = "EvictionByEvictionAPI"
                    $0.lastTransitionTime = time
                }
            ]
        }
        simulation.settle()
        #expect(simulation.world.get(CoreV1.Pod.self, key)?.status.conditions.map(\.status) == ["True"])
        simulation.advance(by: .seconds(120))
        simulation.settle()
        let condition = try #require(simulation.world.get(CoreV1.Pod.self, key)?.status.conditions.first)
        #expect(condition.status == "False" && condition.reason.isEmpty)
        #expect(condition.observedGeneration == 1)
    }

    @Test func aBudgetThatCanNeverBeMetSaysSo() throws {
        var simulation = self.simulation()
        simulation.create(self.budget { $0.minAvailable = IntStr.IntOrString(Int32.max) })
        simulation.settle()
        let status = try self.status(simulation)
        #expect(status.desiredHealthy == .max && status.disruptionsAllowed == 0)
        #expect(status.conditions.map(\.reason) == ["InsufficientPods"])
    }
}
