// Made by protoc-gen-martlet from kubernetes/autoscaling/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.autoscaling.v1.
package enum AutoscalingV1 {}

extension AutoscalingV1 {
    /// k8s.io.api.autoscaling.v1.ContainerResourceMetricSource
    package struct ContainerResourceMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1002) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        package var targetAverageUtilization: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var targetAverageValue: Resource.Quantity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        package var container: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.ContainerResourceMetricStatus
    package struct ContainerResourceMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1003) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        package var currentAverageUtilization: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var currentAverageValue: Resource.Quantity {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var container: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// Names an object whose version does not matter.
    ///
    /// k8s.io.api.autoscaling.v1.CrossVersionObjectReference
    package struct CrossVersionObjectReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1004) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's kind.
        package var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object's name.
        package var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's group and version.
        package var apiVersion: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.ExternalMetricSource
    package struct ExternalMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1005) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metricName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metricSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var targetValue: Resource.Quantity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        package var targetAverageValue: Resource.Quantity? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.ExternalMetricStatus
    package struct ExternalMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1006) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metricName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metricSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var currentValue: Resource.Quantity {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var currentAverageValue: Resource.Quantity? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Sets the number of pods of a workload by their use of CPU.
    ///
    /// k8s.io.api.autoscaling.v1.HorizontalPodAutoscaler
    package struct HorizontalPodAutoscaler: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1007) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The workload and its bounds.
        package var spec: AutoscalingV1.HorizontalPodAutoscalerSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of pods at present.
        package var status: AutoscalingV1.HorizontalPodAutoscalerStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a HorizontalPodAutoscaler.
    ///
    /// k8s.io.api.autoscaling.v1.HorizontalPodAutoscalerCondition
    package struct HorizontalPodAutoscalerCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1008) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: AutoscalingV2.HorizontalPodAutoscalerConditionType {
            get { AutoscalingV2.HorizontalPodAutoscalerConditionType(rawValue: self.underlying[1]) }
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

    /// A list of HorizontalPodAutoscaler objects.
    ///
    /// k8s.io.api.autoscaling.v1.HorizontalPodAutoscalerList
    package struct HorizontalPodAutoscalerList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1009) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AutoscalingV1.HorizontalPodAutoscaler] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The workload and its bounds.
    ///
    /// k8s.io.api.autoscaling.v1.HorizontalPodAutoscalerSpec
    package struct HorizontalPodAutoscalerSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1010) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The workload, such as a Deployment.
        package var scaleTargetRef: AutoscalingV1.CrossVersionObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The least number of pods. 1 by default.
        package var minReplicas: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The largest number of pods. Not less than minReplicas.
        package var maxReplicas: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The use of CPU that is wanted, as a percentage of the pods' requests. 80 by default.
        package var targetCPUUtilizationPercentage: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The number of pods at present.
    ///
    /// k8s.io.api.autoscaling.v1.HorizontalPodAutoscalerStatus
    package struct HorizontalPodAutoscalerStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1011) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest metadata.generation that the controller has acted on.
        package var observedGeneration: Int64? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// When the number was changed last.
        package var lastScaleTime: MetaV1.Time? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The number of pods at present.
        package var currentReplicas: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The number of pods that the use asks for.
        package var desiredReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The use of CPU at present, as a percentage of the pods' requests.
        package var currentCPUUtilizationPercentage: Int32? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.MetricSpec
    package struct MetricSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1012) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var type: AutoscalingV2.MetricSourceType {
            get { AutoscalingV2.MetricSourceType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        package var object: AutoscalingV1.ObjectMetricSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var pods: AutoscalingV1.PodsMetricSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        package var resource: AutoscalingV1.ResourceMetricSource? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        package var external: AutoscalingV1.ExternalMetricSource? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        package var containerResource: AutoscalingV1.ContainerResourceMetricSource? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.MetricStatus
    package struct MetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1013) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var type: AutoscalingV2.MetricSourceType {
            get { AutoscalingV2.MetricSourceType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        package var object: AutoscalingV1.ObjectMetricStatus? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var pods: AutoscalingV1.PodsMetricStatus? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        package var resource: AutoscalingV1.ResourceMetricStatus? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        package var external: AutoscalingV1.ExternalMetricStatus? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        package var containerResource: AutoscalingV1.ContainerResourceMetricStatus? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.ObjectMetricSource
    package struct ObjectMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1014) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var target: AutoscalingV1.CrossVersionObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metricName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var targetValue: Resource.Quantity {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        package var averageValue: Resource.Quantity? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.ObjectMetricStatus
    package struct ObjectMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1015) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var target: AutoscalingV1.CrossVersionObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var metricName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var currentValue: Resource.Quantity {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        package var averageValue: Resource.Quantity? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.PodsMetricSource
    package struct PodsMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1016) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metricName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var targetAverageValue: Resource.Quantity {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.PodsMetricStatus
    package struct PodsMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1017) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metricName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var currentAverageValue: Resource.Quantity {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.ResourceMetricSource
    package struct ResourceMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1018) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        package var targetAverageUtilization: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var targetAverageValue: Resource.Quantity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.ResourceMetricStatus
    package struct ResourceMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1019) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        package var currentAverageUtilization: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var currentAverageValue: Resource.Quantity {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The number of pods of a workload, in a form that is the same for all kinds.
    ///
    /// k8s.io.api.autoscaling.v1.Scale
    package struct Scale: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1020) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The number of pods that is wanted.
        package var spec: AutoscalingV1.ScaleSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of pods that there are.
        package var status: AutoscalingV1.ScaleStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The number of pods that is wanted.
    ///
    /// k8s.io.api.autoscaling.v1.ScaleSpec
    package struct ScaleSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1021) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many pods are wanted.
        package var replicas: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The number of pods that there are.
    ///
    /// k8s.io.api.autoscaling.v1.ScaleStatus
    package struct ScaleStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1022) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many pods there are.
        package var replicas: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which pods belong to the workload, in the form that queries have.
        package var selector: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
