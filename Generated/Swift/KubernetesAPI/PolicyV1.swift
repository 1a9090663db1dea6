// Made by protoc-gen-martlet from kubernetes/policy/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.policy.v1.
@usableFromInline package enum PolicyV1 {}

extension PolicyV1 {
    /// The values of `PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy`.
    @usableFromInline package struct UnhealthyPodEvictionPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var ifHealthyBudget: Self { Self(rawValue: "IfHealthyBudget") }
        @inlinable package static var alwaysAllow: Self { Self(rawValue: "AlwaysAllow") }
    }

    /// A request to end a pod, which disruption budgets may refuse. Created as the subresource eviction of the pod.
    ///
    /// k8s.io.api.policy.v1.Eviction
    package struct Eviction: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1155) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How the pod is to be deleted.
        package var deleteOptions: MetaV1.DeleteOptions? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Limits how many of some pods may be evicted at once. Failures of nodes are not held up by it.
    ///
    /// k8s.io.api.policy.v1.PodDisruptionBudget
    package struct PodDisruptionBudget: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1156) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods and the limit.
        package var spec: PolicyV1.PodDisruptionBudgetSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many of the pods may be evicted now.
        package var status: PolicyV1.PodDisruptionBudgetStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of PodDisruptionBudget objects.
    ///
    /// k8s.io.api.policy.v1.PodDisruptionBudgetList
    package struct PodDisruptionBudgetList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1157) }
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
    package struct PodDisruptionBudgetSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1158) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many of the pods must stay healthy: a number, or a percentage. Not along with maxUnavailable.
        package var minAvailable: IntStr.IntOrString? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The pods, by their labels. An empty selector means all of the namespace.
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// How many of the pods may be missing: a number, or a percentage. Not along with minAvailable.
        package var maxUnavailable: IntStr.IntOrString? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// When pods that are not ready may be evicted: IfHealthyBudget, the default, only while enough others are
        /// healthy; AlwaysAllow always.
        package var unhealthyPodEvictionPolicy: PolicyV1.UnhealthyPodEvictionPolicy? {
            get { self.underlying[optional: 4].map(PolicyV1.UnhealthyPodEvictionPolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
    }

    /// How many of the pods may be evicted now.
    ///
    /// k8s.io.api.policy.v1.PodDisruptionBudgetStatus
    package struct PodDisruptionBudgetStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1159) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest metadata.generation that the controller has acted on.
        package var observedGeneration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods whose eviction was allowed but is not seen yet, with the time.
        package var disruptedPods: [String: MetaV1.Time] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// How many pods may be evicted now.
        package var disruptionsAllowed: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How many pods are healthy.
        package var currentHealthy: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many pods must be healthy.
        package var desiredHealthy: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// How many pods the budget counts.
        package var expectedPods: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
    }

}
