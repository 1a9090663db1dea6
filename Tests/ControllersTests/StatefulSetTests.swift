import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct StatefulSetTests {
    private let key = ObjectKey(namespace: "default", name: "db")

    private func set(_ build: (inout AppsV1.StatefulSet) -> Void = { _ in }) -> AppsV1.StatefulSet {
        var set = AppsV1.StatefulSet {
            $0.metadata.namespace = "default"
            $0.metadata.name = "db"
            $0.spec.replicas = 3
            $0.spec.serviceName = "db"
            $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "db"] }
            $0.spec.template.metadata.labels = ["app": "db"]
            $0.spec.template.spec.containers = [CoreV1.Container { $0.image = "db:1" }]
            $0.spec.updateStrategy.type = "RollingUpdate"
            $0.spec.podManagementPolicy = "OrderedReady"
        }
        build(&set)
        return set
    }

    private func simulation(_ set: AppsV1.StatefulSet) -> Simulation {
        var simulation = Simulation([StatefulSetController(), GarbageCollector()])
        simulation.create(set)
        simulation.settle()
        return simulation
    }

    private func names(_ simulation: Simulation) -> [String] {
        simulation.world.list(CoreV1.Pod.self).map(\.metadata.name)
    }

    private func images(_ simulation: Simulation) -> [String] {
        simulation.world.list(CoreV1.Pod.self).map { $0.spec.containers[0].image }
    }

    @Test func podsComeOneAfterTheOther() throws {
        var simulation = self.simulation(self.set())
        for expected in [["db-0"], ["db-0", "db-1"], ["db-0", "db-1", "db-2"]] {
            #expect(self.names(simulation) == expected)
            simulation.startPods()
            simulation.settle()
        }
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).last)
        #expect(pod.spec.hostname == "db-2" && pod.spec.subdomain == "db")
        #expect(pod.metadata.labels["statefulset.kubernetes.io/pod-name"] == "db-2")
        #expect(pod.metadata.labels["apps.kubernetes.io/pod-index"] == "2")
        let status = try #require(simulation.world.get(AppsV1.StatefulSet.self, self.key)).status
        #expect(status.replicas == 3 && status.readyReplicas == 3 && status.updatedReplicas == 3)
        #expect(status.currentRevision == status.updateRevision && !status.currentRevision.isEmpty)
    }

    @Test(arguments: [
        ("OrderedReady", [0, 1, 2], 3), ("OrderedReady", [1, 2], 3), ("OrderedReady", [2], 0), ("OrderedReady", [0], 0),
        ("OrderedReady", [0, 1], 2), ("Parallel", [0, 1, 2], 0),
    ])
    func onlyTheFirstUnreadyPodIsRemoved(policy: String, unready: [Int], left: Int) {
        var simulation = self.simulation(self.set { $0.spec.podManagementPolicy = .init(rawValue: policy) })
        simulation.run()
        for number in unready {
            let key = ObjectKey(namespace: "default", name: "db-\(number)")
            simulation.change(CoreV1.Pod.self, key) { $0.status.conditions = [] }
        }
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.replicas = 0 }
        simulation.settle()
        #expect(self.names(simulation).count == left)
    }

    @Test func aReadyPodThatIsBeingDeletedIsStillAvailable() throws {
        var simulation = self.simulation(self.set())
        simulation.run()
        simulation.delete(CoreV1.Pod.resource, ObjectKey(namespace: "default", name: "db-2"), finalizer: "a.test/hold")
        simulation.settle()
        let status = try #require(simulation.world.get(AppsV1.StatefulSet.self, self.key)).status
        #expect(status.updatedReplicas == 2 && status.availableReplicas == 3)
    }

    @Test func parallelSetDoesNotWait() {
        let simulation = self.simulation(self.set { $0.spec.podManagementPolicy = "Parallel" })
        #expect(self.names(simulation) == ["db-0", "db-1", "db-2"])
    }

    @Test func shrinksFromTheEnd() {
        var simulation = self.simulation(self.set())
        simulation.run()
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.replicas = 1 }
        simulation.run()
        #expect(self.names(simulation) == ["db-0"])
    }

    @Test func lostPodComesBackUnderItsName() throws {
        var simulation = self.simulation(self.set())
        simulation.run()
        let before = try #require(simulation.world.list(CoreV1.Pod.self).first { $0.metadata.name == "db-1" })
        simulation.delete(CoreV1.Pod.resource, ObjectKey(before.metadata))
        simulation.run()
        let after = try #require(simulation.world.list(CoreV1.Pod.self).first { $0.metadata.name == "db-1" })
        #expect(after.metadata.uid != before.metadata.uid)
    }

    @Test func updateGoesFromTheEndAndStopsAtThePartition() throws {
        var simulation = self.simulation(
            self.set {
                $0.spec.updateStrategy.rollingUpdate = AppsV1.RollingUpdateStatefulSetStrategy { $0.partition = 1 }
            }
        )
        simulation.run()
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.template.spec.containers[0].image = "db:2" }
        simulation.settle()
        #expect(self.images(simulation) == ["db:1", "db:1", "db:2"])
        simulation.run()
        #expect(self.images(simulation) == ["db:1", "db:2", "db:2"])
        // Below the partition a lost pod comes back as it was.
        simulation.delete(CoreV1.Pod.resource, ObjectKey(namespace: "default", name: "db-0"))
        simulation.run()
        #expect(self.images(simulation) == ["db:1", "db:2", "db:2"])
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.updateStrategy.rollingUpdate?.partition = 0 }
        simulation.run()
        #expect(self.images(simulation) == ["db:2", "db:2", "db:2"])
        let status = try #require(simulation.world.get(AppsV1.StatefulSet.self, self.key)).status
        #expect(status.currentRevision == status.updateRevision)
    }

    @Test func anEditedRevisionLeavesPodsInTheNamespaceOfTheirSet() throws {
        var simulation = self.simulation(
            self.set {
                $0.spec.updateStrategy.rollingUpdate = AppsV1.RollingUpdateStatefulSetStrategy { $0.partition = 1 }
            }
        )
        simulation.run()
        let revision = try #require(simulation.world.list(AppsV1.ControllerRevision.self).first)
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.template.spec.containers[0].image = "db:2" }
        simulation.run()
        let data = """
            {"metadata":{"namespace":"other"},"spec":{"template":{
            "metadata":{"namespace":"other","labels":{"app":"db"}},"spec":{"containers":[{"image":"db:0"}]}}}}
            """
        simulation.change(AppsV1.ControllerRevision.self, ObjectKey(revision.metadata)) {
            $0.data.raw = Array(data.utf8)
        }
        simulation.delete(CoreV1.Pod.resource, ObjectKey(namespace: "default", name: "db-0"))
        simulation.run()
        #expect(self.images(simulation) == ["db:0", "db:2", "db:2"])
        #expect(simulation.world.list(CoreV1.Pod.self).map(\.metadata.namespace) == ["default", "default", "default"])
    }

    @Test func everyPodHasVolumesOfItsOwnThatStay() {
        let claim = CoreV1.PersistentVolumeClaim { $0.metadata.name = "data" }
        var simulation = self.simulation(self.set { $0.spec.volumeClaimTemplates = [claim] })
        simulation.run()
        let claims = ["data-db-0", "data-db-1", "data-db-2"]
        #expect(simulation.world.list(CoreV1.PersistentVolumeClaim.self).map(\.metadata.name) == claims)
        let volumes = simulation.world.list(CoreV1.Pod.self).flatMap(\.spec.volumes)
        #expect(volumes.map { $0.volumeSource.persistentVolumeClaim?.claimName } == claims)
        simulation.delete(AppsV1.StatefulSet.resource, self.key)
        simulation.run()
        #expect(simulation.world.list(CoreV1.Pod.self).isEmpty)
        #expect(simulation.world.list(CoreV1.PersistentVolumeClaim.self).count == 3)
    }

    private func claims(_ simulation: Simulation) -> [String] {
        simulation.world.list(CoreV1.PersistentVolumeClaim.self).map(\.metadata.name)
    }

    private func simulation(whenScaled: String, whenDeleted: String) -> Simulation {
        var simulation = self.simulation(
            self.set {
                $0.spec.volumeClaimTemplates = [CoreV1.PersistentVolumeClaim { $0.metadata.name = "data" }]
                $0.spec.persistentVolumeClaimRetentionPolicy = AppsV1.StatefulSetPersistentVolumeClaimRetentionPolicy {
                    $0.whenScaled = .init(rawValue: whenScaled)
                    $0.whenDeleted = .init(rawValue: whenDeleted)
                }
            }
        )
        simulation.run()
        return simulation
    }

    @Test(arguments: [("Delete", ["data-db-0"]), ("Retain", ["data-db-0", "data-db-1", "data-db-2"])])
    func claimsOfPodsThatAreTooManyGoWithThem(policy: String, left: [String]) {
        var simulation = self.simulation(whenScaled: policy, whenDeleted: "Retain")
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.replicas = 1 }
        simulation.run()
        #expect(self.claims(simulation) == left)
        // A pod that is only replaced keeps its claim, and so does a set that is deleted.
        simulation.delete(CoreV1.Pod.resource, ObjectKey(namespace: "default", name: "db-0"))
        simulation.run()
        simulation.delete(AppsV1.StatefulSet.resource, self.key)
        simulation.run()
        #expect(self.claims(simulation) == left)
    }

    @Test func anUnhealthySetKeepsTheClaimOfASurplusPodThatIsEvicted() {
        var simulation = self.simulation(whenScaled: "Delete", whenDeleted: "Retain")
        simulation.change(CoreV1.Pod.self, ObjectKey(namespace: "default", name: "db-0")) { $0.status.conditions = [] }
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.replicas = 1 }
        simulation.settle()
        simulation.remove(CoreV1.Pod.resource, ObjectKey(namespace: "default", name: "db-2"))
        simulation.settle()
        #expect(self.claims(simulation).count == 3)
    }

    @Test func aChangeToRetainSavesTheClaimsOfAnUnhealthySet() {
        var simulation = self.simulation(whenScaled: "Retain", whenDeleted: "Delete")
        simulation.change(CoreV1.Pod.self, ObjectKey(namespace: "default", name: "db-0")) { $0.status.conditions = [] }
        simulation.change(AppsV1.StatefulSet.self, self.key) {
            $0.spec.replicas = 1
            $0.spec.persistentVolumeClaimRetentionPolicy?.whenDeleted = .retain
        }
        simulation.settle()
        simulation.delete(AppsV1.StatefulSet.resource, self.key)
        simulation.settle()
        #expect(self.claims(simulation).count == 3)
    }

    @Test func aFailedPodCountsUntilItIsGone() {
        var simulation = self.simulation(self.set())
        simulation.run()
        simulation.change(CoreV1.Pod.self, ObjectKey(namespace: "default", name: "db-1")) {
            $0.metadata.finalizers = ["example.org/busy"]
            $0.status.phase = .failed
        }
        simulation.settle()
        let status = simulation.world.get(AppsV1.StatefulSet.self, self.key)?.status
        #expect(status?.replicas == 3 && status?.readyReplicas == 2)
    }

    @Test func theStatusOfADeletedSetFollowsItsPods() {
        var simulation = self.simulation(self.set { $0.metadata.finalizers = ["example.org/busy"] })
        simulation.run()
        simulation.delete(AppsV1.StatefulSet.resource, self.key)
        simulation.remove(CoreV1.Pod.resource, ObjectKey(namespace: "default", name: "db-1"))
        simulation.settle()
        #expect(self.names(simulation) == ["db-0", "db-2"])
        #expect(simulation.world.get(AppsV1.StatefulSet.self, self.key)?.status.replicas == 2)
    }

    @Test func claimsGoWithTheSet() {
        var simulation = self.simulation(whenScaled: "Retain", whenDeleted: "Delete")
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.replicas = 1 }
        simulation.run()
        #expect(self.claims(simulation).count == 3)
        simulation.delete(AppsV1.StatefulSet.resource, self.key)
        simulation.run()
        #expect(self.claims(simulation).isEmpty)
    }

    @Test func podWaitsForTheEndOfAnEarlierClaim() {
        var simulation = self.simulation(whenScaled: "Delete", whenDeleted: "Delete")
        let claim = ObjectKey(namespace: "default", name: "data-db-2")
        // It is in use for a moment longer.
        simulation.change(CoreV1.PersistentVolumeClaim.self, claim) { $0.metadata.finalizers = ["example.org/busy"] }
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.replicas = 2 }
        simulation.run()
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.replicas = 3 }
        simulation.run()
        #expect(self.names(simulation) == ["db-0", "db-1"])
        simulation.remove(CoreV1.PersistentVolumeClaim.resource, claim)
        simulation.run()
        #expect(self.names(simulation) == ["db-0", "db-1", "db-2"])
        #expect(self.claims(simulation).count == 3)
    }

    @Test func revisionsAreLabelledAndAnnotated() throws {
        let simulation = self.simulation(self.set { $0.metadata.annotations = ["kubernetes.io/change-cause": "first"] })
        let revision = try #require(simulation.world.list(AppsV1.ControllerRevision.self).first)
        #expect(revision.metadata.annotations == ["kubernetes.io/change-cause": "first"])
        let hash = try #require(revision.metadata.labels["controller.kubernetes.io/hash"])
        #expect(revision.metadata.name == "db-\(hash)")
        #expect(revision.metadata.labels.count == 2)
    }

    @Test(
        arguments: [
            ("OrderedReady", IntStr.IntOrString(2), [2, 4, 4]), ("Parallel", IntStr.IntOrString("79%"), [3, 4, 4]),
            ("Parallel", IntStr.IntOrString("1%"), [1, 2, 3]),
        ]
    )
    func maxUnavailablePodsAreReplacedTogether(policy: String, most: IntStr.IntOrString, replaced: [Int]) {
        var simulation = self.simulation(
            self.set {
                $0.spec.replicas = 5
                $0.spec.podManagementPolicy = .init(rawValue: policy)
                $0.spec.updateStrategy.rollingUpdate = .init {
                    $0.partition = 1
                    $0.maxUnavailable = most
                }
            }
        )
        simulation.run()
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.template.spec.containers[0].image = "db:2" }
        var counts: [Int] = []
        while counts.count < replaced.count {
            simulation.settle()
            counts.append(5 - self.images(simulation).count { $0 == "db:1" })
            // An ordered set makes the successors one after the other.
            while self.names(simulation).count < 5 {
                simulation.startPods()
                simulation.settle()
            }
            simulation.startPods()
        }
        #expect(counts == replaced)
        simulation.run()
        #expect(self.images(simulation) == ["db:1", "db:2", "db:2", "db:2", "db:2"])
    }

    @Test func aParallelSetReplacesItsBrokenPodFirst() {
        var simulation = self.simulation(
            self.set {
                $0.spec.podManagementPolicy = "Parallel"
                $0.spec.updateStrategy.rollingUpdate = .init { $0.maxUnavailable = IntStr.IntOrString(1) }
            }
        )
        simulation.run()
        simulation.change(CoreV1.Pod.self, ObjectKey(namespace: "default", name: "db-0")) { $0.status.conditions = [] }
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.template.spec.containers[0].image = "db:2" }
        simulation.settle()
        #expect(self.images(simulation) == ["db:2", "db:1", "db:1"])
        simulation.run()
        #expect(self.images(simulation) == ["db:2", "db:2", "db:2"])
    }

    @Test func theDefaultOfMaxUnavailableReplacesNoPod() {
        var simulation = self.simulation(self.set())
        simulation.run()
        let pods = simulation.world.list(CoreV1.Pod.self)
        simulation.change(AppsV1.StatefulSet.self, self.key) {
            $0.spec.updateStrategy.rollingUpdate = .init { $0.maxUnavailable = IntStr.IntOrString(1) }
        }
        simulation.run()
        #expect(simulation.world.list(CoreV1.Pod.self) == pods)
    }

    @Test func ordinalsBeginWhereTheyAreTold() {
        var simulation = self.simulation(self.set())
        simulation.run()
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.ordinals = .init { $0.start = 2 } }
        simulation.run()
        #expect(self.names(simulation) == ["db-2", "db-3", "db-4"])
    }

    @Test func aPendingPodGetsItsClaimAndLabelBack() {
        var simulation = self.simulation(whenScaled: "Retain", whenDeleted: "Retain")
        let pod = ObjectKey(namespace: "default", name: "db-1")
        let claim = ObjectKey(namespace: "default", name: "data-db-1")
        let label = "statefulset.kubernetes.io/pod-name"
        simulation.change(CoreV1.Pod.self, pod) {
            $0.status.phase = "Pending"
            $0.metadata.labels[label] = nil
        }
        simulation.delete(CoreV1.PersistentVolumeClaim.resource, claim)
        simulation.settle()
        #expect(simulation.world.get(CoreV1.Pod.self, pod)?.metadata.labels[label] == "db-1")
        #expect(simulation.world.get(CoreV1.PersistentVolumeClaim.self, claim) != nil)
        #expect(simulation.events.last == "SuccessfulCreate: Create Claim data-db-1 Pod db-1 in StatefulSet db success")
    }

    @Test func billionsOfRefusedPodsLeaveAStatus() {
        var simulation = Simulation([StatefulSetController()])
        simulation.admits = { object, _ in object.schema != CoreV1.Pod.schema }
        simulation.create(
            self.set {
                $0.spec.replicas = .max
                $0.spec.podManagementPolicy = "Parallel"
            }
        )
        simulation.settle()
        #expect(simulation.world.get(AppsV1.StatefulSet.self, self.key)?.status.observedGeneration == 1)
    }

    @Test(arguments: [(0, 1), (-1, 2)] as [(Int32, Int)])
    func aNegativeHistoryLimitKeepsAllRevisions(limit: Int32, kept: Int) {
        var simulation = self.simulation(self.set { $0.spec.revisionHistoryLimit = limit })
        simulation.run()
        simulation.change(AppsV1.StatefulSet.self, self.key) { $0.spec.template.spec.containers[0].image = "db:2" }
        simulation.run()
        #expect(simulation.world.list(AppsV1.ControllerRevision.self).count == kept)
    }
}
