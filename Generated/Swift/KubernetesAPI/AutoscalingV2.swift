// Made by protoc-gen-martlet from kubernetes/autoscaling/v2.proto. Do not edit.

/// The types of `k8s.io.api.autoscaling.v2`.
public enum AutoscalingV2 {}

extension AutoscalingV2 {
    /// The values of `HorizontalPodAutoscalerCondition.type`.
    public struct HorizontalPodAutoscalerConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ScalingActive`.
        @inlinable public static var scalingActive: Self { Self(rawValue: "ScalingActive") }
        /// The value `AbleToScale`.
        @inlinable public static var ableToScale: Self { Self(rawValue: "AbleToScale") }
        /// The value `ScalingLimited`.
        @inlinable public static var scalingLimited: Self { Self(rawValue: "ScalingLimited") }
        /// The value `ScaledToZero`.
        @inlinable public static var scaledToZero: Self { Self(rawValue: "ScaledToZero") }
    }

    /// The values of `MetricSpec.type`, `MetricStatus.type`.
    public struct MetricSourceType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Object`.
        @inlinable public static var object: Self { Self(rawValue: "Object") }
        /// The value `Pods`.
        @inlinable public static var pods: Self { Self(rawValue: "Pods") }
        /// The value `Resource`.
        @inlinable public static var resource: Self { Self(rawValue: "Resource") }
        /// The value `ContainerResource`.
        @inlinable public static var containerResource: Self { Self(rawValue: "ContainerResource") }
        /// The value `External`.
        @inlinable public static var external: Self { Self(rawValue: "External") }
    }

    /// The values of `HPAScalingPolicy.type`.
    public struct HPAScalingPolicyType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Pods`.
        @inlinable public static var pods: Self { Self(rawValue: "Pods") }
        /// The value `Percent`.
        @inlinable public static var percent: Self { Self(rawValue: "Percent") }
    }

    /// The values of `HPAScalingRules.selectPolicy`.
    public struct ScalingPolicySelect: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Max`.
        @inlinable public static var max: Self { Self(rawValue: "Max") }
        /// The value `Min`.
        @inlinable public static var min: Self { Self(rawValue: "Min") }
        /// The value `Disabled`.
        @inlinable public static var disabled: Self { Self(rawValue: "Disabled") }
    }

    /// The values of `MetricTarget.type`.
    public struct MetricTargetType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Utilization`.
        @inlinable public static var utilization: Self { Self(rawValue: "Utilization") }
        /// The value `Value`.
        @inlinable public static var value: Self { Self(rawValue: "Value") }
        /// The value `AverageValue`.
        @inlinable public static var averageValue: Self { Self(rawValue: "AverageValue") }
    }

    /// The use of a resource by one container of each pod.
    ///
    /// k8s.io.api.autoscaling.v2.ContainerResourceMetricSource
    public struct ContainerResourceMetricSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 463) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: CoreV1.ResourceName = .unset,
            target: AutoscalingV2.MetricTarget = .init(),
            container: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.target = target
            self.container = container
        }
        /// The resource, such as cpu.
        public var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value that is wanted.
        public var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The container.
        public var container: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The use of a resource by one container of each pod.
    ///
    /// k8s.io.api.autoscaling.v2.ContainerResourceMetricStatus
    public struct ContainerResourceMetricStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 464) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: CoreV1.ResourceName = .unset,
            current: AutoscalingV2.MetricValueStatus = .init(),
            container: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.current = current
            self.container = container
        }
        /// The resource, such as cpu.
        public var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value at present.
        public var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The container.
        public var container: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Names an object whose version does not matter.
    ///
    /// k8s.io.api.autoscaling.v2.CrossVersionObjectReference
    public struct CrossVersionObjectReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 465) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            kind: String = "",
            name: String = "",
            apiVersion: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.kind = kind
            self.name = name
            self.apiVersion = apiVersion
        }
        /// The object's kind.
        public var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's group and version.
        public var apiVersion: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A metric from outside the cluster.
    ///
    /// k8s.io.api.autoscaling.v2.ExternalMetricSource
    public struct ExternalMetricSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 466) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metric: AutoscalingV2.MetricIdentifier = .init(),
            target: AutoscalingV2.MetricTarget = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metric = metric
            self.target = target
        }
        /// The metric.
        public var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value that is wanted.
        public var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A metric from outside the cluster.
    ///
    /// k8s.io.api.autoscaling.v2.ExternalMetricStatus
    public struct ExternalMetricStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 467) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metric: AutoscalingV2.MetricIdentifier = .init(),
            current: AutoscalingV2.MetricValueStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metric = metric
            self.current = current
        }
        /// The metric.
        public var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value at present.
        public var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A limit on how fast the number of pods changes.
    ///
    /// k8s.io.api.autoscaling.v2.HPAScalingPolicy
    public struct HPAScalingPolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 468) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: AutoscalingV2.HPAScalingPolicyType = .unset,
            value: Int32 = 0,
            periodSeconds: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.value = value
            self.periodSeconds = periodSeconds
        }
        /// Pods counts pods, Percent parts of the present number.
        public var type: AutoscalingV2.HPAScalingPolicyType {
            get { AutoscalingV2.HPAScalingPolicyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// How much the number may change in the time. Greater than 0.
        public var value: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The time in seconds: 1 to 1800.
        public var periodSeconds: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// How fast the number of pods changes in one direction.
    ///
    /// k8s.io.api.autoscaling.v2.HPAScalingRules
    public struct HPAScalingRules: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 469) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            stabilizationWindowSeconds: Int32? = nil,
            selectPolicy: AutoscalingV2.ScalingPolicySelect? = nil,
            policies: [AutoscalingV2.HPAScalingPolicy] = [],
            tolerance: Resource.Quantity? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.stabilizationWindowSeconds = stabilizationWindowSeconds
            self.selectPolicy = selectPolicy
            self.policies = policies
            self.tolerance = tolerance
        }
        /// Which of the policies counts: Max, the default, Min, or Disabled for no change.
        public var selectPolicy: AutoscalingV2.ScalingPolicySelect? {
            get { self.underlying[optional: 1].map(AutoscalingV2.ScalingPolicySelect.init(rawValue:)) }
            set { self.underlying[optional: 1] = newValue?.rawValue }
        }
        /// The limits.
        public var policies: [AutoscalingV2.HPAScalingPolicy] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// How many seconds of earlier results are looked back on, so that the number does not swing: 0 to 3600. 0 by
        /// default for up, 300 for down.
        public var stabilizationWindowSeconds: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The fraction by which a metric may miss its target in this direction before the workload is scaled, such as
        /// 0.05. The cluster's default is 0.1.
        public var tolerance: Resource.Quantity? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Sets the number of pods of a workload by what they have to do.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscaler
    public struct HorizontalPodAutoscaler: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 470) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AutoscalingV2.HorizontalPodAutoscalerSpec = .init(),
            status: AutoscalingV2.HorizontalPodAutoscalerStatus = .init()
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
        /// The workload, its bounds and the metrics.
        public var spec: AutoscalingV2.HorizontalPodAutoscalerSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of pods, and the metrics at present.
        public var status: AutoscalingV2.HorizontalPodAutoscalerStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// How fast the number of pods changes.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscalerBehavior
    public struct HorizontalPodAutoscalerBehavior: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 471) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            scaleUp: AutoscalingV2.HPAScalingRules? = nil,
            scaleDown: AutoscalingV2.HPAScalingRules? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.scaleUp = scaleUp
            self.scaleDown = scaleDown
        }
        /// Upwards. By default by 4 pods or to the double in 15 seconds, whichever is more.
        public var scaleUp: AutoscalingV2.HPAScalingRules? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Downwards. By default as far as needed, after 300 seconds.
        public var scaleDown: AutoscalingV2.HPAScalingRules? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// One observation about the state of a HorizontalPodAutoscaler.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscalerCondition
    public struct HorizontalPodAutoscalerCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 472) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: AutoscalingV2.HorizontalPodAutoscalerConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = "",
            observedGeneration: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
            self.observedGeneration = observedGeneration
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: AutoscalingV2.HorizontalPodAutoscalerConditionType {
            get { AutoscalingV2.HorizontalPodAutoscalerConditionType(rawValue: self.underlying[1]) }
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
        /// The autoscaler's generation for which the condition was set.
        public var observedGeneration: Int64? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// A list of HorizontalPodAutoscaler objects.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscalerList
    package struct HorizontalPodAutoscalerList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 473) }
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
    public struct HorizontalPodAutoscalerSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 474) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            scaleTargetRef: AutoscalingV2.CrossVersionObjectReference = .init(),
            minReplicas: Int32? = nil,
            maxReplicas: Int32 = 0,
            metrics: [AutoscalingV2.MetricSpec] = [],
            behavior: AutoscalingV2.HorizontalPodAutoscalerBehavior? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.scaleTargetRef = scaleTargetRef
            self.minReplicas = minReplicas
            self.maxReplicas = maxReplicas
            self.metrics = metrics
            self.behavior = behavior
        }
        /// The workload, such as a Deployment.
        public var scaleTargetRef: AutoscalingV2.CrossVersionObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The least number of pods. 1 by default.
        public var minReplicas: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The largest number of pods. Not less than minReplicas.
        public var maxReplicas: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The metrics. The one that wants the most pods counts. By default, CPU at 80% of the requests.
        public var metrics: [AutoscalingV2.MetricSpec] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// How fast the number changes.
        public var behavior: AutoscalingV2.HorizontalPodAutoscalerBehavior? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// The number of pods, and the metrics at present.
    ///
    /// k8s.io.api.autoscaling.v2.HorizontalPodAutoscalerStatus
    public struct HorizontalPodAutoscalerStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 475) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            observedGeneration: Int64? = nil,
            lastScaleTime: MetaV1.Time? = nil,
            currentReplicas: Int32 = 0,
            desiredReplicas: Int32 = 0,
            currentMetrics: [AutoscalingV2.MetricStatus] = [],
            conditions: [AutoscalingV2.HorizontalPodAutoscalerCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.observedGeneration = observedGeneration
            self.lastScaleTime = lastScaleTime
            self.currentReplicas = currentReplicas
            self.desiredReplicas = desiredReplicas
            self.currentMetrics = currentMetrics
            self.conditions = conditions
        }
        /// The latest metadata.generation that the controller has acted on.
        public var observedGeneration: Int64? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// When the number was changed last.
        public var lastScaleTime: MetaV1.Time? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The number of pods at present.
        public var currentReplicas: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The number of pods that the metrics ask for.
        public var desiredReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The metrics at present.
        public var currentMetrics: [AutoscalingV2.MetricStatus] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [AutoscalingV2.HorizontalPodAutoscalerCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// Names a metric.
    ///
    /// k8s.io.api.autoscaling.v2.MetricIdentifier
    public struct MetricIdentifier: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 476) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            selector: MetaV1.LabelSelector? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.selector = selector
        }
        /// The metric's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Further demands on the metric, by its labels.
        public var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// One metric. Besides type, just the member that it names is set.
    ///
    /// k8s.io.api.autoscaling.v2.MetricSpec
    public struct MetricSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 477) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: AutoscalingV2.MetricSourceType = .unset,
            object: AutoscalingV2.ObjectMetricSource? = nil,
            pods: AutoscalingV2.PodsMetricSource? = nil,
            resource: AutoscalingV2.ResourceMetricSource? = nil,
            containerResource: AutoscalingV2.ContainerResourceMetricSource? = nil,
            external: AutoscalingV2.ExternalMetricSource? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.object = object
            self.pods = pods
            self.resource = resource
            self.containerResource = containerResource
            self.external = external
        }
        /// Resource, ContainerResource, Pods, Object or External.
        public var type: AutoscalingV2.MetricSourceType {
            get { AutoscalingV2.MetricSourceType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// A metric of one object.
        public var object: AutoscalingV2.ObjectMetricSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A metric of each pod, averaged.
        public var pods: AutoscalingV2.PodsMetricSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The use of a resource by each pod.
        public var resource: AutoscalingV2.ResourceMetricSource? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A metric from outside the cluster.
        public var external: AutoscalingV2.ExternalMetricSource? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The use of a resource by one container of each pod.
        public var containerResource: AutoscalingV2.ContainerResourceMetricSource? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// One metric. Besides type, just the member that it names is set.
    ///
    /// k8s.io.api.autoscaling.v2.MetricStatus
    public struct MetricStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 478) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: AutoscalingV2.MetricSourceType = .unset,
            object: AutoscalingV2.ObjectMetricStatus? = nil,
            pods: AutoscalingV2.PodsMetricStatus? = nil,
            resource: AutoscalingV2.ResourceMetricStatus? = nil,
            containerResource: AutoscalingV2.ContainerResourceMetricStatus? = nil,
            external: AutoscalingV2.ExternalMetricStatus? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.object = object
            self.pods = pods
            self.resource = resource
            self.containerResource = containerResource
            self.external = external
        }
        /// Resource, ContainerResource, Pods, Object or External.
        public var type: AutoscalingV2.MetricSourceType {
            get { AutoscalingV2.MetricSourceType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// A metric of one object.
        public var object: AutoscalingV2.ObjectMetricStatus? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A metric of each pod, averaged.
        public var pods: AutoscalingV2.PodsMetricStatus? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The use of a resource by each pod.
        public var resource: AutoscalingV2.ResourceMetricStatus? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A metric from outside the cluster.
        public var external: AutoscalingV2.ExternalMetricStatus? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The use of a resource by one container of each pod.
        public var containerResource: AutoscalingV2.ContainerResourceMetricStatus? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// The value of a metric that is wanted.
    ///
    /// k8s.io.api.autoscaling.v2.MetricTarget
    public struct MetricTarget: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 479) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: AutoscalingV2.MetricTargetType = .unset,
            value: Resource.Quantity? = nil,
            averageValue: Resource.Quantity? = nil,
            averageUtilization: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.value = value
            self.averageValue = averageValue
            self.averageUtilization = averageUtilization
        }
        /// Utilization, Value or AverageValue: which of the others is set.
        public var type: AutoscalingV2.MetricTargetType {
            get { AutoscalingV2.MetricTargetType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value itself.
        public var value: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The value for each pod.
        public var averageValue: Resource.Quantity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The use as a percentage of the pods' requests.
        public var averageUtilization: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The value of a metric at present.
    ///
    /// k8s.io.api.autoscaling.v2.MetricValueStatus
    public struct MetricValueStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 480) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            value: Resource.Quantity? = nil,
            averageValue: Resource.Quantity? = nil,
            averageUtilization: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.value = value
            self.averageValue = averageValue
            self.averageUtilization = averageUtilization
        }
        /// The value itself.
        public var value: Resource.Quantity? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The value for each pod.
        public var averageValue: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The use as a percentage of the pods' requests.
        public var averageUtilization: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A metric of one object.
    ///
    /// k8s.io.api.autoscaling.v2.ObjectMetricSource
    public struct ObjectMetricSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 481) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            describedObject: AutoscalingV2.CrossVersionObjectReference = .init(),
            target: AutoscalingV2.MetricTarget = .init(),
            metric: AutoscalingV2.MetricIdentifier = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.describedObject = describedObject
            self.target = target
            self.metric = metric
        }
        /// The object that the metric is about.
        public var describedObject: AutoscalingV2.CrossVersionObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value that is wanted.
        public var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The metric.
        public var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A metric of one object.
    ///
    /// k8s.io.api.autoscaling.v2.ObjectMetricStatus
    public struct ObjectMetricStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 482) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metric: AutoscalingV2.MetricIdentifier = .init(),
            current: AutoscalingV2.MetricValueStatus = .init(),
            describedObject: AutoscalingV2.CrossVersionObjectReference = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metric = metric
            self.current = current
            self.describedObject = describedObject
        }
        /// The metric.
        public var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value at present.
        public var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object that the metric is about.
        public var describedObject: AutoscalingV2.CrossVersionObjectReference {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A metric of each pod, averaged.
    ///
    /// k8s.io.api.autoscaling.v2.PodsMetricSource
    public struct PodsMetricSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 483) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metric: AutoscalingV2.MetricIdentifier = .init(),
            target: AutoscalingV2.MetricTarget = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metric = metric
            self.target = target
        }
        /// The metric.
        public var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value that is wanted.
        public var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A metric of each pod, averaged.
    ///
    /// k8s.io.api.autoscaling.v2.PodsMetricStatus
    public struct PodsMetricStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 484) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metric: AutoscalingV2.MetricIdentifier = .init(),
            current: AutoscalingV2.MetricValueStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metric = metric
            self.current = current
        }
        /// The metric.
        public var metric: AutoscalingV2.MetricIdentifier {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value at present.
        public var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The use of a resource by each pod.
    ///
    /// k8s.io.api.autoscaling.v2.ResourceMetricSource
    public struct ResourceMetricSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 485) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: CoreV1.ResourceName = .unset,
            target: AutoscalingV2.MetricTarget = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.target = target
        }
        /// The resource, such as cpu.
        public var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value that is wanted.
        public var target: AutoscalingV2.MetricTarget {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The use of a resource by each pod.
    ///
    /// k8s.io.api.autoscaling.v2.ResourceMetricStatus
    public struct ResourceMetricStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 486) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: CoreV1.ResourceName = .unset,
            current: AutoscalingV2.MetricValueStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.current = current
        }
        /// The resource, such as cpu.
        public var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The value at present.
        public var current: AutoscalingV2.MetricValueStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
