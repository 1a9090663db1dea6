import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// What quotas, protections and aggregated roles come to.
struct QuotaTests {
    private func pod(_ name: String, cpu: String = "500m") -> CoreV1.Pod {
        CoreV1.Pod {
            $0.metadata.namespace = "ns"
            $0.metadata.name = name
            $0.spec.containers = [
                CoreV1.Container {
                    $0.name = "c"
                    $0.resources.requests = ["cpu": Resource.Quantity { $0.string = cpu }]
                }
            ]
        }
    }

    @Test func usageIsCountedWhenAQuotaComesAndWhenObjectsGo() {
        var simulation = Simulation([ResourceQuotaController(clock: FixedClock())])
        simulation.create(self.pod("a"))
        simulation.create(self.pod("b", cpu: "1"))
        simulation.create(
            CoreV1.ResourceQuota {
                $0.metadata.namespace = "ns"
                $0.metadata.name = "q"
                for (name, amount) in ["pods": "10", "requests.cpu": "4", "count/pods": "10", "count/secrets": "3"] {
                    $0.spec.hard[name] = Resource.Quantity { $0.string = amount }
                }
            }
        )
        simulation.settle()
        let key = ObjectKey(namespace: "ns", name: "q")
        func used() -> [String: String] {
            simulation.world.get(CoreV1.ResourceQuota.self, key)?.status.used.mapValues(\.string) ?? [:]
        }
        #expect(used() == ["pods": "2", "requests.cpu": "1500m", "count/pods": "2", "count/secrets": "0"])
        simulation.change(CoreV1.Pod.self, ObjectKey(namespace: "ns", name: "b")) { $0.status.phase = "Succeeded" }
        simulation.settle()
        #expect(used() == ["pods": "1", "requests.cpu": "500m", "count/pods": "2", "count/secrets": "0"])
        simulation.delete(CoreV1.Pod.resource, ObjectKey(namespace: "ns", name: "a"))
        simulation.settle()
        #expect(used() == ["pods": "0", "requests.cpu": "0", "count/pods": "1", "count/secrets": "0"])
    }

