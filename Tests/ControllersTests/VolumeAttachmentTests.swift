import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// Which volumes are to be attached to which nodes.
struct VolumeAttachmentTests {
    /// A cluster with a bound volume of a driver.
    private func simulation(
        _ modes: [CoreV1.PersistentVolumeAccessMode] = ["ReadWriteOnce"],
        attachRequired: Bool? = nil
    ) -> Simulation {
        var simulation = Simulation([VolumeAttachmentController()])
        if let attachRequired {
            simulation.create(
                StorageV1.CSIDriver {
                    $0.metadata.name = "d"
                    $0.spec.attachRequired = attachRequired
                }
            )
        }
        self.bind("pv", to: "claim", modes, &simulation)
        return simulation
    }

    private func bind(
        _ name: String,
        to claimName: String,
        _ modes: [CoreV1.PersistentVolumeAccessMode],
        _ simulation: inout Simulation
    ) {
        simulation.create(
            CoreV1.PersistentVolumeClaim {
                $0.metadata.namespace = "default"
                $0.metadata.name = claimName
                $0.metadata.uid = "uid-\(claimName)"
                $0.spec.volumeName = name
            }
        )
        let claim = simulation.world.get(CoreV1.PersistentVolumeClaim.self, Self.key(claimName))
        simulation.create(
            CoreV1.PersistentVolume {
                $0.metadata.name = name
                $0.spec.accessModes = modes
                $0.spec.claimRef = CoreV1.ObjectReference {
                    $0.namespace = "default"
                    $0.name = claimName
                    $0.uid = claim?.metadata.uid ?? ""
                }
                $0.spec.persistentVolumeSource.csi = CoreV1.CSIPersistentVolumeSource {
                    $0.driver = "d"
                    $0.volumeHandle = "h"
                }
            }
        )
    }

    private static func key(_ name: String) -> ObjectKey { ObjectKey(namespace: "default", name: name) }

    private func run(_ name: String, on node: String, claim: String = "claim", _ simulation: inout Simulation) {
        simulation.create(
            CoreV1.Pod {
                $0.metadata.namespace = "default"
                $0.metadata.name = name
                $0.spec.nodeName = node
                $0.spec.volumes = [
                    CoreV1.Volume {
                        $0.name = "data"
                        $0.volumeSource.persistentVolumeClaim = CoreV1.PersistentVolumeClaimVolumeSource {
                            $0.claimName = claim
                        }
                    }
                ]
            }
        )
        simulation.settle()
    }

    private func nodes(_ simulation: Simulation) -> [String] {
        simulation.world.list(StorageV1.VolumeAttachment.self).map(\.spec.nodeName).sorted()
    }

    @Test func anISCSIVolumeIsOnOneNodeAtATime() {
        var simulation = self.simulation()
        simulation.change(CoreV1.PersistentVolume.self, ObjectKey(name: "pv")) {
            $0.spec.persistentVolumeSource.csi = nil
            $0.spec.persistentVolumeSource.iscsi = CoreV1.ISCSIPersistentVolumeSource { $0.lun = 1 }
        }
        self.run("one", on: "n1", &simulation)
        self.run("two", on: "n2", &simulation)
        #expect(self.nodes(simulation) == ["n1"])
    }

    @Test func aDiskThatIsWrittenIsNotSharedThroughAnotherVolume() {
        var simulation = self.simulation()
        self.bind("alias", to: "other", ["ReadOnlyMany"], &simulation)
        self.run("one", on: "n1", &simulation)
        self.run("two", on: "n2", claim: "other", &simulation)
        #expect(self.nodes(simulation) == ["n1"])
        // The attacher takes its time to detach.
        for attachment in simulation.world.list(StorageV1.VolumeAttachment.self) {
            simulation.change(StorageV1.VolumeAttachment.self, ObjectKey(attachment.metadata)) {
                $0.metadata.finalizers = ["example.org/attacher"]
            }
        }
        simulation.delete(CoreV1.Pod.resource, Self.key("one"))
        simulation.settle()
        #expect(self.nodes(simulation) == ["n1"])
    }

