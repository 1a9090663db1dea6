// Made by protoc-gen-martlet from kubernetes/storage/v1.proto. Do not edit.

/// The types of `k8s.io.api.storage.v1`.
public enum StorageV1 {}

extension StorageV1 {
    /// The values of `CSIDriverSpec.volumeLifecycleModes`.
    public struct VolumeLifecycleMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Persistent`.
        @inlinable public static var persistent: Self { Self(rawValue: "Persistent") }
        /// The value `Ephemeral`.
        @inlinable public static var ephemeral: Self { Self(rawValue: "Ephemeral") }
    }

    /// The values of `CSIDriverSpec.fsGroupPolicy`.
    public struct FSGroupPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ReadWriteOnceWithFSType`.
        @inlinable public static var readWriteOnceWithFSType: Self { Self(rawValue: "ReadWriteOnceWithFSType") }
        /// The value `File`.
        @inlinable public static var file: Self { Self(rawValue: "File") }
        /// The value `None`.
        @inlinable public static var noneValue: Self { Self(rawValue: "None") }
    }

    /// The values of `StorageClass.volumeBindingMode`.
    public struct VolumeBindingMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Immediate`.
        @inlinable public static var immediate: Self { Self(rawValue: "Immediate") }
        /// The value `WaitForFirstConsumer`.
        @inlinable public static var waitForFirstConsumer: Self { Self(rawValue: "WaitForFirstConsumer") }
    }

    /// The values of `StorageHealthCondition.status`.
    public struct StorageHealthConditionStatus: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `StorageUnreachable`.
        @inlinable public static var storageUnreachable: Self { Self(rawValue: "StorageUnreachable") }
        /// The value `StorageDegraded`.
        @inlinable public static var storageDegraded: Self { Self(rawValue: "StorageDegraded") }
    }

    /// Tells the cluster how to deal with a CSI driver. Its name is the driver's.
    ///
    /// k8s.io.api.storage.v1.CSIDriver
    public struct CSIDriver: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 787) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: StorageV1.CSIDriverSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the driver needs and can do.
        public var spec: StorageV1.CSIDriverSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of CSIDriver objects.
    ///
    /// k8s.io.api.storage.v1.CSIDriverList
    package struct CSIDriverList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 788) }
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
    public struct CSIDriverSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 789) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            attachRequired: Bool? = nil,
            podInfoOnMount: Bool? = nil,
            volumeLifecycleModes: [StorageV1.VolumeLifecycleMode] = [],
            storageCapacity: Bool? = nil,
            fsGroupPolicy: StorageV1.FSGroupPolicy? = nil,
            tokenRequests: [StorageV1.TokenRequest] = [],
            requiresRepublish: Bool? = nil,
            seLinuxMount: Bool? = nil,
            nodeAllocatableUpdatePeriodSeconds: Int64? = nil,
            serviceAccountTokenInSecrets: Bool? = nil,
            preventPodSchedulingIfMissing: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.attachRequired = attachRequired
            self.podInfoOnMount = podInfoOnMount
            self.volumeLifecycleModes = volumeLifecycleModes
            self.storageCapacity = storageCapacity
            self.fsGroupPolicy = fsGroupPolicy
            self.tokenRequests = tokenRequests
            self.requiresRepublish = requiresRepublish
            self.seLinuxMount = seLinuxMount
            self.nodeAllocatableUpdatePeriodSeconds = nodeAllocatableUpdatePeriodSeconds
            self.serviceAccountTokenInSecrets = serviceAccountTokenInSecrets
            self.preventPodSchedulingIfMissing = preventPodSchedulingIfMissing
        }
        /// Whether volumes must be attached to a node before use. true by default. It cannot be changed.
        public var attachRequired: Bool? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Whether the driver is told which pod a volume is mounted for. false by default.
        public var podInfoOnMount: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Persistent for volumes with a claim, the default; Ephemeral for volumes within a pod. It cannot be changed.
        public var volumeLifecycleModes: [StorageV1.VolumeLifecycleMode] {
            get { self.underlying[list: 3].map(StorageV1.VolumeLifecycleMode.init(rawValue:)) }
            set { self.underlying[list: 3] = newValue.map { $0.rawValue } }
        }
        /// Whether pods are placed by the room that the driver reports in CSIStorageCapacity objects. false by default.
        public var storageCapacity: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Whether the owner of files is set to a pod's fsGroup: ReadWriteOnceWithFSType, the default, File for always,
        /// or None.
        public var fsGroupPolicy: StorageV1.FSGroupPolicy? {
            get { self.underlying[optional: 5].map(StorageV1.FSGroupPolicy.init(rawValue:)) }
            set { self.underlying[optional: 5] = newValue?.rawValue }
        }
        /// Tokens of the pod's ServiceAccount that the driver gets when it mounts a volume.
        public var tokenRequests: [StorageV1.TokenRequest] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Whether the driver is called again from time to time for mounted volumes. false by default.
        public var requiresRepublish: Bool? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// Whether the driver can mount volumes with a label of SELinux. false by default.
        public var seLinuxMount: Bool? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// How often the kubelet asks the driver anew how many volumes the node can attach. At least 10; never when not
        /// set.
        public var nodeAllocatableUpdatePeriodSeconds: Int64? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// Passes the tokens of `tokenRequests` among the secrets of NodePublishVolume, and not in its volume context.
        public var serviceAccountTokenInSecrets: Bool? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Keeps pods with the driver's volumes off the nodes on which it is not registered.
        public var preventPodSchedulingIfMissing: Bool? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
    }

    /// The CSI drivers on a node. Its name is the node's.
    ///
    /// k8s.io.api.storage.v1.CSINode
    public struct CSINode: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 790) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: StorageV1.CSINodeSpec = .init(),
            status: StorageV1.CSINodeStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The drivers.
        public var spec: StorageV1.CSINodeSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The state of the node's drivers.
        public var status: StorageV1.CSINodeStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One CSI driver on a node.
    ///
    /// k8s.io.api.storage.v1.CSINodeDriver
    public struct CSINodeDriver: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 791) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            nodeID: String = "",
            topologyKeys: [String] = [],
            allocatable: StorageV1.VolumeNodeResources? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.nodeID = nodeID
            self.topologyKeys = topologyKeys
            self.allocatable = allocatable
        }
        /// The driver's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name that the driver has for the node.
        public var nodeID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The labels of nodes by which the driver tells places apart.
        public var topologyKeys: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// How many volumes of the driver the node can take.
        public var allocatable: StorageV1.VolumeNodeResources? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A list of CSINode objects.
    ///
    /// k8s.io.api.storage.v1.CSINodeList
    package struct CSINodeList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 792) }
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
    public struct CSINodeSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 793) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            drivers: [StorageV1.CSINodeDriver] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.drivers = drivers
        }
        /// The drivers.
        public var drivers: [StorageV1.CSINodeDriver] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// The state of a node's CSI drivers.
    ///
    /// k8s.io.api.storage.v1.CSINodeStatus
    public struct CSINodeStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 794) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            storageHealth: [StorageV1.StorageHealth] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.storageHealth = storageHealth
        }
        /// The health of the storage behind each driver.
        public var storageHealth: [StorageV1.StorageHealth] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// How much room there is for new volumes of a class in one place.
    ///
    /// k8s.io.api.storage.v1.CSIStorageCapacity
    public struct CSIStorageCapacity: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 795) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            nodeTopology: MetaV1.LabelSelector? = nil,
            storageClassName: String = "",
            capacity: Resource.Quantity? = nil,
            maximumVolumeSize: Resource.Quantity? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.nodeTopology = nodeTopology
            self.storageClassName = storageClassName
            self.capacity = capacity
            self.maximumVolumeSize = maximumVolumeSize
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The place, by the labels of its nodes. Empty for all nodes, and none at all when not set.
        public var nodeTopology: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The class.
        public var storageClassName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How much room there is in all.
        public var capacity: Resource.Quantity? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// How large one volume can be.
        public var maximumVolumeSize: Resource.Quantity? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A list of CSIStorageCapacity objects.
    ///
    /// k8s.io.api.storage.v1.CSIStorageCapacityList
    package struct CSIStorageCapacityList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 796) }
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
    public struct StorageClass: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 797) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            provisioner: String = "",
            parameters: [String: String] = [:],
            reclaimPolicy: CoreV1.PersistentVolumeReclaimPolicy? = nil,
            mountOptions: [String] = [],
            allowVolumeExpansion: Bool? = nil,
            volumeBindingMode: StorageV1.VolumeBindingMode? = nil,
            allowedTopologies: [CoreV1.TopologySelectorTerm] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.provisioner = provisioner
            self.parameters = parameters
            self.reclaimPolicy = reclaimPolicy
            self.mountOptions = mountOptions
            self.allowVolumeExpansion = allowVolumeExpansion
            self.volumeBindingMode = volumeBindingMode
            self.allowedTopologies = allowedTopologies
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the provisioner.
        public var provisioner: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Further properties of the volumes, for the provisioner.
        public var parameters: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        /// What happens to a volume when its claim is deleted: Delete, the default, or Retain.
        public var reclaimPolicy: CoreV1.PersistentVolumeReclaimPolicy? {
            get { self.underlying[optional: 4].map(CoreV1.PersistentVolumeReclaimPolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// Options for mounting the volumes. They are not checked.
        public var mountOptions: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// Whether claims may be enlarged. false by default.
        public var allowVolumeExpansion: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// Immediate, the default, makes a volume at once; WaitForFirstConsumer when a pod that uses it has been
        /// placed.
        public var volumeBindingMode: StorageV1.VolumeBindingMode? {
            get { self.underlying[optional: 7].map(StorageV1.VolumeBindingMode.init(rawValue:)) }
            set { self.underlying[optional: 7] = newValue?.rawValue }
        }
        /// The places in which volumes may be made. All when empty.
        public var allowedTopologies: [CoreV1.TopologySelectorTerm] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
    }

    /// A list of StorageClass objects.
    ///
    /// k8s.io.api.storage.v1.StorageClassList
    package struct StorageClassList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 798) }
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

    /// The health of the storage behind one driver, as a node sees it.
    ///
    /// k8s.io.api.storage.v1.StorageHealth
    public struct StorageHealth: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 799) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            healthConditions: [StorageV1.StorageHealthCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.healthConditions = healthConditions
        }
        /// The name of the driver.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The problems. Healthy storage has none.
        public var healthConditions: [StorageV1.StorageHealthCondition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A problem of a driver's storage.
    ///
    /// k8s.io.api.storage.v1.StorageHealthCondition
    public struct StorageHealthCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 800) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            status: StorageV1.StorageHealthConditionStatus = .unset,
            reason: String = "",
            message: String = "",
            accessMode: CoreV1.PersistentVolumeAccessMode? = nil,
            volumeMode: CoreV1.PersistentVolumeMode? = nil,
            lastTransitionTime: MetaV1.Time = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.status = status
            self.reason = reason
            self.message = message
            self.accessMode = accessMode
            self.volumeMode = volumeMode
            self.lastTransitionTime = lastTransitionTime
        }
        /// StorageUnreachable or StorageDegraded.
        public var status: StorageV1.StorageHealthConditionStatus {
            get { StorageV1.StorageHealthConditionStatus(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// One word in CamelCase, for programs, on the problem.
        public var reason: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// A sentence, for people, on the problem.
        public var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The access mode that is affected, if not all are.
        public var accessMode: CoreV1.PersistentVolumeAccessMode? {
            get { self.underlying[optional: 4].map(CoreV1.PersistentVolumeAccessMode.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// The volume mode that is affected, if not both are.
        public var volumeMode: CoreV1.PersistentVolumeMode? {
            get { self.underlying[optional: 5].map(CoreV1.PersistentVolumeMode.init(rawValue:)) }
            set { self.underlying[optional: 5] = newValue?.rawValue }
        }
        /// When the problem began.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A token that a driver gets.
    ///
    /// k8s.io.api.storage.v1.TokenRequest
    public struct TokenRequest: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 801) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            audience: String = "",
            expirationSeconds: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.audience = audience
            self.expirationSeconds = expirationSeconds
        }
        /// Who the token is for. The API server when empty.
        public var audience: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many seconds the token is valid. An hour by default; at least 600.
        public var expirationSeconds: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A volume that is, or shall be, attached to a node.
    ///
    /// k8s.io.api.storage.v1.VolumeAttachment
    public struct VolumeAttachment: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 802) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: StorageV1.VolumeAttachmentSpec = .init(),
            status: StorageV1.VolumeAttachmentStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The volume and the node.
        public var spec: StorageV1.VolumeAttachmentSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the volume is attached.
        public var status: StorageV1.VolumeAttachmentStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of VolumeAttachment objects.
    ///
    /// k8s.io.api.storage.v1.VolumeAttachmentList
    package struct VolumeAttachmentList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 803) }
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
    public struct VolumeAttachmentSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 804) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            persistentVolumeName: String? = nil,
            inlineVolumeSpec: CoreV1.PersistentVolumeSpec? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.persistentVolumeName = persistentVolumeName
            self.inlineVolumeSpec = inlineVolumeSpec
        }
        /// The name of a PersistentVolume.
        public var persistentVolumeName: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// A volume that has no object of its own. Only for volumes moved over to CSI.
        public var inlineVolumeSpec: CoreV1.PersistentVolumeSpec? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A volume and a node.
    ///
    /// k8s.io.api.storage.v1.VolumeAttachmentSpec
    public struct VolumeAttachmentSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 805) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            attacher: String = "",
            source: StorageV1.VolumeAttachmentSource = .init(),
            nodeName: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.attacher = attacher
            self.source = source
            self.nodeName = nodeName
        }
        /// The driver that does it.
        public var attacher: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The volume.
        public var source: StorageV1.VolumeAttachmentSource {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The node.
        public var nodeName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Whether a volume is attached.
    ///
    /// k8s.io.api.storage.v1.VolumeAttachmentStatus
    public struct VolumeAttachmentStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 806) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            attached: Bool = false,
            attachmentMetadata: [String: String] = [:],
            attachError: StorageV1.VolumeError? = nil,
            detachError: StorageV1.VolumeError? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.attached = attached
            self.attachmentMetadata = attachmentMetadata
            self.attachError = attachError
            self.detachError = detachError
        }
        /// Whether the volume is attached.
        public var attached: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the driver told about the attachment, for mounting.
        public var attachmentMetadata: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// What went wrong last at attaching.
        public var attachError: StorageV1.VolumeError? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What went wrong last at detaching.
        public var detachError: StorageV1.VolumeError? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Settings of volumes that their CSI driver can change while they exist. A claim chooses a class by its name.
    ///
    /// k8s.io.api.storage.v1.VolumeAttributesClass
    public struct VolumeAttributesClass: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 807) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            driverName: String = "",
            parameters: [String: String] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.driverName = driverName
            self.parameters = parameters
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The CSI driver that understands the parameters. It cannot be changed.
        public var driverName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The settings, in the driver's terms: at least one. They cannot be changed; a claim moves to another class
        /// instead.
        public var parameters: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
    }

    /// A list of VolumeAttributesClass objects.
    ///
    /// k8s.io.api.storage.v1.VolumeAttributesClassList
    package struct VolumeAttributesClassList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 808) }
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
    public struct VolumeError: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 809) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            time: MetaV1.Time = .init(),
            message: String = "",
            errorCode: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.time = time
            self.message = message
            self.errorCode = errorCode
        }
        /// When it did.
        public var time: MetaV1.Time {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What it was. It must not hold secrets.
        public var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The gRPC status code that the driver answered.
        public var errorCode: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// How many volumes a node can take.
    ///
    /// k8s.io.api.storage.v1.VolumeNodeResources
    public struct VolumeNodeResources: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 810) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            count: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.count = count
        }
        /// The number. No limit when not set.
        public var count: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

}
