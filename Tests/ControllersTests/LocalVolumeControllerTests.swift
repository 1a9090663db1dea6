import ControllerRuntime
import Core
import Documents
import KubernetesAPI
import KubernetesClient
import RPC
import Testing
import Wire

@testable import Controllers

/// The decisions of the local driver's controllers where something is amiss. `ClusterTests` has the good cases.
struct LocalVolumeControllerTests {
    private typealias Claim = CoreV1.PersistentVolumeClaim
    private typealias Volume = CoreV1.PersistentVolume

    private static let key = ObjectKey(namespace: "default", name: "data")
    private static let now = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
    /// Before all claims. The search for the volumes of older ones needs real nodes.
    private static let started = Instant(nanosecondsSinceEpoch: -1)

    /// The reconciler's decisions are those of `VolumeCopiesTests`, and its I/O needs real nodes.
    private static var controllers: [any Controller] {
        LocalVolumeControllers.all(started: Self.started).filter { !($0 is LocalVolumeReconciler) }
    }

    /// Two nodes with the driver, whose calls succeed, and its class.
    private static func cluster(with controllers: [any Controller] = Self.controllers) -> Simulation {
        var simulation = Simulation([VolumeBinderController()] + controllers)
        simulation.create(CoreV1.Namespace { $0.metadata.name = Self.key.namespace })
        for name in ["a", "b"] {
            simulation.create(
                CoreV1.Node {
                    $0.metadata.name = name
                    $0.metadata.labels = [LocalCSIDriver.nodeKey: name]
                    $0.status.conditions = [
                        CoreV1.NodeCondition {
                            $0.type = "Ready"
                            $0.status = "True"
                        }
                    ]
                }
            )
            for method in ["CreateVolume", "DeleteVolume"] { simulation.answer(method, on: name, with: .ok) }
        }
        simulation.create(
            StorageV1.StorageClass {
                $0.metadata.name = "standard"
                $0.provisioner = LocalCSIDriver.name
                $0.volumeBindingMode = "WaitForFirstConsumer"
            }
        )
        return simulation
    }

    private static func claim(on node: String?, _ change: (inout Claim) -> Void = { _ in }) -> Claim {
        var claim = Claim {
            $0.metadata.namespace = "default"
            $0.metadata.name = "data"
            $0.metadata.annotations[VolumeAnnotation.selectedNode] = node
            $0.spec.accessModes = ["ReadWriteOnce"]
            $0.spec.resources.requests = ["storage": Resource.Quantity { $0.string = "1Gi" }]
            $0.spec.storageClassName = "standard"
        }
        change(&claim)
        return claim
    }

    private static let snapshot = VolumeSnapshot(
        metadata: .init(
            name: "s",
            namespace: "default",
            uid: "mine",
            annotations: [SnapshotContract.contentAnnotation: "c"]
        ),
        spec: .init(source: .init(volumeSnapshotContentName: "c")),
        status: .init(boundVolumeSnapshotContentName: "c", readyToUse: true)
    )

    private static func content(of owner: String) -> VolumeSnapshotContent {
        VolumeSnapshotContent(
            metadata: .init(name: "c", resourceVersion: "1", annotations: [SnapshotContract.beingDeleted: "yes"]),
            spec: .init(
                driver: LocalCSIDriver.name,
                deletionPolicy: .delete,
                source: .init(),
                volumeSnapshotRef: .init(uid: owner)
            ),
            status: .init(snapshotHandle: "a/snapshot-1")
        )
    }

    private static func node(ofClaim simulation: Simulation) -> String? {
        simulation.world.get(Claim.self, Self.key).flatMap { LocalHandle(simulation.world.boundVolume(of: $0))?.node }
    }

    private static func selected(_ simulation: Simulation) -> String? {
        simulation.world.get(Claim.self, Self.key)?.metadata.annotations[VolumeAnnotation.selectedNode]
    }

    @Test func aVolumeIsMadeOnTheNodeThatWasSelected() {
        var simulation = Self.cluster()
        simulation.create(Self.claim(on: nil))
        simulation.settle()
        #expect(simulation.world.list(Volume.self).isEmpty)
        simulation.change(Claim.self, Self.key) { $0.metadata.annotations[VolumeAnnotation.selectedNode] = "b" }
        simulation.settle()
        #expect(Self.node(ofClaim: simulation) == "b")
    }

