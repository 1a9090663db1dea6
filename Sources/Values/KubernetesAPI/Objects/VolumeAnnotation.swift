/// The annotations through which components coordinate their work on PVs and PVCs.
package enum VolumeAnnotation {
    /// Either of these, set to "true", marks the default StorageClass.
    package static let defaultClass = [
        "storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class",
    ]
    /// The annotation that marks a PVC as bound, whatever happens to its PV later.
    package static let bindCompleted = "pv.kubernetes.io/bind-completed"
    /// The annotation that marks a binding as made by the controller, which may therefore undo it.
    package static let boundByController = "pv.kubernetes.io/bound-by-controller"
    /// The annotation naming the provisioner that created a volume and will delete it.
    package static let provisionedBy = "pv.kubernetes.io/provisioned-by"
    /// The annotation naming the node selected for the pod that waits for a PVC.
    package static let selectedNode = "volume.kubernetes.io/selected-node"
    /// The annotation naming the provisioner that should create a volume for a claim.
    package static let storageProvisioner = "volume.kubernetes.io/storage-provisioner"
    /// The beta form of `storageProvisioner`, which older provisioners read.
    package static let betaStorageProvisioner = "volume.beta.kubernetes.io/storage-provisioner"

    /// The legacy annotation for the StorageClass of a PVC or PV. It takes precedence over `storageClassName`.
    package static let betaStorageClass = "volume.beta.kubernetes.io/storage-class"
}

extension StorageV1.StorageClass {
    /// True for the default StorageClass, which applies to PVCs that name no class.
    package var isDefault: Bool { VolumeAnnotation.defaultClass.contains { self.metadata.annotations[$0] == "true" } }
}
