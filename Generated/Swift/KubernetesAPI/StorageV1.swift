// Made by protoc-gen-martlet from kubernetes/storage/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.storage.v1.
@usableFromInline package enum StorageV1 {}

extension StorageV1 {
    /// The values of `CSIDriverSpec.volumeLifecycleModes`.
    @usableFromInline package struct VolumeLifecycleMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var persistent: Self { Self(rawValue: "Persistent") }
        @inlinable package static var ephemeral: Self { Self(rawValue: "Ephemeral") }
    }

    /// The values of `CSIDriverSpec.fsGroupPolicy`.
    @usableFromInline package struct FSGroupPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var readWriteOnceWithFSType: Self { Self(rawValue: "ReadWriteOnceWithFSType") }
        @inlinable package static var file: Self { Self(rawValue: "File") }
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
    }

    /// The values of `StorageClass.volumeBindingMode`.
    @usableFromInline package struct VolumeBindingMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var immediate: Self { Self(rawValue: "Immediate") }
        @inlinable package static var waitForFirstConsumer: Self { Self(rawValue: "WaitForFirstConsumer") }
    }

    /// Tells the cluster how to deal with a CSI driver. Its name is the driver's.
    ///
    /// k8s.io.api.storage.v1.CSIDriver
    package struct CSIDriver: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1311) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the driver needs and can do.
        package var spec: StorageV1.CSIDriverSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of CSIDriver objects.
    ///
    /// k8s.io.api.storage.v1.CSIDriverList
    package struct CSIDriverList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1312) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [StorageV1.CSIDriver] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What a CSI driver needs and can do.
    ///
    /// k8s.io.api.storage.v1.CSIDriverSpec
    package struct CSIDriverSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1313) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether volumes must be attached to a node before use. true by default. It cannot be changed.
        package var attachRequired: Bool? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Whether the driver is told which pod a volume is mounted for. false by default.
        package var podInfoOnMount: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Persistent for volumes with a claim, the default; Ephemeral for volumes within a pod. It cannot be changed.
        package var volumeLifecycleModes: [StorageV1.VolumeLifecycleMode] {
            get { self.underlying[list: 3].map(StorageV1.VolumeLifecycleMode.init(rawValue:)) }
            set { self.underlying[list: 3] = newValue.map { $0.rawValue } }
        }
        /// Whether pods are placed by the room that the driver reports in CSIStorageCapacity objects. false by default.
        package var storageCapacity: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Whether the owner of files is set to a pod's fsGroup: ReadWriteOnceWithFSType, the default, File for always,
        /// or None.
        package var fsGroupPolicy: StorageV1.FSGroupPolicy? {
            get { self.underlying[optional: 5].map(StorageV1.FSGroupPolicy.init(rawValue:)) }
            set { self.underlying[optional: 5] = newValue?.rawValue }
        }
        /// Tokens of the pod's ServiceAccount that the driver gets when it mounts a volume.
        package var tokenRequests: [StorageV1.TokenRequest] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Whether the driver is called again from time to time for mounted volumes. false by default.
        package var requiresRepublish: Bool? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// Whether the driver can mount volumes with a label of SELinux. false by default.
        package var seLinuxMount: Bool? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// How often the kubelet asks the driver anew how many volumes the node can attach. At least 10; never when not
        /// set.
        package var nodeAllocatableUpdatePeriodSeconds: Int64? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// Passes the tokens of `tokenRequests` among the secrets of NodePublishVolume, and not in its volume context.
        package var serviceAccountTokenInSecrets: Bool? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Keeps pods with the driver's volumes off the nodes on which it is not registered.
        package var preventPodSchedulingIfMissing: Bool? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
    }

    /// The CSI drivers on a node. Its name is the node's.
    ///
    /// k8s.io.api.storage.v1.CSINode
    package struct CSINode: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1314) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The drivers.
        package var spec: StorageV1.CSINodeSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// One CSI driver on a node.
    ///
    /// k8s.io.api.storage.v1.CSINodeDriver
    package struct CSINodeDriver: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1315) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The driver's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name that the driver has for the node.
        package var nodeID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The labels of nodes by which the driver tells places apart.
        package var topologyKeys: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// How many volumes of the driver the node can take.
        package var allocatable: StorageV1.VolumeNodeResources? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A list of CSINode objects.
    ///
    /// k8s.io.api.storage.v1.CSINodeList
    package struct CSINodeList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1316) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [StorageV1.CSINode] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The CSI drivers on a node.
    ///
    /// k8s.io.api.storage.v1.CSINodeSpec
    package struct CSINodeSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1317) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The drivers.
        package var drivers: [StorageV1.CSINodeDriver] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// How much room there is for new volumes of a class in one place.
    ///
    /// k8s.io.api.storage.v1.CSIStorageCapacity
    package struct CSIStorageCapacity: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1318) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The place, by the labels of its nodes. Empty for all nodes, and none at all when not set.
        package var nodeTopology: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The class.
        package var storageClassName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How much room there is in all.
        package var capacity: Resource.Quantity? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// How large one volume can be.
        package var maximumVolumeSize: Resource.Quantity? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A list of CSIStorageCapacity objects.
    ///
    /// k8s.io.api.storage.v1.CSIStorageCapacityList
    package struct CSIStorageCapacityList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1319) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [StorageV1.CSIStorageCapacity] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A kind of storage, with the provisioner that makes its volumes.
    ///
    /// k8s.io.api.storage.v1.StorageClass
    package struct StorageClass: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1320) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the provisioner.
        package var provisioner: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Further properties of the volumes, for the provisioner.
        package var parameters: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        /// What happens to a volume when its claim is deleted: Delete, the default, or Retain.
        package var reclaimPolicy: CoreV1.PersistentVolumeReclaimPolicy? {
            get { self.underlying[optional: 4].map(CoreV1.PersistentVolumeReclaimPolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// Options for mounting the volumes. They are not checked.
        package var mountOptions: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// Whether claims may be enlarged. false by default.
        package var allowVolumeExpansion: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// Immediate, the default, makes a volume at once; WaitForFirstConsumer when a pod that uses it has been
        /// placed.
        package var volumeBindingMode: StorageV1.VolumeBindingMode? {
            get { self.underlying[optional: 7].map(StorageV1.VolumeBindingMode.init(rawValue:)) }
            set { self.underlying[optional: 7] = newValue?.rawValue }
        }
        /// The places in which volumes may be made. All when empty.
        package var allowedTopologies: [CoreV1.TopologySelectorTerm] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
    }

    /// A list of StorageClass objects.
    ///
    /// k8s.io.api.storage.v1.StorageClassList
    package struct StorageClassList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1321) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [StorageV1.StorageClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A token that a driver gets.
    ///
    /// k8s.io.api.storage.v1.TokenRequest
    package struct TokenRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1322) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Who the token is for. The API server when empty.
        package var audience: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many seconds the token is valid. An hour by default; at least 600.
        package var expirationSeconds: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A volume that is, or shall be, attached to a node.
    ///
    /// k8s.io.api.storage.v1.VolumeAttachment
    package struct VolumeAttachment: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1323) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The volume and the node.
        package var spec: StorageV1.VolumeAttachmentSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the volume is attached.
        package var status: StorageV1.VolumeAttachmentStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of VolumeAttachment objects.
    ///
    /// k8s.io.api.storage.v1.VolumeAttachmentList
    package struct VolumeAttachmentList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1324) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [StorageV1.VolumeAttachment] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The volume to attach. Just one member is set.
    ///
    /// k8s.io.api.storage.v1.VolumeAttachmentSource
    package struct VolumeAttachmentSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1325) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of a PersistentVolume.
        package var persistentVolumeName: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// A volume that has no object of its own. Only for volumes moved over to CSI.
        package var inlineVolumeSpec: CoreV1.PersistentVolumeSpec? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A volume and a node.
    ///
    /// k8s.io.api.storage.v1.VolumeAttachmentSpec
    package struct VolumeAttachmentSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1326) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The driver that does it.
        package var attacher: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The volume.
        package var source: StorageV1.VolumeAttachmentSource {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The node.
        package var nodeName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Whether a volume is attached.
    ///
    /// k8s.io.api.storage.v1.VolumeAttachmentStatus
    package struct VolumeAttachmentStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1327) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether the volume is attached.
        package var attached: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the driver told about the attachment, for mounting.
        package var attachmentMetadata: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// What went wrong last at attaching.
        package var attachError: StorageV1.VolumeError? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What went wrong last at detaching.
        package var detachError: StorageV1.VolumeError? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Settings of volumes that their CSI driver can change while they exist. A claim chooses a class by its name.
    ///
    /// k8s.io.api.storage.v1.VolumeAttributesClass
    package struct VolumeAttributesClass: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1328) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The CSI driver that understands the parameters. It cannot be changed.
        package var driverName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The settings, in the driver's terms: at least one. They cannot be changed; a claim moves to another class
        /// instead.
        package var parameters: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
    }

    /// A list of VolumeAttributesClass objects.
    ///
    /// k8s.io.api.storage.v1.VolumeAttributesClassList
    package struct VolumeAttributesClassList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1329) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [StorageV1.VolumeAttributesClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Something that went wrong with a volume.
    ///
    /// k8s.io.api.storage.v1.VolumeError
    package struct VolumeError: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1330) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// When it did.
        package var time: MetaV1.Time {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What it was. It must not hold secrets.
        package var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The gRPC status code that the driver answered.
        package var errorCode: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// How many volumes a node can take.
    ///
    /// k8s.io.api.storage.v1.VolumeNodeResources
    package struct VolumeNodeResources: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1331) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The number. No limit when not set.
        package var count: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

}
