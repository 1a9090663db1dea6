import ControllerRuntime
import Controllers
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// Claims of volumes that live as long as their pods.
struct EphemeralVolumeTests {
    private typealias Claim = CoreV1.PersistentVolumeClaim

    private static let key = ObjectKey(namespace: "default", name: "web-data")

    private static func pod(_ uid: String) -> CoreV1.Pod {
        CoreV1.Pod {
            $0.metadata.namespace = "default"
            $0.metadata.name = "web"
            $0.metadata.uid = uid
            $0.spec.volumes = [
                CoreV1.Volume { $0.name = "other" },
                CoreV1.Volume {
                    $0.name = "data"
                    $0.volumeSource.ephemeral = CoreV1.EphemeralVolumeSource {
                        $0.volumeClaimTemplate = CoreV1.PersistentVolumeClaimTemplate {
                            $0.metadata.labels = ["a": "b"]
                            $0.metadata.annotations = ["c": "d"]
                            $0.spec.accessModes = ["ReadWriteOnce"]
                            $0.spec.storageClassName = "fast"
                        }
                    }
                },
            ]
        }
    }

    @Test func aPodOwnsTheClaimThatIsMadeForIt() {
        var simulation = Simulation([EphemeralVolumeController()])
        simulation.create(Self.pod("u1"))
        simulation.run()
        let pod = simulation.world.get(CoreV1.Pod.self, ObjectKey(namespace: "default", name: "web"))
        let claim = simulation.world.get(Claim.self, Self.key)
        #expect(claim?.metadata.labels == ["a": "b"])
        #expect(claim?.metadata.annotations == ["c": "d"])
        #expect(claim?.spec.storageClassName == "fast")
        let owner = claim?.metadata.ownerReferences.first
        #expect(owner?.uid == pod?.metadata.uid && owner?.kind == "Pod" && owner?.apiVersion == "v1")
        #expect(owner?.controller == true && owner?.blockOwnerDeletion == true)
        #expect(simulation.world.list(Claim.self).count == 1)
        // As long as the pod is there, its claim is.
        simulation.delete(Claim.resource, Self.key)
        simulation.run()
        #expect(simulation.world.get(Claim.self, Self.key) != nil)
    }

    @Test func aPodProtectsItsClaimOnlyUntilItHasShutDown() {
        var simulation = Simulation([EphemeralVolumeController(), ClaimProtectionController()])
        var pod = Self.pod("u1")
        pod.spec.nodeName = "n"
        simulation.create(pod)
        simulation.run()
        simulation.delete(Claim.resource, Self.key)
        simulation.settle()
        #expect(simulation.world.get(Claim.self, Self.key) != nil)
        simulation.delete(CoreV1.Pod.resource, ObjectKey(pod.metadata), finalizer: "foregroundDeletion")
        simulation.settle()
        #expect(simulation.world.get(Claim.self, Self.key) == nil)
    }

    @Test func somebodyElsesClaimIsLeftAlone() {
        var simulation = Simulation([EphemeralVolumeController()])
        simulation.create(
            Claim {
                $0.metadata.namespace = "default"
                $0.metadata.name = "web-data"
            }
        )
        simulation.create(Self.pod("u1"))
        simulation.run()
        #expect(simulation.world.get(Claim.self, Self.key)?.metadata.ownerReferences.isEmpty == true)
        #expect(
            simulation.events == [
                "FailedBinding: ephemeral volume data: "
                    + "PVC default/web-data was not created for pod default/web (pod is not owner)"
            ]
        )
        simulation.delete(Claim.resource, Self.key)
        simulation.run()
        #expect(simulation.world.get(Claim.self, Self.key)?.metadata.ownerReferences.count == 1)
    }
}