    @Test func aDriverThatComesToNeedAttachingGetsAttachments() {
        var simulation = self.simulation(attachRequired: false)
        self.run("one", on: "n1", &simulation)
        #expect(self.nodes(simulation).isEmpty)
        simulation.change(StorageV1.CSIDriver.self, ObjectKey(name: "d")) { $0.spec.attachRequired = true }
        simulation.settle()
        #expect(self.nodes(simulation) == ["n1"])
    }

    @Test func twoVolumesOfOneDiskAreOnOneNodeAtATime() {
        var simulation = self.simulation()
        self.bind("alias", to: "other", ["ReadWriteOnce"], &simulation)
        self.run("one", on: "n1", &simulation)
        self.run("two", on: "n1", claim: "other", &simulation)
        self.run("three", on: "n2", claim: "other", &simulation)
        #expect(self.nodes(simulation) == ["n1"])
        for (pod, node) in [("one", "n1"), ("two", "n2")] {
            simulation.delete(CoreV1.Pod.resource, Self.key(pod))
            simulation.settle()
            #expect(self.nodes(simulation) == [node])
        }
    }

    /// Keys are reconciled at the same time, each before the cache has the writes of the others.
    @Test func oneKeyDecidesAboutADisk() {
        var simulation = self.simulation()
        self.bind("alias", to: "other", ["ReadWriteOnce"], &simulation)
        self.run("one", on: "n1", &simulation)
        self.run("two", on: "n2", claim: "other", &simulation)
        for attachment in simulation.world.list(StorageV1.VolumeAttachment.self) {
            simulation.remove(StorageV1.VolumeAttachment.resource, ObjectKey(attachment.metadata))
        }
        let writes = ["alias", "pv"].flatMap { name in
            VolumeAttachmentController().reconcile(ObjectKey(name: name), simulation.world, now: simulation.now).writes
        }
        #expect(writes.count == 1)
    }

