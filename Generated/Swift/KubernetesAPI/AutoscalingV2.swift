// Made by protoc-gen-martlet from kubernetes/autoscaling/v2.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.autoscaling.v2.
@usableFromInline package enum AutoscalingV2 {}

extension AutoscalingV2 {
    /// The values of `HorizontalPodAutoscalerCondition.type`.
    @usableFromInline package struct HorizontalPodAutoscalerConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var scalingActive: Self { Self(rawValue: "ScalingActive") }
        @inlinable package static var ableToScale: Self { Self(rawValue: "AbleToScale") }
        @inlinable package static var scalingLimited: Self { Self(rawValue: "ScalingLimited") }
        @inlinable package static var scaledToZero: Self { Self(rawValue: "ScaledToZero") }
    }

    /// The values of `MetricSpec.type`, `MetricStatus.type`.
    @usableFromInline package struct MetricSourceType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var object: Self { Self(rawValue: "Object") }
        @inlinable package static var pods: Self { Self(rawValue: "Pods") }
        @inlinable package static var resource: Self { Self(rawValue: "Resource") }
        @inlinable package static var containerResource: Self { Self(rawValue: "ContainerResource") }
        @inlinable package static var external: Self { Self(rawValue: "External") }
    }

    /// The values of `HPAScalingPolicy.type`.
    @usableFromInline package struct HPAScalingPolicyType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var pods: Self { Self(rawValue: "Pods") }
        @inlinable package static var percent: Self { Self(rawValue: "Percent") }
    }

    /// The values of `HPAScalingRules.selectPolicy`.
    @usableFromInline package struct ScalingPolicySelect: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var max: Self { Self(rawValue: "Max") }
        @inlinable package static var min: Self { Self(rawValue: "Min") }
        @inlinable package static var disabled: Self { Self(rawValue: "Disabled") }
    }

    /// The values of `MetricTarget.type`.
    @usableFromInline package struct MetricTargetType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var utilization: Self { Self(rawValue: "Utilization") }
        @inlinable package static var value: Self { Self(rawValue: "Value") }
        @inlinable package static var averageValue: Self { Self(rawValue: "AverageValue") }
    }

    /// The use of a resource by one container of each pod.
    ///
    /// k8s.io.api.autoscaling.v2.ContainerResourceMetricSource
    package struct ContainerResourceMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1023) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The resource, such as cpu.
        package var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value that is wanted.
        package var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The container.
        package var container: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The use of a resource by one container of each pod.
    ///
    /// k8s.io.api.autoscaling.v2.ContainerResourceMetricStatus
    package struct ContainerResourceMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1024) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The resource, such as cpu.
        package var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value at present.
        package var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The container.
        package var container: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Names an object whose version does not matter.
    ///
    /// k8s.io.api.autoscaling.v2.CrossVersionObjectReference
    package struct CrossVersionObjectReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1025) }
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

    /// A metric from outside the cluster.
    ///
    /// k8s.io.api.autoscaling.v2.ExternalMetricSource
    package struct ExternalMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1026) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The metric.
        package var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value that is wanted.
        package var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A metric from outside the cluster.
    ///
    /// k8s.io.api.autoscaling.v2.ExternalMetricStatus
    package struct ExternalMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1027) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The metric.
        package var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value at present.
        package var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A limit on how fast the number of pods changes.
    ///
    /// k8s.io.api.autoscaling.v2.HPAScalingPolicy
    package struct HPAScalingPolicy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1028) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Pods counts pods, Percent parts of the present number.
        package var type: AutoscalingV2.HPAScalingPolicyType {
            get { AutoscalingV2.HPAScalingPolicyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// How much the number may change in the time. Greater than 0.
        package var value: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The time in seconds: 1 to 1800.
        package var periodSeconds: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// How fast the number of pods changes in one direction.
    ///
    /// k8s.io.api.autoscaling.v2.HPAScalingRules
    package struct HPAScalingRules: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1029) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Which of the policies counts: Max, the default, Min, or Disabled for no change.
        package var selectPolicy: AutoscalingV2.ScalingPolicySelect? {
            get { self.underlying[optional: 1].map(AutoscalingV2.ScalingPolicySelect.init(rawValue:)) }
            set { self.underlying[optional: 1] = newValue?.rawValue }
        }
        /// The limits.
        package var policies: [AutoscalingV2.HPAScalingPolicy] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// How many seconds of earlier results are looked back on, so that the number does not swing: 0 to 3600. 0 by
        /// default for up, 300 for down.
        package var stabilizationWindowSeconds: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The fraction by which a metric may miss its target in this direction before the workload is scaled, such as
        /// 0.05. The cluster's default is 0.1.
        package var tolerance: Resource.Quantity? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Sets the number of pods of a workload by what they have to do.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscaler
    package struct HorizontalPodAutoscaler: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1030) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The workload, its bounds and the metrics.
        package var spec: AutoscalingV2.HorizontalPodAutoscalerSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of pods, and the metrics at present.
        package var status: AutoscalingV2.HorizontalPodAutoscalerStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// How fast the number of pods changes.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscalerBehavior
    package struct HorizontalPodAutoscalerBehavior: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1031) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Upwards. By default by 4 pods or to the double in 15 seconds, whichever is more.
        package var scaleUp: AutoscalingV2.HPAScalingRules? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Downwards. By default as far as needed, after 300 seconds.
        package var scaleDown: AutoscalingV2.HPAScalingRules? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// One observation about the state of a HorizontalPodAutoscaler.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscalerCondition
    package struct HorizontalPodAutoscalerCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1032) }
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
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscalerList
    package struct HorizontalPodAutoscalerList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1033) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AutoscalingV2.HorizontalPodAutoscaler] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The workload, its bounds and the metrics.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscalerSpec
    package struct HorizontalPodAutoscalerSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1034) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The workload, such as a Deployment.
        package var scaleTargetRef: AutoscalingV2.CrossVersionObjectReference {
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
        /// The metrics. The one that wants the most pods counts. By default, CPU at 80% of the requests.
        package var metrics: [AutoscalingV2.MetricSpec] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// How fast the number changes.
        package var behavior: AutoscalingV2.HorizontalPodAutoscalerBehavior? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// The number of pods, and the metrics at present.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscalerStatus
    package struct HorizontalPodAutoscalerStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1035) }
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
        /// The number of pods that the metrics ask for.
        package var desiredReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The metrics at present.
        package var currentMetrics: [AutoscalingV2.MetricStatus] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [AutoscalingV2.HorizontalPodAutoscalerCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// Names a metric.
    ///
    /// k8s.io.api.autoscaling.v2.MetricIdentifier
    package struct MetricIdentifier: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1036) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The metric's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Further demands on the metric, by its labels.
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// One metric. Besides type, just the member that it names is set.
    ///
    /// k8s.io.api.autoscaling.v2.MetricSpec
    package struct MetricSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1037) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Resource, ContainerResource, Pods, Object or External.
        package var type: AutoscalingV2.MetricSourceType {
            get { AutoscalingV2.MetricSourceType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// A metric of one object.
        package var object: AutoscalingV2.ObjectMetricSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A metric of each pod, averaged.
        package var pods: AutoscalingV2.PodsMetricSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The use of a resource by each pod.
        package var resource: AutoscalingV2.ResourceMetricSource? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A metric from outside the cluster.
        package var external: AutoscalingV2.ExternalMetricSource? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The use of a resource by one container of each pod.
        package var containerResource: AutoscalingV2.ContainerResourceMetricSource? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// One metric. Besides type, just the member that it names is set.
    ///
    /// k8s.io.api.autoscaling.v2.MetricStatus
    package struct MetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1038) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Resource, ContainerResource, Pods, Object or External.
        package var type: AutoscalingV2.MetricSourceType {
            get { AutoscalingV2.MetricSourceType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// A metric of one object.
        package var object: AutoscalingV2.ObjectMetricStatus? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A metric of each pod, averaged.
        package var pods: AutoscalingV2.PodsMetricStatus? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The use of a resource by each pod.
        package var resource: AutoscalingV2.ResourceMetricStatus? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A metric from outside the cluster.
        package var external: AutoscalingV2.ExternalMetricStatus? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The use of a resource by one container of each pod.
        package var containerResource: AutoscalingV2.ContainerResourceMetricStatus? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// The value of a metric that is wanted.
    ///
    /// k8s.io.api.autoscaling.v2.MetricTarget
    package struct MetricTarget: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1039) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Utilization, Value or AverageValue: which of the others is set.
        package var type: AutoscalingV2.MetricTargetType {
            get { AutoscalingV2.MetricTargetType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value itself.
        package var value: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The value for each pod.
        package var averageValue: Resource.Quantity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The use as a percentage of the pods' requests.
        package var averageUtilization: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The value of a metric at present.
    ///
    /// k8s.io.api.autoscaling.v2.MetricValueStatus
    package struct MetricValueStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1040) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The value itself.
        package var value: Resource.Quantity? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The value for each pod.
        package var averageValue: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The use as a percentage of the pods' requests.
        package var averageUtilization: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A metric of one object.
    ///
    /// k8s.io.api.autoscaling.v2.ObjectMetricSource
    package struct ObjectMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1041) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object that the metric is about.
        package var describedObject: AutoscalingV2.CrossVersionObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value that is wanted.
        package var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The metric.
        package var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A metric of one object.
    ///
    /// k8s.io.api.autoscaling.v2.ObjectMetricStatus
    package struct ObjectMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1042) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The metric.
        package var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value at present.
        package var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object that the metric is about.
        package var describedObject: AutoscalingV2.CrossVersionObjectReference {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A metric of each pod, averaged.
    ///
    /// k8s.io.api.autoscaling.v2.PodsMetricSource
    package struct PodsMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1043) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The metric.
        package var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value that is wanted.
        package var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A metric of each pod, averaged.
    ///
    /// k8s.io.api.autoscaling.v2.PodsMetricStatus
    package struct PodsMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1044) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The metric.
        package var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value at present.
        package var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The use of a resource by each pod.
    ///
    /// k8s.io.api.autoscaling.v2.ResourceMetricSource
    package struct ResourceMetricSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1045) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The resource, such as cpu.
        package var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value that is wanted.
        package var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The use of a resource by each pod.
    ///
    /// k8s.io.api.autoscaling.v2.ResourceMetricStatus
    package struct ResourceMetricStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1046) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The resource, such as cpu.
        package var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value at present.
        package var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
