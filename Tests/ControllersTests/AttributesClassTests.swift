import Controllers
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// VolumeAttributesClasses, as far as they are not the business of a driver's own sidecars.
struct AttributesClassTests {
    private typealias AttributesClass = StorageV1.VolumeAttributesClass

    private let key = ObjectKey(namespace: "ns", name: "data")
    private let claim = CoreV1.PersistentVolumeClaim {
        $0.metadata.namespace = "ns"
        $0.metadata.name = "data"
        $0.spec.volumeAttributesClassName = "gold"
    }

    @Test func aClassInUseOutlivesItsDeletion() {
        var simulation = Simulation([AttributesClassProtectionController()])
        let gold = ObjectKey(name: "gold")
        func isHeld() -> Bool {
            simulation.settle()
            return simulation.world.get(AttributesClass.self, gold)?.metadata.finalizers
                == ["kubernetes.io/vac-protection"]
        }
        simulation.create(AttributesClass { $0.metadata.name = "gold" })
        simulation.create(self.claim)
        #expect(isHeld())
        simulation.delete(AttributesClass.resource, gold)
        #expect(isHeld())
        simulation.change(CoreV1.PersistentVolumeClaim.self, self.key) {
            $0.spec.volumeAttributesClassName = "silver"
            $0.status.currentVolumeAttributesClassName = "gold"
        }
        #expect(isHeld())
        simulation.change(CoreV1.PersistentVolumeClaim.self, self.key) {
            $0.status.currentVolumeAttributesClassName = "silver"
        }
        #expect(!isHeld())
    }

    @Test func aClaimIsBoundToAVolumeOfItsClass() {
        var simulation = Simulation([VolumeBinderController()])
        for (name, attributes) in [("a", nil), ("b", "silver"), ("c", "gold")] {
            simulation.create(
                CoreV1.PersistentVolume {
                    $0.metadata.name = name
                    $0.spec.volumeAttributesClassName = attributes
                }
            )
        }
        simulation.settle()
        simulation.create(self.claim)
        simulation.settle()
        let bound = simulation.world.get(CoreV1.PersistentVolumeClaim.self, self.key)
        #expect(bound?.spec.volumeName == "c")
        #expect(bound?.status.currentVolumeAttributesClassName == "gold")
    }
}
