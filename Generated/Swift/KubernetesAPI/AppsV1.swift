// Made by protoc-gen-martlet from kubernetes/apps/v1.proto. Do not edit.

/// The types of `k8s.io.api.apps.v1`.
public enum AppsV1 {}

extension AppsV1 {
    /// The values of `DaemonSetUpdateStrategy.type`, `StatefulSetUpdateStrategy.type`.
    public struct UpdateStrategyType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `RollingUpdate`.
        @inlinable public static var rollingUpdate: Self { Self(rawValue: "RollingUpdate") }
        /// The value `OnDelete`.
        @inlinable public static var onDelete: Self { Self(rawValue: "OnDelete") }
    }

    /// The values of `DeploymentCondition.type`.
    public struct DeploymentConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Available`.
        @inlinable public static var available: Self { Self(rawValue: "Available") }
        /// The value `Progressing`.
        @inlinable public static var progressing: Self { Self(rawValue: "Progressing") }
        /// The value `ReplicaFailure`.
        @inlinable public static var replicaFailure: Self { Self(rawValue: "ReplicaFailure") }
    }

    /// The values of `DeploymentStrategy.type`.
    public struct DeploymentStrategyType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Recreate`.
        @inlinable public static var recreate: Self { Self(rawValue: "Recreate") }
        /// The value `RollingUpdate`.
        @inlinable public static var rollingUpdate: Self { Self(rawValue: "RollingUpdate") }
    }

    /// The values of `StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted`,
    /// `StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled`.
    public struct PersistentVolumeClaimRetentionPolicyType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Retain`.
        @inlinable public static var retain: Self { Self(rawValue: "Retain") }
        /// The value `Delete`.
        @inlinable public static var delete: Self { Self(rawValue: "Delete") }
    }

    /// The values of `StatefulSetSpec.podManagementPolicy`.
    public struct PodManagementPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `OrderedReady`.
        @inlinable public static var orderedReady: Self { Self(rawValue: "OrderedReady") }
        /// The value `Parallel`.
        @inlinable public static var parallel: Self { Self(rawValue: "Parallel") }
    }

    /// An unchangeable copy of a workload's template, to which the workload can be rolled back. Made by the controllers
    /// of StatefulSet and DaemonSet.
    ///
    /// k8s.io.api.apps.v1.ControllerRevision
    public struct ControllerRevision: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 388) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            data: APIRuntime.RawExtension = .init(),
            revision: Int64 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.data = data
            self.revision = revision
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The copy.
        public var data: APIRuntime.RawExtension {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the copy among those of its workload. It grows with each.
        public var revision: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of ControllerRevision objects.
    ///
    /// k8s.io.api.apps.v1.ControllerRevisionList
    package struct ControllerRevisionList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 389) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AppsV1.ControllerRevision] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Keeps one pod on each node that matches the template.
    ///
    /// k8s.io.api.apps.v1.DaemonSet
    public struct DaemonSet: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 390) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AppsV1.DaemonSetSpec = .init(),
            status: AppsV1.DaemonSetStatus = .init()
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
        /// The pods that are wanted on the nodes, and how changes to them roll out.
        public var spec: AppsV1.DaemonSetSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many nodes should run the pod, and how many do.
        public var status: AppsV1.DaemonSetStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a DaemonSet.
    ///
    /// k8s.io.api.apps.v1.DaemonSetCondition
    public struct DaemonSetCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 391) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: String = "",
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of DaemonSet objects.
    ///
    /// k8s.io.api.apps.v1.DaemonSetList
    package struct DaemonSetList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 392) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AppsV1.DaemonSet] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The pods that a DaemonSet wants.
    ///
    /// k8s.io.api.apps.v1.DaemonSetSpec
    public struct DaemonSetSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 393) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            selector: MetaV1.LabelSelector? = nil,
            template: CoreV1.PodTemplateSpec = .init(),
            updateStrategy: AppsV1.DaemonSetUpdateStrategy = .init(),
            minReadySeconds: Int32 = 0,
            revisionHistoryLimit: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.selector = selector
            self.template = template
            self.updateStrategy = updateStrategy
            self.minReadySeconds = minReadySeconds
            self.revisionHistoryLimit = revisionHistoryLimit
        }
        /// Which pods belong to the set. It must match the template's labels, and cannot be changed.
        public var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What the pods are made from. A pod is put on every node that its node selector, affinity and tolerations
        /// allow. The only restartPolicy is Always.
        public var template: CoreV1.PodTemplateSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How running pods are replaced when the template changes.
        public var updateStrategy: AppsV1.DaemonSetUpdateStrategy {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        public var minReadySeconds: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many old revisions are kept to roll back to. 10 by default; 0 keeps none.
        public var revisionHistoryLimit: Int32? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// How far a DaemonSet has got.
    ///
    /// k8s.io.api.apps.v1.DaemonSetStatus
    public struct DaemonSetStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 394) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            currentNumberScheduled: Int32 = 0,
            numberMisscheduled: Int32 = 0,
            desiredNumberScheduled: Int32 = 0,
            numberReady: Int32 = 0,
            observedGeneration: Int64 = 0,
            updatedNumberScheduled: Int32 = 0,
            numberAvailable: Int32 = 0,
            numberUnavailable: Int32 = 0,
            collisionCount: Int32? = nil,
            conditions: [AppsV1.DaemonSetCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.currentNumberScheduled = currentNumberScheduled
            self.numberMisscheduled = numberMisscheduled
            self.desiredNumberScheduled = desiredNumberScheduled
            self.numberReady = numberReady
            self.observedGeneration = observedGeneration
            self.updatedNumberScheduled = updatedNumberScheduled
            self.numberAvailable = numberAvailable
            self.numberUnavailable = numberUnavailable
            self.collisionCount = collisionCount
            self.conditions = conditions
        }
        /// Nodes that run the pod and should.
        public var currentNumberScheduled: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Nodes that run the pod and should not.
        public var numberMisscheduled: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Nodes that should run the pod.
        public var desiredNumberScheduled: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Nodes that should run the pod and have a ready one.
        public var numberReady: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The latest metadata.generation that the controller has acted on.
        public var observedGeneration: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Nodes that run a pod of the newest template.
        public var updatedNumberScheduled: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Nodes whose pod has been ready for minReadySeconds.
        public var numberAvailable: Int32 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// Nodes that should run the pod and have no available one.
        public var numberUnavailable: Int32 {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// How many times a generated name collided with one in use. The controller mixes it into the hash when it
        /// names new objects.
        public var collisionCount: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [AppsV1.DaemonSetCondition] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
    }

    /// How a DaemonSet replaces its pods.
    ///
    /// k8s.io.api.apps.v1.DaemonSetUpdateStrategy
    public struct DaemonSetUpdateStrategy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 395) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: AppsV1.UpdateStrategyType = .unset,
            rollingUpdate: AppsV1.RollingUpdateDaemonSet? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.rollingUpdate = rollingUpdate
        }
        /// RollingUpdate, the default, replaces pods node after node. OnDelete replaces a pod only after somebody
        /// deleted it.
        public var type: AppsV1.UpdateStrategyType {
            get { AppsV1.UpdateStrategyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The limits of a rolling update. Only with type RollingUpdate.
        public var rollingUpdate: AppsV1.RollingUpdateDaemonSet? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Keeps a number of pods of one template running, and replaces them step by step when the template changes.
    ///
    /// k8s.io.api.apps.v1.Deployment
    public struct Deployment: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 396) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AppsV1.DeploymentSpec = .init(),
            status: AppsV1.DeploymentStatus = .init()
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
        /// How many pods of which template are wanted, and how changes to them roll out.
        public var spec: AppsV1.DeploymentSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods there are, and how the rollout goes.
        public var status: AppsV1.DeploymentStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a Deployment.
    ///
    /// k8s.io.api.apps.v1.DeploymentCondition
    public struct DeploymentCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 397) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: AppsV1.DeploymentConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastUpdateTime: MetaV1.Time = .init(),
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastUpdateTime = lastUpdateTime
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: AppsV1.DeploymentConditionType {
            get { AppsV1.DeploymentConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// When the condition was last written.
        public var lastUpdateTime: MetaV1.Time {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
    }

    /// A list of Deployment objects.
    ///
    /// k8s.io.api.apps.v1.DeploymentList
    package struct DeploymentList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 398) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AppsV1.Deployment] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The pods that a Deployment wants.
    ///
    /// k8s.io.api.apps.v1.DeploymentSpec
    public struct DeploymentSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 399) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            replicas: Int32? = nil,
            selector: MetaV1.LabelSelector? = nil,
            template: CoreV1.PodTemplateSpec = .init(),
            strategy: AppsV1.DeploymentStrategy = .init(),
            minReadySeconds: Int32 = 0,
            revisionHistoryLimit: Int32? = nil,
            paused: Bool = false,
            progressDeadlineSeconds: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.replicas = replicas
            self.selector = selector
            self.template = template
            self.strategy = strategy
            self.minReadySeconds = minReadySeconds
            self.revisionHistoryLimit = revisionHistoryLimit
            self.paused = paused
            self.progressDeadlineSeconds = progressDeadlineSeconds
        }
        /// How many pods are wanted. 1 by default; 0 is allowed.
        public var replicas: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Which pods belong to the Deployment. It must match the template's labels, and cannot be changed.
        public var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// What the pods are made from. A change of it starts a rollout. The only restartPolicy is Always.
        public var template: CoreV1.PodTemplateSpec {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How old pods are replaced by new ones.
        public var strategy: AppsV1.DeploymentStrategy {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        public var minReadySeconds: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// How many old revisions are kept to roll back to. 10 by default; 0 keeps none.
        public var revisionHistoryLimit: Int32? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// Holds rollouts: changes to the template wait until it is false again.
        public var paused: Bool {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many seconds a rollout may make no progress before it is reported as failed in the condition
        /// Progressing. It is not rolled back. 600 by default.
        public var progressDeadlineSeconds: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

    /// How far a Deployment has got.
    ///
    /// k8s.io.api.apps.v1.DeploymentStatus
    public struct DeploymentStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 400) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            observedGeneration: Int64 = 0,
            replicas: Int32 = 0,
            updatedReplicas: Int32 = 0,
            readyReplicas: Int32 = 0,
            availableReplicas: Int32 = 0,
            unavailableReplicas: Int32 = 0,
            terminatingReplicas: Int32? = nil,
            conditions: [AppsV1.DeploymentCondition] = [],
            collisionCount: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.observedGeneration = observedGeneration
            self.replicas = replicas
            self.updatedReplicas = updatedReplicas
            self.readyReplicas = readyReplicas
            self.availableReplicas = availableReplicas
            self.unavailableReplicas = unavailableReplicas
            self.terminatingReplicas = terminatingReplicas
            self.conditions = conditions
            self.collisionCount = collisionCount
        }
        /// The latest metadata.generation that the controller has acted on.
        public var observedGeneration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods that the selector matches and that are not ending.
        public var replicas: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Pods of the newest template.
        public var updatedReplicas: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Pods that have been ready for minReadySeconds.
        public var availableReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods that are still missing for the wanted number of available ones.
        public var unavailableReplicas: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [AppsV1.DeploymentCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Pods that are ready.
        public var readyReplicas: Int32 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many times a generated name collided with one in use. The controller mixes it into the hash when it
        /// names new objects.
        public var collisionCount: Int32? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The number of pods that are being deleted and have not yet stopped.
        public var terminatingReplicas: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

    /// How a Deployment replaces its pods.
    ///
    /// k8s.io.api.apps.v1.DeploymentStrategy
    public struct DeploymentStrategy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 401) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: AppsV1.DeploymentStrategyType = .unset,
            rollingUpdate: AppsV1.RollingUpdateDeployment? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.rollingUpdate = rollingUpdate
        }
        /// RollingUpdate, the default, starts new pods while old ones still run. Recreate ends all old pods first.
        public var type: AppsV1.DeploymentStrategyType {
            get { AppsV1.DeploymentStrategyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The limits of a rolling update. Only with type RollingUpdate.
        public var rollingUpdate: AppsV1.RollingUpdateDeployment? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Keeps a number of pods of one template running. Most are made and managed by a Deployment.
    ///
    /// k8s.io.api.apps.v1.ReplicaSet
    public struct ReplicaSet: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 402) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AppsV1.ReplicaSetSpec = .init(),
            status: AppsV1.ReplicaSetStatus = .init()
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
        /// How many pods of which template are wanted.
        public var spec: AppsV1.ReplicaSetSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods there are.
        public var status: AppsV1.ReplicaSetStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a ReplicaSet.
    ///
    /// k8s.io.api.apps.v1.ReplicaSetCondition
    public struct ReplicaSetCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 403) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.ReplicationControllerConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: CoreV1.ReplicationControllerConditionType {
            get { CoreV1.ReplicationControllerConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of ReplicaSet objects.
    ///
    /// k8s.io.api.apps.v1.ReplicaSetList
    package struct ReplicaSetList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 404) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AppsV1.ReplicaSet] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The pods that a ReplicaSet wants.
    ///
    /// k8s.io.api.apps.v1.ReplicaSetSpec
    public struct ReplicaSetSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 405) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            replicas: Int32? = nil,
            minReadySeconds: Int32 = 0,
            selector: MetaV1.LabelSelector? = nil,
            template: CoreV1.PodTemplateSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.replicas = replicas
            self.minReadySeconds = minReadySeconds
            self.selector = selector
            self.template = template
        }
        /// How many pods are wanted. 1 by default; 0 is allowed.
        public var replicas: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Which pods belong to the set. It must match the template's labels, and cannot be changed.
        public var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// What new pods are made from. A change of it does not touch running pods.
        public var template: CoreV1.PodTemplateSpec {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        public var minReadySeconds: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// How far a ReplicaSet has got.
    ///
    /// k8s.io.api.apps.v1.ReplicaSetStatus
    public struct ReplicaSetStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 406) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            replicas: Int32 = 0,
            fullyLabeledReplicas: Int32 = 0,
            readyReplicas: Int32 = 0,
            availableReplicas: Int32 = 0,
            terminatingReplicas: Int32? = nil,
            observedGeneration: Int64 = 0,
            conditions: [AppsV1.ReplicaSetCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.replicas = replicas
            self.fullyLabeledReplicas = fullyLabeledReplicas
            self.readyReplicas = readyReplicas
            self.availableReplicas = availableReplicas
            self.terminatingReplicas = terminatingReplicas
            self.observedGeneration = observedGeneration
            self.conditions = conditions
        }
        /// Pods that the selector matches.
        public var replicas: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods that have every label of the template.
        public var fullyLabeledReplicas: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The latest metadata.generation that the controller has acted on.
        public var observedGeneration: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Pods that are ready.
        public var readyReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods that have been ready for minReadySeconds.
        public var availableReplicas: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [AppsV1.ReplicaSetCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// The number of pods that are being deleted and have not yet stopped.
        public var terminatingReplicas: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// The limits of a DaemonSet's rolling update.
    ///
    /// k8s.io.api.apps.v1.RollingUpdateDaemonSet
    public struct RollingUpdateDaemonSet: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 407) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            maxUnavailable: IntStr.IntOrString? = nil,
            maxSurge: IntStr.IntOrString? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.maxUnavailable = maxUnavailable
            self.maxSurge = maxSurge
        }
        /// How many nodes may be without an available pod during the update: a number, or a percentage of the nodes,
        /// rounded up. 1 by default; not 0 when maxSurge is 0.
        public var maxUnavailable: IntStr.IntOrString? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many nodes may run the old and the new pod at once during the update: a number, or a percentage, rounded
        /// up. 0 by default.
        public var maxSurge: IntStr.IntOrString? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The limits of a Deployment's rolling update.
    ///
    /// k8s.io.api.apps.v1.RollingUpdateDeployment
    public struct RollingUpdateDeployment: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 408) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            maxUnavailable: IntStr.IntOrString? = nil,
            maxSurge: IntStr.IntOrString? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.maxUnavailable = maxUnavailable
            self.maxSurge = maxSurge
        }
        /// How many pods may be missing during the rollout: a number, or a percentage of replicas, rounded down. 25% by
        /// default; not 0 when maxSurge is 0.
        public var maxUnavailable: IntStr.IntOrString? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many pods there may be beyond replicas during the rollout: a number, or a percentage of replicas,
        /// rounded up. 25% by default; not 0 when maxUnavailable is 0.
        public var maxSurge: IntStr.IntOrString? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The limits of a StatefulSet's rolling update.
    ///
    /// k8s.io.api.apps.v1.RollingUpdateStatefulSetStrategy
    public struct RollingUpdateStatefulSetStrategy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 409) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            partition: Int32? = nil,
            maxUnavailable: IntStr.IntOrString? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.partition = partition
            self.maxUnavailable = maxUnavailable
        }
        /// Only pods with this ordinal or a higher one are updated. 0, the default, updates all.
        public var partition: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many pods may be unavailable during the update: a number, or a percentage of replicas, rounded up. 1 by
        /// default; not 0. Needs the feature MaxUnavailableStatefulSet.
        public var maxUnavailable: IntStr.IntOrString? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Keeps pods with lasting names and storage: NAME-0, NAME-1 and so on.
    ///
    /// k8s.io.api.apps.v1.StatefulSet
    public struct StatefulSet: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 410) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AppsV1.StatefulSetSpec = .init(),
            status: AppsV1.StatefulSetStatus = .init()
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
        /// The pods and volumes that are wanted.
        public var spec: AppsV1.StatefulSetSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods there are, and of which revision.
        public var status: AppsV1.StatefulSetStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a StatefulSet.
    ///
    /// k8s.io.api.apps.v1.StatefulSetCondition
    public struct StatefulSetCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 411) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: String = "",
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of StatefulSet objects.
    ///
    /// k8s.io.api.apps.v1.StatefulSetList
    package struct StatefulSetList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 412) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AppsV1.StatefulSet] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// How the pods of a StatefulSet are numbered.
    ///
    /// k8s.io.api.apps.v1.StatefulSetOrdinals
    public struct StatefulSetOrdinals: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 413) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            start: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.start = start
        }
        /// The number of the first pod. 0 by default.
        public var start: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// What becomes of the claims made from volumeClaimTemplates.
    ///
    /// k8s.io.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy
    public struct StatefulSetPersistentVolumeClaimRetentionPolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 414) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            whenDeleted: AppsV1.PersistentVolumeClaimRetentionPolicyType = .unset,
            whenScaled: AppsV1.PersistentVolumeClaimRetentionPolicyType = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.whenDeleted = whenDeleted
            self.whenScaled = whenScaled
        }
        /// When the StatefulSet is deleted: Retain, the default, keeps the claims; Delete deletes them with it.
        public var whenDeleted: AppsV1.PersistentVolumeClaimRetentionPolicyType {
            get { AppsV1.PersistentVolumeClaimRetentionPolicyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// When the number of replicas is lowered: Retain, the default, keeps the claims of the pods that go; Delete
        /// deletes them.
        public var whenScaled: AppsV1.PersistentVolumeClaimRetentionPolicyType {
            get { AppsV1.PersistentVolumeClaimRetentionPolicyType(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// The pods and volumes that a StatefulSet wants.
    ///
    /// k8s.io.api.apps.v1.StatefulSetSpec
    public struct StatefulSetSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 415) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            replicas: Int32? = nil,
            selector: MetaV1.LabelSelector? = nil,
            template: CoreV1.PodTemplateSpec = .init(),
            volumeClaimTemplates: [CoreV1.PersistentVolumeClaim] = [],
            serviceName: String = "",
            podManagementPolicy: AppsV1.PodManagementPolicy = .unset,
            updateStrategy: AppsV1.StatefulSetUpdateStrategy = .init(),
            revisionHistoryLimit: Int32? = nil,
            minReadySeconds: Int32 = 0,
            persistentVolumeClaimRetentionPolicy: AppsV1.StatefulSetPersistentVolumeClaimRetentionPolicy? = nil,
            ordinals: AppsV1.StatefulSetOrdinals? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.replicas = replicas
            self.selector = selector
            self.template = template
            self.volumeClaimTemplates = volumeClaimTemplates
            self.serviceName = serviceName
            self.podManagementPolicy = podManagementPolicy
            self.updateStrategy = updateStrategy
            self.revisionHistoryLimit = revisionHistoryLimit
            self.minReadySeconds = minReadySeconds
            self.persistentVolumeClaimRetentionPolicy = persistentVolumeClaimRetentionPolicy
            self.ordinals = ordinals
        }
        /// How many pods are wanted. 1 by default.
        public var replicas: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Which pods belong to the set. It must match the template's labels, and cannot be changed.
        public var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// What the pods are made from. Each pod is named after the set and its number.
        public var template: CoreV1.PodTemplateSpec {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Claims that are made for each pod. Each replaces the volume of the same name in the template.
        public var volumeClaimTemplates: [CoreV1.PersistentVolumeClaim] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The headless Service that gives the pods their DNS names: POD.SERVICE.NAMESPACE.svc. It must exist before
        /// the set.
        public var serviceName: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// OrderedReady, the default, starts pods one after the other, each when the one before is ready, and ends them
        /// in reverse. Parallel does not wait.
        public var podManagementPolicy: AppsV1.PodManagementPolicy {
            get { AppsV1.PodManagementPolicy(rawValue: self.underlying[6]) }
            set { self.underlying[6] = newValue.rawValue }
        }
        /// How running pods are replaced when the template changes.
        public var updateStrategy: AppsV1.StatefulSetUpdateStrategy {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many old revisions are kept to roll back to. 10 by default; 0 keeps none.
        public var revisionHistoryLimit: Int32? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        public var minReadySeconds: Int32 {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// When the claims of pods are deleted. By default never.
        public var persistentVolumeClaimRetentionPolicy: AppsV1.StatefulSetPersistentVolumeClaimRetentionPolicy? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// How the pods are numbered. By default from 0.
        public var ordinals: AppsV1.StatefulSetOrdinals? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
    }

    /// How far a StatefulSet has got.
    ///
    /// k8s.io.api.apps.v1.StatefulSetStatus
    public struct StatefulSetStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 416) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            observedGeneration: Int64 = 0,
            replicas: Int32 = 0,
            readyReplicas: Int32 = 0,
            currentReplicas: Int32 = 0,
            updatedReplicas: Int32 = 0,
            currentRevision: String = "",
            updateRevision: String = "",
            collisionCount: Int32? = nil,
            conditions: [AppsV1.StatefulSetCondition] = [],
            availableReplicas: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.observedGeneration = observedGeneration
            self.replicas = replicas
            self.readyReplicas = readyReplicas
            self.currentReplicas = currentReplicas
            self.updatedReplicas = updatedReplicas
            self.currentRevision = currentRevision
            self.updateRevision = updateRevision
            self.collisionCount = collisionCount
            self.conditions = conditions
            self.availableReplicas = availableReplicas
        }
        /// The latest metadata.generation that the controller has acted on.
        public var observedGeneration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods that the controller has made.
        public var replicas: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Pods that are ready.
        public var readyReplicas: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Pods of the revision currentRevision.
        public var currentReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods of the revision updateRevision.
        public var updatedReplicas: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The revision that pods not yet updated are made from.
        public var currentRevision: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The revision that pods are updated to.
        public var updateRevision: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many times a generated name collided with one in use. The controller mixes it into the hash when it
        /// names new objects.
        public var collisionCount: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [AppsV1.StatefulSetCondition] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
        /// Pods that have been ready for minReadySeconds.
        public var availableReplicas: Int32 {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
    }

    /// How a StatefulSet replaces its pods.
    ///
    /// k8s.io.api.apps.v1.StatefulSetUpdateStrategy
    public struct StatefulSetUpdateStrategy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 417) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: AppsV1.UpdateStrategyType = .unset,
            rollingUpdate: AppsV1.RollingUpdateStatefulSetStrategy? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.rollingUpdate = rollingUpdate
        }
        /// RollingUpdate, the default, replaces pods from the highest number down. OnDelete replaces a pod only after
        /// somebody deleted it.
        public var type: AppsV1.UpdateStrategyType {
            get { AppsV1.UpdateStrategyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The limits of a rolling update. Only with type RollingUpdate.
        public var rollingUpdate: AppsV1.RollingUpdateStatefulSetStrategy? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

}
