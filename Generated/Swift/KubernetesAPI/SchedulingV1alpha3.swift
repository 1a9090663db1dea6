// Made by protoc-gen-martlet from kubernetes/scheduling/v1alpha3.proto. Do not edit.

/// The types of `k8s.io.api.scheduling.v1alpha3`.
public enum SchedulingV1alpha3 {}

extension SchedulingV1alpha3 {
    /// A topology domain that all pods of a group must share.
    ///
    /// k8s.io.api.scheduling.v1alpha3.TopologyConstraint
    public struct TopologyConstraint: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 487) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
        }
        /// The node label whose value is the domain.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The mode in which pods are preempted only together. It has no settings.
    ///
    /// k8s.io.api.scheduling.v1alpha3.WorkloadPodGroupAllDisruptionMode
    public struct WorkloadPodGroupAllDisruptionMode: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 488) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
    }

    /// The policy that schedules each pod by itself. It has no settings.
    ///
    /// k8s.io.api.scheduling.v1alpha3.WorkloadPodGroupBasicSchedulingPolicy
    public struct WorkloadPodGroupBasicSchedulingPolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 489) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
    }

    /// How a group of pods is preempted. Exactly one field is set.
    ///
    /// k8s.io.api.scheduling.v1alpha3.WorkloadPodGroupDisruptionMode
    public struct WorkloadPodGroupDisruptionMode: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 490) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            single: SchedulingV1alpha3.WorkloadPodGroupSingleDisruptionMode? = nil,
            all: SchedulingV1alpha3.WorkloadPodGroupAllDisruptionMode? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.single = single
            self.all = all
        }
        /// Pods are preempted one by one.
        public var single: SchedulingV1alpha3.WorkloadPodGroupSingleDisruptionMode? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The pods are preempted only together.
        public var all: SchedulingV1alpha3.WorkloadPodGroupAllDisruptionMode? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The policy that schedules the pods only if enough of them fit.
    ///
    /// k8s.io.api.scheduling.v1alpha3.WorkloadPodGroupGangSchedulingPolicy
    public struct WorkloadPodGroupGangSchedulingPolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 491) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            minCount: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.minCount = minCount
        }
        /// The number of pods that must fit at once.
        public var minCount: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A ResourceClaim that the pods of a group share.
    ///
    /// k8s.io.api.scheduling.v1alpha3.WorkloadPodGroupResourceClaim
    public struct WorkloadPodGroupResourceClaim: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 492) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            resourceClaimName: String? = nil,
            resourceClaimTemplateName: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.resourceClaimName = resourceClaimName
            self.resourceClaimTemplateName = resourceClaimTemplateName
        }
        /// The name by which the pods refer to it.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// An existing claim in the same namespace.
        public var resourceClaimName: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A template from which one claim is made for the group.
        public var resourceClaimTemplateName: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// Limits on where a group of pods is placed.
    ///
    /// k8s.io.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingConstraints
    public struct WorkloadPodGroupSchedulingConstraints: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 493) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            topology: [SchedulingV1alpha3.TopologyConstraint] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.topology = topology
        }
        /// The domains that the pods must share.
        public var topology: [SchedulingV1alpha3.TopologyConstraint] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// How the pods of a group are scheduled. Exactly one field is set.
    ///
    /// k8s.io.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingPolicy
    public struct WorkloadPodGroupSchedulingPolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 494) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            basic: SchedulingV1alpha3.WorkloadPodGroupBasicSchedulingPolicy? = nil,
            gang: SchedulingV1alpha3.WorkloadPodGroupGangSchedulingPolicy? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.basic = basic
            self.gang = gang
        }
        /// Each pod is scheduled by itself.
        public var basic: SchedulingV1alpha3.WorkloadPodGroupBasicSchedulingPolicy? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The pods are scheduled only if enough of them fit.
        public var gang: SchedulingV1alpha3.WorkloadPodGroupGangSchedulingPolicy? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The mode in which pods are preempted one by one. It has no settings.
    ///
    /// k8s.io.api.scheduling.v1alpha3.WorkloadPodGroupSingleDisruptionMode
    public struct WorkloadPodGroupSingleDisruptionMode: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 495) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
    }

}
