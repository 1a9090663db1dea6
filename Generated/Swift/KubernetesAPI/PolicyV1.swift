// Made by protoc-gen-martlet from kubernetes/policy/v1.proto. Do not edit.

/// The types of `k8s.io.api.policy.v1`.
public enum PolicyV1 {}

extension PolicyV1 {
    /// The values of `PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy`.
    public struct UnhealthyPodEvictionPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `IfHealthyBudget`.
        @inlinable public static var ifHealthyBudget: Self { Self(rawValue: "IfHealthyBudget") }
        /// The value `AlwaysAllow`.
        @inlinable public static var alwaysAllow: Self { Self(rawValue: "AlwaysAllow") }
    }

    /// A request to end a pod, which disruption budgets may refuse. Created as the subresource eviction of the pod.
    ///
    /// k8s.io.api.policy.v1.Eviction
    public struct Eviction: APIValue, APIObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 617) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            deleteOptions: MetaV1.DeleteOptions? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.deleteOptions = deleteOptions
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How the pod is to be deleted.
        public var deleteOptions: MetaV1.DeleteOptions? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Limits how many of some pods may be evicted at once. Failures of nodes are not held up by it.
    ///
    /// k8s.io.api.policy.v1.PodDisruptionBudget
    public struct PodDisruptionBudget: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 618) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: PolicyV1.PodDisruptionBudgetSpec = .init(),
            status: PolicyV1.PodDisruptionBudgetStatus = .init()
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
        /// The pods and the limit.
        public var spec: PolicyV1.PodDisruptionBudgetSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many of the pods may be evicted now.
        public var status: PolicyV1.PodDisruptionBudgetStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of PodDisruptionBudget objects.
    ///
    /// k8s.io.api.policy.v1.PodDisruptionBudgetList
    package struct PodDisruptionBudgetList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 619) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [PolicyV1.PodDisruptionBudget] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The pods and the limit.
    ///
    /// k8s.io.api.policy.v1.PodDisruptionBudgetSpec
    public struct PodDisruptionBudgetSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 620) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            minAvailable: IntStr.IntOrString? = nil,
            selector: MetaV1.LabelSelector? = nil,
            maxUnavailable: IntStr.IntOrString? = nil,
            unhealthyPodEvictionPolicy: PolicyV1.UnhealthyPodEvictionPolicy? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.minAvailable = minAvailable
            self.selector = selector
            self.maxUnavailable = maxUnavailable
            self.unhealthyPodEvictionPolicy = unhealthyPodEvictionPolicy
        }
        /// How many of the pods must stay healthy: a number, or a percentage. Not along with maxUnavailable.
        public var minAvailable: IntStr.IntOrString? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The pods, by their labels. An empty selector means all of the namespace.
        public var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// How many of the pods may be missing: a number, or a percentage. Not along with minAvailable.
        public var maxUnavailable: IntStr.IntOrString? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// When pods that are not ready may be evicted: IfHealthyBudget, the default, only while enough others are
        /// healthy; AlwaysAllow always.
        public var unhealthyPodEvictionPolicy: PolicyV1.UnhealthyPodEvictionPolicy? {
            get { self.underlying[optional: 4].map(PolicyV1.UnhealthyPodEvictionPolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
    }

    /// How many of the pods may be evicted now.
    ///
    /// k8s.io.api.policy.v1.PodDisruptionBudgetStatus
    public struct PodDisruptionBudgetStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 621) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            observedGeneration: Int64 = 0,
            disruptedPods: [String: MetaV1.Time] = [:],
            disruptionsAllowed: Int32 = 0,
            currentHealthy: Int32 = 0,
            desiredHealthy: Int32 = 0,
            expectedPods: Int32 = 0,
            conditions: [MetaV1.Condition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.observedGeneration = observedGeneration
            self.disruptedPods = disruptedPods
            self.disruptionsAllowed = disruptionsAllowed
            self.currentHealthy = currentHealthy
            self.desiredHealthy = desiredHealthy
            self.expectedPods = expectedPods
            self.conditions = conditions
        }
        /// The latest metadata.generation that the controller has acted on.
        public var observedGeneration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods whose eviction was allowed but is not seen yet, with the time.
        public var disruptedPods: [String: MetaV1.Time] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// How many pods may be evicted now.
        public var disruptionsAllowed: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How many pods are healthy.
        public var currentHealthy: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many pods must be healthy.
        public var desiredHealthy: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// How many pods the budget counts.
        public var expectedPods: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
    }

}