    @Test func aVolumeFollowsItsPods() {
        var simulation = self.simulation()
        self.run("waiting", on: "", &simulation)
        #expect(self.nodes(simulation).isEmpty)
        self.run("one", on: "n1", &simulation)
        self.run("two", on: "n2", &simulation)
        // The second node waits until the first has let go.
        #expect(self.nodes(simulation) == ["n1"])
        let attachment = simulation.world.list(StorageV1.VolumeAttachment.self).first
        // The SHA-256 of "hdn1": handle, driver, node.
        #expect(
            attachment?.metadata.name
                == "csi-8e3bb36fda804646cae96ea9b03b4b77d9b692e45ea0ddda23cccc30a6b1c3fe"
        )
        #expect(attachment?.spec.attacher == "d")
        #expect(attachment?.spec.source.persistentVolumeName == "pv")
        #expect(simulation.events.last?.hasSuffix(#"volume "pv" Volume is already used by pod(s) one"#) == true)
        simulation.delete(CoreV1.Pod.resource, Self.key("one"))
        simulation.settle()
        #expect(self.nodes(simulation) == ["n2"])
        simulation.delete(CoreV1.PersistentVolume.resource, ObjectKey(name: "pv"))
        simulation.settle()
        #expect(self.nodes(simulation).isEmpty)
    }

    /// A cluster in which n1 has mounted the volume for the pod `one`, and n2 waits for it.
    private func contested() -> Simulation {
        var simulation = self.simulation()
        var node = CoreV1.Node()
        node.metadata.name = "n1"
        node.status.volumesInUse = ["kubernetes.io/csi/d^h"]
        node.status.conditions = [
            CoreV1.NodeCondition {
                $0.type = .ready
                $0.status = .true
            }
        ]
        simulation.create(node)
        self.run("one", on: "n1", &simulation)
        self.run("two", on: "n2", &simulation)
        return simulation
    }

    @Test(arguments: [true, false]) func aVolumeMovesOnceItIsUnmounted(isDeletedByForce: Bool) {
        var simulation = self.contested()
        if isDeletedByForce {
            simulation.delete(CoreV1.Pod.resource, Self.key("one"))
        } else {
            simulation.change(CoreV1.Pod.self, Self.key("one")) { $0.status.phase = "Succeeded" }
        }
        simulation.advance(by: .seconds(3600))
        simulation.settle()
        #expect(self.nodes(simulation) == ["n1"])
        simulation.change(CoreV1.Node.self, ObjectKey(name: "n1")) { $0.status.volumesInUse = [] }
        simulation.settle()
        #expect(self.nodes(simulation) == ["n2"])
    }

    @Test(arguments: [true, false]) func aFailedNodeLosesTheVolumeOfADeletedPod(isOutOfService: Bool) {
        var simulation = self.contested()
        simulation.delete(CoreV1.Pod.resource, Self.key("one"))
        simulation.change(CoreV1.Node.self, ObjectKey(name: "n1")) { [now = simulation.now] node in
            node.status.conditions[0].status = .unknown
            node.status.conditions[0].lastTransitionTime = MetaV1.Time(now)
            if isOutOfService { node.spec.taints = [CoreV1.Taint { $0.key = "node.kubernetes.io/out-of-service" }] }
        }
        simulation.advance(by: .seconds(359))
        simulation.settle()
        #expect(self.nodes(simulation) == [isOutOfService ? "n2" : "n1"])
        simulation.advance(by: .seconds(1))
        simulation.settle()
        #expect(self.nodes(simulation) == ["n2"])
    }

    @Test func aMountedVolumeOutlastsItsObjectOnANodeThatIsNotReady() {
        var simulation = self.contested()
        simulation.change(CoreV1.Node.self, ObjectKey(name: "n1")) { $0.status.conditions[0].status = .false }
        simulation.delete(CoreV1.PersistentVolume.resource, ObjectKey(name: "pv"))
        simulation.settle()
        #expect(self.nodes(simulation) == ["n1"])
    }

    @Test func aDriversErrorIsShownWithThePod() throws {
        var simulation = self.simulation()
        self.run("one", on: "n1", &simulation)
        let attachment = try #require(simulation.world.list(StorageV1.VolumeAttachment.self).first)
        simulation.change(StorageV1.VolumeAttachment.self, ObjectKey(attachment.metadata)) {
            $0.status.attachError = StorageV1.VolumeError { $0.message = "no disk" }
        }
        simulation.settle()
        #expect(simulation.events.last?.hasSuffix(#"AttachVolume.Attach failed for volume "pv" : no disk"#) == true)
    }

    @Test func sharedVolumesAreOnAllNodes() {
        var simulation = self.simulation(["ReadWriteMany"], attachRequired: true)
        self.run("one", on: "n1", &simulation)
        self.run("two", on: "n2", &simulation)
        #expect(self.nodes(simulation) == ["n1", "n2"])
    }

    @Test func attachmentsOfOthersAreLeftAlone() {
        var simulation = self.simulation()
        simulation.create(
            StorageV1.VolumeAttachment {
                $0.metadata.name = "by-hand"
                $0.spec.attacher = "d"
                $0.spec.nodeName = "n9"
                $0.spec.source.persistentVolumeName = "pv"
            }
        )
        simulation.settle()
        #expect(self.nodes(simulation) == ["n9"])
        self.run("one", on: "n1", &simulation)
        #expect(self.nodes(simulation) == ["n1", "n9"])
        simulation.delete(CoreV1.PersistentVolume.resource, ObjectKey(name: "pv"))
        simulation.settle()
        #expect(self.nodes(simulation) == ["n9"])
    }

    @Test func attachmentsGoWhenTheirDriverTurnsOutToNeedNone() {
        var simulation = self.simulation()
        self.run("one", on: "n1", &simulation)
        #expect(self.nodes(simulation) == ["n1"])
        simulation.create(
            StorageV1.CSIDriver {
                $0.metadata.name = "d"
                $0.spec.attachRequired = false
            }
        )
        simulation.settle()
        #expect(self.nodes(simulation).isEmpty)
    }

    @Test func driversThatAttachNothingAreLeftAlone() {
        var simulation = self.simulation(attachRequired: false)
        self.run("one", on: "n1", &simulation)
        #expect(self.nodes(simulation).isEmpty)
    }
}
