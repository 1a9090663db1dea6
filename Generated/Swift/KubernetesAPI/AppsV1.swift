// Made by protoc-gen-martlet from kubernetes/apps/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.apps.v1.
@usableFromInline package enum AppsV1 {}

extension AppsV1 {
    /// The values of `DaemonSetUpdateStrategy.type`, `StatefulSetUpdateStrategy.type`.
    @usableFromInline package struct UpdateStrategyType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var rollingUpdate: Self { Self(rawValue: "RollingUpdate") }
        @inlinable package static var onDelete: Self { Self(rawValue: "OnDelete") }
    }

    /// The values of `DeploymentCondition.type`.
    @usableFromInline package struct DeploymentConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var available: Self { Self(rawValue: "Available") }
        @inlinable package static var progressing: Self { Self(rawValue: "Progressing") }
        @inlinable package static var replicaFailure: Self { Self(rawValue: "ReplicaFailure") }
    }

    /// The values of `DeploymentStrategy.type`.
    @usableFromInline package struct DeploymentStrategyType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var recreate: Self { Self(rawValue: "Recreate") }
        @inlinable package static var rollingUpdate: Self { Self(rawValue: "RollingUpdate") }
    }

    /// The values of `StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted`,
    /// `StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled`.
    @usableFromInline package struct PersistentVolumeClaimRetentionPolicyType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var retain: Self { Self(rawValue: "Retain") }
        @inlinable package static var delete: Self { Self(rawValue: "Delete") }
    }

    /// The values of `StatefulSetSpec.podManagementPolicy`.
    @usableFromInline package struct PodManagementPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var orderedReady: Self { Self(rawValue: "OrderedReady") }
        @inlinable package static var parallel: Self { Self(rawValue: "Parallel") }
    }

    /// An unchangeable copy of a workload's template, to which the workload can be rolled back. Made by the controllers
    /// of StatefulSet and DaemonSet.
    ///
    /// k8s.io.api.apps.v1.ControllerRevision
    package struct ControllerRevision: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 948) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The copy.
        package var data: APIRuntime.RawExtension {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the copy among those of its workload. It grows with each.
        package var revision: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of ControllerRevision objects.
    ///
    /// k8s.io.api.apps.v1.ControllerRevisionList
    package struct ControllerRevisionList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 949) }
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
    package struct DaemonSet: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 950) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods that are wanted on the nodes, and how changes to them roll out.
        package var spec: AppsV1.DaemonSetSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many nodes should run the pod, and how many do.
        package var status: AppsV1.DaemonSetStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a DaemonSet.
    ///
    /// k8s.io.api.apps.v1.DaemonSetCondition
    package struct DaemonSetCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 951) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of DaemonSet objects.
    ///
    /// k8s.io.api.apps.v1.DaemonSetList
    package struct DaemonSetList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 952) }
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
    package struct DaemonSetSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 953) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Which pods belong to the set. It must match the template's labels, and cannot be changed.
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What the pods are made from. A pod is put on every node that its node selector, affinity and tolerations
        /// allow. The only restartPolicy is Always.
        package var template: CoreV1.PodTemplateSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How running pods are replaced when the template changes.
        package var updateStrategy: AppsV1.DaemonSetUpdateStrategy {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        package var minReadySeconds: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many old revisions are kept to roll back to. 10 by default; 0 keeps none.
        package var revisionHistoryLimit: Int32? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// How far a DaemonSet has got.
    ///
    /// k8s.io.api.apps.v1.DaemonSetStatus
    package struct DaemonSetStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 954) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Nodes that run the pod and should.
        package var currentNumberScheduled: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Nodes that run the pod and should not.
        package var numberMisscheduled: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Nodes that should run the pod.
        package var desiredNumberScheduled: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Nodes that should run the pod and have a ready one.
        package var numberReady: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The latest metadata.generation that the controller has acted on.
        package var observedGeneration: Int64 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Nodes that run a pod of the newest template.
        package var updatedNumberScheduled: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Nodes whose pod has been ready for minReadySeconds.
        package var numberAvailable: Int32 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// Nodes that should run the pod and have no available one.
        package var numberUnavailable: Int32 {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// How many times a generated name collided with one in use. The controller mixes it into the hash when it
        /// names new objects.
        package var collisionCount: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [AppsV1.DaemonSetCondition] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
    }

    /// How a DaemonSet replaces its pods.
    ///
    /// k8s.io.api.apps.v1.DaemonSetUpdateStrategy
    package struct DaemonSetUpdateStrategy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 955) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// RollingUpdate, the default, replaces pods node after node. OnDelete replaces a pod only after somebody
        /// deleted it.
        package var type: AppsV1.UpdateStrategyType {
            get { AppsV1.UpdateStrategyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The limits of a rolling update. Only with type RollingUpdate.
        package var rollingUpdate: AppsV1.RollingUpdateDaemonSet? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Keeps a number of pods of one template running, and replaces them step by step when the template changes.
    ///
    /// k8s.io.api.apps.v1.Deployment
    package struct Deployment: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 956) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many pods of which template are wanted, and how changes to them roll out.
        package var spec: AppsV1.DeploymentSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods there are, and how the rollout goes.
        package var status: AppsV1.DeploymentStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a Deployment.
    ///
    /// k8s.io.api.apps.v1.DeploymentCondition
    package struct DeploymentCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 957) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: AppsV1.DeploymentConditionType {
            get { AppsV1.DeploymentConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// When the condition was last written.
        package var lastUpdateTime: MetaV1.Time {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
    }

    /// A list of Deployment objects.
    ///
    /// k8s.io.api.apps.v1.DeploymentList
    package struct DeploymentList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 958) }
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
    package struct DeploymentSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 959) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many pods are wanted. 1 by default; 0 is allowed.
        package var replicas: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Which pods belong to the Deployment. It must match the template's labels, and cannot be changed.
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// What the pods are made from. A change of it starts a rollout. The only restartPolicy is Always.
        package var template: CoreV1.PodTemplateSpec {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How old pods are replaced by new ones.
        package var strategy: AppsV1.DeploymentStrategy {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        package var minReadySeconds: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// How many old revisions are kept to roll back to. 10 by default; 0 keeps none.
        package var revisionHistoryLimit: Int32? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// Holds rollouts: changes to the template wait until it is false again.
        package var paused: Bool {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many seconds a rollout may make no progress before it is reported as failed in the condition
        /// Progressing. It is not rolled back. 600 by default.
        package var progressDeadlineSeconds: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

    /// How far a Deployment has got.
    ///
    /// k8s.io.api.apps.v1.DeploymentStatus
    package struct DeploymentStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 960) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest metadata.generation that the controller has acted on.
        package var observedGeneration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods that the selector matches and that are not ending.
        package var replicas: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Pods of the newest template.
        package var updatedReplicas: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Pods that have been ready for minReadySeconds.
        package var availableReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods that are still missing for the wanted number of available ones.
        package var unavailableReplicas: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [AppsV1.DeploymentCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Pods that are ready.
        package var readyReplicas: Int32 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many times a generated name collided with one in use. The controller mixes it into the hash when it
        /// names new objects.
        package var collisionCount: Int32? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The number of pods that are being deleted and have not yet stopped.
        package var terminatingReplicas: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

    /// How a Deployment replaces its pods.
    ///
    /// k8s.io.api.apps.v1.DeploymentStrategy
    package struct DeploymentStrategy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 961) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// RollingUpdate, the default, starts new pods while old ones still run. Recreate ends all old pods first.
        package var type: AppsV1.DeploymentStrategyType {
            get { AppsV1.DeploymentStrategyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The limits of a rolling update. Only with type RollingUpdate.
        package var rollingUpdate: AppsV1.RollingUpdateDeployment? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Keeps a number of pods of one template running. Most are made and managed by a Deployment.
    ///
    /// k8s.io.api.apps.v1.ReplicaSet
    package struct ReplicaSet: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 962) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many pods of which template are wanted.
        package var spec: AppsV1.ReplicaSetSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods there are.
        package var status: AppsV1.ReplicaSetStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a ReplicaSet.
    ///
    /// k8s.io.api.apps.v1.ReplicaSetCondition
    package struct ReplicaSetCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 963) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: CoreV1.ReplicationControllerConditionType {
            get { CoreV1.ReplicationControllerConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of ReplicaSet objects.
    ///
    /// k8s.io.api.apps.v1.ReplicaSetList
    package struct ReplicaSetList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 964) }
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
    package struct ReplicaSetSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 965) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many pods are wanted. 1 by default; 0 is allowed.
        package var replicas: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Which pods belong to the set. It must match the template's labels, and cannot be changed.
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// What new pods are made from. A change of it does not touch running pods.
        package var template: CoreV1.PodTemplateSpec {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        package var minReadySeconds: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// How far a ReplicaSet has got.
    ///
    /// k8s.io.api.apps.v1.ReplicaSetStatus
    package struct ReplicaSetStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 966) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Pods that the selector matches.
        package var replicas: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods that have every label of the template.
        package var fullyLabeledReplicas: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The latest metadata.generation that the controller has acted on.
        package var observedGeneration: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Pods that are ready.
        package var readyReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods that have been ready for minReadySeconds.
        package var availableReplicas: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [AppsV1.ReplicaSetCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// The number of pods that are being deleted and have not yet stopped.
        package var terminatingReplicas: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// The limits of a DaemonSet's rolling update.
    ///
    /// k8s.io.api.apps.v1.RollingUpdateDaemonSet
    package struct RollingUpdateDaemonSet: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 967) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many nodes may be without an available pod during the update: a number, or a percentage of the nodes,
        /// rounded up. 1 by default; not 0 when maxSurge is 0.
        package var maxUnavailable: IntStr.IntOrString? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many nodes may run the old and the new pod at once during the update: a number, or a percentage, rounded
        /// up. 0 by default.
        package var maxSurge: IntStr.IntOrString? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The limits of a Deployment's rolling update.
    ///
    /// k8s.io.api.apps.v1.RollingUpdateDeployment
    package struct RollingUpdateDeployment: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 968) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many pods may be missing during the rollout: a number, or a percentage of replicas, rounded down. 25% by
        /// default; not 0 when maxSurge is 0.
        package var maxUnavailable: IntStr.IntOrString? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many pods there may be beyond replicas during the rollout: a number, or a percentage of replicas,
        /// rounded up. 25% by default; not 0 when maxUnavailable is 0.
        package var maxSurge: IntStr.IntOrString? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The limits of a StatefulSet's rolling update.
    ///
    /// k8s.io.api.apps.v1.RollingUpdateStatefulSetStrategy
    package struct RollingUpdateStatefulSetStrategy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 969) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Only pods with this ordinal or a higher one are updated. 0, the default, updates all.
        package var partition: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many pods may be unavailable during the update: a number, or a percentage of replicas, rounded up. 1 by
        /// default; not 0. Needs the feature MaxUnavailableStatefulSet.
        package var maxUnavailable: IntStr.IntOrString? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Keeps pods with lasting names and storage: NAME-0, NAME-1 and so on.
    ///
    /// k8s.io.api.apps.v1.StatefulSet
    package struct StatefulSet: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 970) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods and volumes that are wanted.
        package var spec: AppsV1.StatefulSetSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods there are, and of which revision.
        package var status: AppsV1.StatefulSetStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a StatefulSet.
    ///
    /// k8s.io.api.apps.v1.StatefulSetCondition
    package struct StatefulSetCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 971) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of StatefulSet objects.
    ///
    /// k8s.io.api.apps.v1.StatefulSetList
    package struct StatefulSetList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 972) }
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
    package struct StatefulSetOrdinals: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 973) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The number of the first pod. 0 by default.
        package var start: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// What becomes of the claims made from volumeClaimTemplates.
    ///
    /// k8s.io.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy
    package struct StatefulSetPersistentVolumeClaimRetentionPolicy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 974) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// When the StatefulSet is deleted: Retain, the default, keeps the claims; Delete deletes them with it.
        package var whenDeleted: AppsV1.PersistentVolumeClaimRetentionPolicyType {
            get { AppsV1.PersistentVolumeClaimRetentionPolicyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// When the number of replicas is lowered: Retain, the default, keeps the claims of the pods that go; Delete
        /// deletes them.
        package var whenScaled: AppsV1.PersistentVolumeClaimRetentionPolicyType {
            get { AppsV1.PersistentVolumeClaimRetentionPolicyType(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// The pods and volumes that a StatefulSet wants.
    ///
    /// k8s.io.api.apps.v1.StatefulSetSpec
    package struct StatefulSetSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 975) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many pods are wanted. 1 by default.
        package var replicas: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Which pods belong to the set. It must match the template's labels, and cannot be changed.
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// What the pods are made from. Each pod is named after the set and its number.
        package var template: CoreV1.PodTemplateSpec {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Claims that are made for each pod. Each replaces the volume of the same name in the template.
        package var volumeClaimTemplates: [CoreV1.PersistentVolumeClaim] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The headless Service that gives the pods their DNS names: POD.SERVICE.NAMESPACE.svc. It must exist before
        /// the set.
        package var serviceName: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// OrderedReady, the default, starts pods one after the other, each when the one before is ready, and ends them
        /// in reverse. Parallel does not wait.
        package var podManagementPolicy: AppsV1.PodManagementPolicy {
            get { AppsV1.PodManagementPolicy(rawValue: self.underlying[6]) }
            set { self.underlying[6] = newValue.rawValue }
        }
        /// How running pods are replaced when the template changes.
        package var updateStrategy: AppsV1.StatefulSetUpdateStrategy {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many old revisions are kept to roll back to. 10 by default; 0 keeps none.
        package var revisionHistoryLimit: Int32? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        package var minReadySeconds: Int32 {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// When the claims of pods are deleted. By default never.
        package var persistentVolumeClaimRetentionPolicy: AppsV1.StatefulSetPersistentVolumeClaimRetentionPolicy? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// How the pods are numbered. By default from 0.
        package var ordinals: AppsV1.StatefulSetOrdinals? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
    }

    /// How far a StatefulSet has got.
    ///
    /// k8s.io.api.apps.v1.StatefulSetStatus
    package struct StatefulSetStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 976) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest metadata.generation that the controller has acted on.
        package var observedGeneration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods that the controller has made.
        package var replicas: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Pods that are ready.
        package var readyReplicas: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Pods of the revision currentRevision.
        package var currentReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods of the revision updateRevision.
        package var updatedReplicas: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The revision that pods not yet updated are made from.
        package var currentRevision: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The revision that pods are updated to.
        package var updateRevision: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many times a generated name collided with one in use. The controller mixes it into the hash when it
        /// names new objects.
        package var collisionCount: Int32? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [AppsV1.StatefulSetCondition] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
        /// Pods that have been ready for minReadySeconds.
        package var availableReplicas: Int32 {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
    }

    /// How a StatefulSet replaces its pods.
    ///
    /// k8s.io.api.apps.v1.StatefulSetUpdateStrategy
    package struct StatefulSetUpdateStrategy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 977) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// RollingUpdate, the default, replaces pods from the highest number down. OnDelete replaces a pod only after
        /// somebody deleted it.
        package var type: AppsV1.UpdateStrategyType {
            get { AppsV1.UpdateStrategyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The limits of a rolling update. Only with type RollingUpdate.
        package var rollingUpdate: AppsV1.RollingUpdateStatefulSetStrategy? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

}
