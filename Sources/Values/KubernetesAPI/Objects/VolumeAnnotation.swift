/// The annotations by which the parts that deal with persistent volumes understand each other.
package enum VolumeAnnotation {
    /// Either of these, set to "true", marks the default StorageClass.
    package static let defaultClass = [
        "storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class",
    ]
    /// A claim has its volume, whatever may become of that.
    package static let bindCompleted = "pv.kubernetes.io/bind-completed"
    /// The controller chose the other side, so it may let go of it again.
    package static let boundByController = "pv.kubernetes.io/bound-by-controller"
    /// The annotation naming the provisioner that created a volume and will delete it.
    package static let provisionedBy = "pv.kubernetes.io/provisioned-by"
    /// The node of the pod that waits for a claim.
    package static let selectedNode = "volume.kubernetes.io/selected-node"
    /// The annotation naming the provisioner that should create a volume for a claim.
    package static let storageProvisioner = "volume.kubernetes.io/storage-provisioner"
    /// The same, as older provisioners read it.
    package static let betaStorageProvisioner = "volume.beta.kubernetes.io/storage-provisioner"

    /// The storage class of a claim or volume, as it was named before `storageClassName`; it takes precedence.
    package static let betaStorageClass = "volume.beta.kubernetes.io/storage-class"
}

extension StorageV1.StorageClass {
    /// True if it is marked as the class of claims that name none.
    package var isDefault: Bool { VolumeAnnotation.defaultClass.contains { self.metadata.annotations[$0] == "true" } }
}
