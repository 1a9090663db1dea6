internal import Controllers
internal import DesiredObjects
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import NodeState

/// The objects for dynamic provisioning: the local driver's CSIDriver and StorageClass.
enum StorageObjects {
    private static let className = StorageV1.StorageClass.localName

    /// Returns the objects. Only changes that would keep the driver from working are reverted.
    static func all(_ layout: ClusterLayout) -> [DesiredObject] {
        let restored = try? Int64(FileStatus(ClusterLayout.restoreMark(in: layout.store)).modifiedSeconds)
        let driver = StorageV1.CSIDriver {
            $0.metadata.name = LocalCSIDriver.name
            $0.spec.attachRequired = false
            $0.spec.fsGroupPolicy = .file
        }
        return [
            DesiredObject(driver.noting(restoreAt: restored)) {
                $0.spec.attachRequired == false ? $0.noting(restoreAt: restored) : nil
            },
            .unlessPresent(Self.className, make: Self.storageClass(beside:)),
        ]
    }

    /// Returns the StorageClass, which is the default only if no other class is.
    static func storageClass(beside classes: [StorageV1.StorageClass]) -> StorageV1.StorageClass {
        StorageV1.StorageClass {
            $0.metadata.name = Self.className
            if !classes.contains(where: \.isDefault) {
                $0.metadata.annotations[VolumeAnnotation.defaultClass[0]] = "true"
            }
            $0.provisioner = LocalCSIDriver.name
            $0.volumeBindingMode = .waitForFirstConsumer
            $0.allowVolumeExpansion = true
        }
    }
}