    /// Under another name, a backup from before the deletion would not find the volume.
    @Test func aRecoveredVolumeKeepsItsName() {
        var simulation = Self.cluster()
        simulation.create(
            Self.claim(on: "b") { $0.metadata.annotations[LocalCSIDriver.formerVolumeKey] = "pvc-former" }
        )
        simulation.settle()
        #expect(
            simulation.world.list(Volume.self).map { LocalHandle($0) } == [LocalHandle(node: "b", id: "pvc-former")]
        )
        let claim = simulation.world.get(Claim.self, Self.key)
        #expect(claim?.spec.volumeName == "pvc-former" && claim?.formerVolume == nil)
    }

    @Test func aClaimThatNamesAFormerVolumeLaterKeepsItsOwn() {
        var simulation = Self.cluster()
        simulation.create(Self.claim(on: "b"))
        simulation.settle()
        // The claim would keep its finalizer if the driver were asked to delete anything.
        simulation.answer("DeleteVolume", on: "b", with: .internal)
        simulation.change(Claim.self, Self.key) {
            $0.metadata.annotations[LocalCSIDriver.formerVolumeKey] = "pvc-other"
            $0.metadata.annotations[LocalVolumeProvisioner.copying] = "b"
            $0.metadata.finalizers = [LocalVolumeProvisioner.copying]
        }
        simulation.settle()
        #expect(simulation.world.get(Claim.self, Self.key)?.metadata.finalizers == [])
    }

    /// A volume without a tenant would give its data to any later namespace of the same name.
    @Test func noVolumeIsMadeUntilTheNamespaceIsKnown() {
        var simulation = Self.cluster()
        simulation.create(Self.claim(on: "b") { $0.metadata.namespace = "new" })
        simulation.settle()
        #expect(simulation.world.list(Volume.self).isEmpty)
        simulation.create(CoreV1.Namespace { $0.metadata.name = "new" })
        simulation.settle()
        #expect(simulation.world.list(Volume.self).count == 1)
    }

    @Test(arguments: [false, true]) func theClassOfK3sIsServedUnlessItIsInstalled(isInstalled: Bool) {
        var simulation = Self.cluster()
        if isInstalled {
            simulation.create(
                StorageV1.StorageClass {
                    $0.metadata.name = "local-path"
                    $0.provisioner = "other"
                }
            )
        }
        simulation.create(Self.claim(on: "b") { $0.spec.storageClassName = "local-path" })
        simulation.settle()
        #expect(Self.node(ofClaim: simulation) == (isInstalled ? nil : "b"))
        #expect(simulation.events.contains { $0.hasPrefix("StorageClassSubstituted") } == !isInstalled)
    }

    @Test func theClassOfK3sDoesNotPassAQuotaOnItsStandIn() {
        func quota(on name: String) -> CoreV1.ResourceQuota {
            CoreV1.ResourceQuota {
                $0.metadata.namespace = Self.key.namespace
                $0.metadata.name = name
                $0.spec.hard = ["\(name).storageclass.storage.k8s.io/persistentvolumeclaims": .init { $0.string = "1" }]
            }
        }
        var simulation = Self.cluster()
        simulation.create(quota(on: "standard"))
        simulation.create(
            Self.claim(on: "b") {
                $0.spec.storageClassName = "local-path"
                $0.metadata.annotations[VolumeAnnotation.storageProvisioner] = LocalCSIDriver.name
            }
        )
        simulation.settle()
        #expect(Self.node(ofClaim: simulation) == nil)
        #expect(simulation.events.contains { $0.contains("or add a quota on local-path.storageclass.") })
        simulation.create(quota(on: "local-path"))
        simulation.settle()
        #expect(Self.node(ofClaim: simulation) == "b")
    }

    @Test func immediateBindingKeepsToTheAllowedTopologies() {
        for name in ["a", "b"] {
            var simulation = Self.cluster()
            simulation.change(StorageV1.StorageClass.self, ObjectKey(name: "standard")) {
                $0.volumeBindingMode = "Immediate"
                $0.allowedTopologies = [
                    .init {
                        $0.matchLabelExpressions = [
                            .init {
                                $0.key = LocalCSIDriver.nodeKey
                                $0.values = [name]
                            }
                        ]
                    }
                ]
            }
            simulation.create(Self.claim(on: nil))
            simulation.settle()
            #expect(Self.node(ofClaim: simulation) == name)
        }
    }

    /// Only a failure that another node may not have, and that has certainly made nothing, sends the pod elsewhere.
    @Test(arguments: [GRPCCode.resourceExhausted, .invalidArgument, .unavailable, .deadlineExceeded])
    func aFullNodeIsGivenUp(code: GRPCCode) {
        var simulation = Self.cluster()
        simulation.answer("CreateVolume", on: "a", with: code)
        simulation.create(Self.claim(on: "a"))
        simulation.settle()
        #expect(Self.selected(simulation) == (code == .resourceExhausted ? nil : "a"))
        #expect(simulation.world.list(Volume.self).isEmpty)
        let event = "ProvisioningFailed: failed to provision volume with StorageClass \"standard\": rpc error: code = "
        #expect(simulation.events.contains(event + "\(code.name) desc = no") == (code != .deadlineExceeded))
    }

    @Test func aNodeThatIsDownIsGivenUpAndANewOneIsWaitedFor() {
        var simulation = Self.cluster()
        simulation.change(CoreV1.Node.self, ObjectKey(name: "a")) { $0.status.conditions[0].status = "Unknown" }
        simulation.change(CoreV1.Node.self, ObjectKey(name: "b")) { $0.metadata.labels = [:] }
        simulation.create(Self.claim(on: "a"))
        simulation.settle()
        #expect(Self.selected(simulation) == nil)
        simulation.change(Claim.self, Self.key) { $0.metadata.annotations[VolumeAnnotation.selectedNode] = "b" }
        simulation.settle()
        #expect(Self.selected(simulation) == "b")
        simulation.advance(by: .seconds(60))
        simulation.settle()
        #expect(Self.selected(simulation) == nil)
        #expect(simulation.world.list(Volume.self).isEmpty)
    }

    /// A claim `data` that is to be a clone, on node `b`, of one on node `a`.
    private static func cloning(answer: GRPCCode) -> Simulation {
        var simulation = Self.cluster()
        simulation.create(Self.claim(on: "a") { $0.metadata.name = "source" })
        simulation.settle()
        simulation.answer("CreateVolume", on: "a", with: answer)
        simulation.create(
            Self.claim(on: "b") {
                $0.spec.dataSource = .init {
                    $0.kind = "PersistentVolumeClaim"
                    $0.name = "source"
                }
            }
        )
        simulation.settle()
        return simulation
    }

    @Test func aCloneIsMadeWhereItsSourceIs() {
        let simulation = Self.cloning(answer: .ok)
        #expect(Self.node(ofClaim: simulation) == "a")
        #expect(Self.selected(simulation) == nil)
        #expect(simulation.world.get(Claim.self, Self.key)?.metadata.finalizers == [])
    }

    @Test func aClaimStaysUntilItsUnfinishedCopyIsRemoved() {
        var simulation = Self.cloning(answer: .aborted)
        simulation.answer("DeleteVolume", on: "a", with: .aborted)
        simulation.delete(Claim.resource, Self.key)
        simulation.settle()
        #expect(simulation.world.get(Claim.self, Self.key) != nil)
        simulation.answer("DeleteVolume", on: "a", with: .ok)
        simulation.advance(by: .seconds(2))
        simulation.settle()
        #expect(simulation.world.get(Claim.self, Self.key) == nil)
    }

    @Test(arguments: ["mine", "another's"]) func onlyTheSnapshotOfAContentRestoresIt(owner: String) {
        var simulation = Self.cluster(with: [LocalVolumeProvisioner(started: Self.started)])
        simulation.world.insert(Self.snapshot)
        simulation.world.insert(Self.content(of: owner))
        let source = CoreV1.TypedLocalObjectReference {
            $0.apiGroup = SnapshotContract.group
            $0.kind = "VolumeSnapshot"
            $0.name = "s"
        }
        simulation.create(Self.claim(on: "b") { $0.spec.dataSource = source })
        simulation.settle()
        #expect(Self.node(ofClaim: simulation) == (owner == "mine" ? "a" : nil))
    }

    @Test func dataAreDeletedOnlyIfTheServerAgreesWithTheCaches() throws {
        var simulation = Self.cluster()
        simulation.create(Self.claim(on: "a"))
        simulation.settle()
        let claim = try #require(simulation.world.get(Claim.self, Self.key))
        simulation.remove(Claim.resource, Self.key)
        simulation.settle()
        let volume = try #require(simulation.world.list(Volume.self).first)
        func isDeleted(_ server: [String: JSONValue]) -> Bool {
            var result = LocalVolumeReclaimer().reconcile(ObjectKey(volume.metadata), simulation.world, now: Self.now)
            while case .api(let requests, let decide) = result.inquiry, let request = requests.first {
                if request.subresource == "proxy/csi/DeleteVolume" { return true }
                let missing = StatusError.notFound(request.resource.groupResource, "")
                result = decide([server[request.resource.resource].map { .success($0) } ?? .failure(missing)])
            }
            return false
        }
        let same = volume.underlying.jsonValue
        #expect(isDeleted(["persistentvolumes": same]))
        #expect(!isDeleted(["persistentvolumes": ["metadata": ["resourceVersion": "999"]]]))
        #expect(!isDeleted(["persistentvolumes": same, "persistentvolumeclaims": claim.underlying.jsonValue]))
    }

    @Test func theVolumeOfADeletedNodeStaysUntilItIsDeleted() throws {
        var simulation = Self.cluster()
        simulation.create(Self.claim(on: "a"))
        simulation.settle()
        simulation.remove(CoreV1.Node.resource, ObjectKey(name: "a"))
        simulation.remove(Claim.resource, Self.key)
        simulation.settle()
        #expect(simulation.events.last == "VolumeFailedDelete: node \"a\" not found")
        let volume = try #require(simulation.world.list(Volume.self).first)
        simulation.delete(Volume.resource, ObjectKey(volume.metadata))
        simulation.settle()
        #expect(simulation.world.list(Volume.self).isEmpty)
    }

    @Test func aClaimWithoutAClassGetsTheDefaultThatComesLater() {
        var simulation = Self.cluster()
        simulation.create(Self.claim(on: nil) { $0.spec.storageClassName = nil })
        simulation.create(
            Self.claim(on: nil) {
                $0.metadata.name = "static"
                $0.spec.storageClassName = ""
            }
        )
        simulation.settle()
        simulation.change(StorageV1.StorageClass.self, ObjectKey(name: "standard")) {
            $0.metadata.annotations[VolumeAnnotation.defaultClass[0]] = "true"
        }
        simulation.settle()
        #expect(simulation.world.list(Claim.self).map(\.spec.storageClassName) == ["standard", ""])
    }

    @Test func aDeletedSnapshotTakesOnlyItsOwnContentAndOnlyByItsPolicy() {
        func deletes(
            owner: String,
            policy: VolumeSnapshotContent.DeletionPolicy,
            driver: String = LocalCSIDriver.name,
            versionOnServer: JSONValue = "1"
        ) -> Bool {
            var world = World()
            var snapshot = Self.snapshot
            var content = Self.content(of: owner)
            snapshot.metadata.deletionTimestamp = MetaV1.Time(Self.now)
            content.spec.deletionPolicy = policy
            content.spec.driver = driver
            world.insert(snapshot)
            world.insert(content)
            var result = VolumeSnapshotController().reconcile(snapshot.key, world, now: Self.now)
            if case .api(_, let decide) = result.inquiry {
                result = decide([.success(["metadata": ["resourceVersion": versionOnServer]])])
            }
            return result.writes.contains {
                if case .delete = $0.action { true } else { false }
            }
        }
        #expect(deletes(owner: "mine", policy: .delete))
        #expect(!deletes(owner: "mine", policy: .retain))
        #expect(!deletes(owner: "mine", policy: .delete, versionOnServer: "2"))
        #expect(!deletes(owner: "another's", policy: .delete))
        #expect(!deletes(owner: "mine", policy: .delete, driver: "other.example"))
    }
}

extension Simulation {
    /// Has a node's driver answer a method with this code from now on.
    fileprivate mutating func answer(_ method: String, on node: String, with code: GRPCCode) {
        self.metrics["/api/v1/nodes/\(node)/proxy/csi/\(method)"] = [
            "code": .integer(Int64(code.rawValue)), "message": "no", "response": "",
        ]
    }
}