    /// The cache of a kind may lag behind that of the quotas, and admission charges only once a quota has a status.
    @Test func anObjectThatArrivesAfterTheCountRaisesTheUsageAndLowersNone() throws {
        var simulation = Simulation([ResourceQuotaController(clock: FixedClock())])
        simulation.create(try self.quota(#""hard":{"pods":"10","count/secrets":"3"}"#))
        simulation.settle()
        simulation.change(CoreV1.ResourceQuota.self, ObjectKey(namespace: "ns", name: "q")) {
            $0.status.used["count/secrets"] = Resource.Quantity { $0.string = "1" }
        }
        simulation.create(self.pod("late"))
        simulation.settle()
        #expect(self.used(simulation) == ["pods": "1", "count/secrets": "1"])
    }

    /// Admission begins to charge with the first count, and a later recount may not see the objects that it charged
    /// for.
    @Test func onlyTheRecountMakesTheFirstCount() throws {
        var simulation = Simulation([])
        simulation.create(try self.quota(#""hard":{"pods":"10"}"#))
        simulation.create(self.pod("early"))
        let controller = ResourceQuotaController(clock: FixedClock())
        let key = ObjectKey(namespace: "ns", name: "q")
        #expect(controller.reconcile(.raise(key), simulation.world, now: simulation.now).writes.isEmpty)
        #expect(controller.reconcile(.recount(key), simulation.world, now: simulation.now).writes.count == 1)
    }

    @Test func boundClaimsSaySinceWhenTheyAreUnused() throws {
        var simulation = Simulation([ClaimProtectionController()])
        let key = ObjectKey(namespace: "ns", name: "data")
        func conditions() -> [CoreV1.PersistentVolumeClaimCondition] {
            simulation.advance(by: .seconds(60))
            simulation.settle()
            return simulation.world.get(CoreV1.PersistentVolumeClaim.self, key)?.status.conditions ?? []
        }
        simulation.create(CoreV1.PersistentVolumeClaim(metadata: .init(name: "data", namespace: "ns")))
        #expect(conditions().isEmpty)
        simulation.change(CoreV1.PersistentVolumeClaim.self, key) { $0.status.phase = .bound }
        #expect(conditions().map(\.reason) == ["NoPodsUsingPVC"])
        var pod = self.pod("p")
        pod.spec.volumes = [CoreV1.Volume { $0.volumeSource.persistentVolumeClaim = .init(claimName: "data") }]
        simulation.create(pod)
        #expect(conditions().map(\.status) == [.false])
        simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) { $0.status.phase = .succeeded }
        let ended = conditions()
        #expect(ended.map(\.status) == [.true])
        #expect(ended.first?.lastTransitionTime == MetaV1.Time(simulation.now))
        simulation.delete(CoreV1.Pod.resource, ObjectKey(pod.metadata))
        #expect(conditions() == ended)
    }

    @Test func claimsStayWhileAPodUsesThem() {
        var simulation = Simulation([ClaimProtectionController()])
        let key = ObjectKey(namespace: "ns", name: "data")
        simulation.create(
            CoreV1.PersistentVolumeClaim {
                $0.metadata.namespace = "ns"
                $0.metadata.name = "data"
            }
        )
        var pod = self.pod("p")
        pod.spec.nodeName = "n"
        pod.spec.volumes = [
            CoreV1.Volume {
                $0.name = "v"
                $0.volumeSource.persistentVolumeClaim = CoreV1.PersistentVolumeClaimVolumeSource {
                    $0.claimName = "data"
                }
            }
        ]
        simulation.create(pod)
        simulation.settle()
        let finalizers = simulation.world.get(CoreV1.PersistentVolumeClaim.self, key)?.metadata.finalizers
        #expect(finalizers == ["kubernetes.io/pvc-protection"])
        simulation.delete(CoreV1.PersistentVolumeClaim.resource, key)
        simulation.settle()
        #expect(simulation.world.get(CoreV1.PersistentVolumeClaim.self, key) != nil)
        simulation.delete(CoreV1.Pod.resource, ObjectKey(namespace: "ns", name: "p"))
        simulation.settle()
        #expect(simulation.world.get(CoreV1.PersistentVolumeClaim.self, key)?.metadata.finalizers.isEmpty ?? true)
    }

    @Test func aggregatedRolesFollowTheLabels() {
        var simulation = Simulation([ClusterRoleAggregationController()])
        simulation.create(
            RBACV1.ClusterRole {
                $0.metadata.name = "all"
                $0.aggregationRule = RBACV1.AggregationRule {
                    $0.clusterRoleSelectors = [MetaV1.LabelSelector { $0.matchLabels = ["to": "all"] }]
                }
            }
        )
        simulation.create(
            RBACV1.ClusterRole {
                $0.metadata.name = "part"
                $0.metadata.labels = ["to": "all"]
                $0.rules = [RBACV1.PolicyRule { $0.verbs = ["get"] }]
            }
        )
        simulation.settle()
        #expect(simulation.world.get(RBACV1.ClusterRole.self, ObjectKey(name: "all"))?.rules.map(\.verbs) == [["get"]])
        simulation.change(RBACV1.ClusterRole.self, ObjectKey(name: "part")) { $0.metadata.labels = [:] }
        simulation.settle()
        #expect(simulation.world.get(RBACV1.ClusterRole.self, ObjectKey(name: "all"))?.rules.isEmpty == true)
    }

    private func used(_ simulation: Simulation) -> [String: String] {
        simulation.world.list(CoreV1.ResourceQuota.self).first?.status.used.mapValues(\.string) ?? [:]
    }

    private func quota(_ spec: String) throws -> CoreV1.ResourceQuota {
        try CoreV1.ResourceQuota(json: Array(#"{"metadata":{"namespace":"ns","name":"q"},"spec":{\#(spec)}}"#.utf8))
    }

    /// Each pod requests another power of two, so that the sum tells which were counted.
    @Test(arguments: [
        ("Terminating", "Exists", "1"), ("NotTerminating", "Exists", "6"), ("BestEffort", "Exists", "0"),
        ("NotBestEffort", "Exists", "7"), ("PriorityClass", "In", "2"), ("PriorityClass", "NotIn", "5"),
        ("PriorityClass", "Exists", "2"), ("PriorityClass", "DoesNotExist", "5"),
        ("CrossNamespacePodAffinity", "Exists", "4"),
    ])
    func everyScopeHasItsPods(scope: String, relation: String, cpu: String) throws {
        var simulation = Simulation([ResourceQuotaController(clock: FixedClock())])
        var pods = ["1", "2", "4"].map { self.pod("p\($0)", cpu: $0) }
        pods[0].spec.activeDeadlineSeconds = 60
        pods[1].spec.priorityClassName = "high"
        pods[2].spec.affinity = CoreV1.Affinity {
            $0.podAffinity = CoreV1.PodAffinity {
                $0.requiredDuringSchedulingIgnoredDuringExecution = [CoreV1.PodAffinityTerm { $0.namespaces = ["x"] }]
            }
        }
        for pod in pods { simulation.create(pod) }
        let expression = #"{"scopeName":"\#(scope)","operator":"\#(relation)","values":["high"]}"#
        simulation.create(try self.quota(#""hard":{"cpu":"9"},"scopeSelector":{"matchExpressions":[\#(expression)]}"#))
        simulation.settle()
        #expect(self.used(simulation) == ["cpu": cpu])
    }

    @Test func aQuotaBelowUseCountsStorageClassesAndRecoversFromDrift() throws {
        var simulation = Simulation([ResourceQuotaController(clock: FixedClock())])
        for (name, storageClass, allocated) in [("a", "fast", "1Gi"), ("b", "fast", "3Gi"), ("c", "slow", "1Gi")] {
            let claim = """
                {"metadata": {"namespace": "ns", "name": "\(name)"},
                 "spec": {"storageClassName": "\(storageClass)", "resources": {"requests": {"storage": "2Gi"}}},
                 "status": {"allocatedResources": {"storage": "\(allocated)"}}}
                """
            simulation.create(try CoreV1.PersistentVolumeClaim(json: Array(claim.utf8)))
        }
        let fast = "fast.storageclass.storage.k8s.io"
        let used = [
            "requests.storage": "7Gi", "\(fast)/requests.storage": "5Gi", "\(fast)/persistentvolumeclaims": "2",
        ]
        simulation.create(try self.quota(#""hard":{\#(used.keys.map { "\"\($0)\":\"1\"" }.joined(separator: ","))}"#))
        simulation.settle()
        #expect(self.used(simulation) == used)
        simulation.change(CoreV1.ResourceQuota.self, ObjectKey(namespace: "ns", name: "q")) {
            $0.status.used["requests.storage"] = Resource.Quantity { $0.string = "99Gi" }
        }
        simulation.advance(by: .seconds(300))
        simulation.settle()
        #expect(self.used(simulation) == used)
    }

    @Test func volumesStayWhileTheyAreBound() {
        var simulation = Simulation([VolumeProtectionController()])
        let key = ObjectKey(name: "v")
        simulation.create(
            CoreV1.PersistentVolume {
                $0.metadata.name = "v"
                $0.status.phase = "Bound"
            }
        )
        simulation.settle()
        simulation.delete(CoreV1.PersistentVolume.resource, key)
        simulation.settle()
        #expect(simulation.world.get(CoreV1.PersistentVolume.self, key) != nil)
        simulation.change(CoreV1.PersistentVolume.self, key) { $0.status.phase = "Released" }
        simulation.settle()
        #expect(simulation.world.get(CoreV1.PersistentVolume.self, key) == nil)
    }

    @Test func aPodThatLeavesAScopeIsNoLongerCounted() {
        var simulation = Simulation([ResourceQuotaController(clock: FixedClock())])
        simulation.create(self.pod("a"))
        simulation.create(
            CoreV1.ResourceQuota {
                $0.metadata.namespace = "ns"
                $0.metadata.name = "q"
                $0.spec.hard["pods"] = Resource.Quantity(Quantity(1))
                $0.spec.scopes = ["NotTerminating"]
            }
        )
        simulation.settle()
        #expect(simulation.world.list(CoreV1.ResourceQuota.self).first?.status.used["pods"]?.string == "1")
        simulation.change(CoreV1.Pod.self, ObjectKey(namespace: "ns", name: "a")) { $0.spec.activeDeadlineSeconds = 9 }
        simulation.settle()
        #expect(simulation.world.list(CoreV1.ResourceQuota.self).first?.status.used["pods"]?.string == "0")
    }
}

/// Always the same moment.
private struct FixedClock: WallClock {
    func now() -> Instant { Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000) }
}
