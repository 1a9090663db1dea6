// Made by protoc-gen-martlet from kubernetes/autoscaling/v1.proto. Do not edit.

/// The types of `k8s.io.api.autoscaling.v1`.
public enum AutoscalingV1 {}

extension AutoscalingV1 {
    /// k8s.io.api.autoscaling.v1.ContainerResourceMetricSource
    package struct ContainerResourceMetricSource: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 442) }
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
    package struct ContainerResourceMetricStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 443) }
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
    public struct CrossVersionObjectReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 444) }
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

    /// k8s.io.api.autoscaling.v1.ExternalMetricSource
    package struct ExternalMetricSource: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 445) }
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
    package struct ExternalMetricStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 446) }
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
    public struct HorizontalPodAutoscaler: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 447) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AutoscalingV1.HorizontalPodAutoscalerSpec = .init(),
            status: AutoscalingV1.HorizontalPodAutoscalerStatus = .init()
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
        /// The workload and its bounds.
        public var spec: AutoscalingV1.HorizontalPodAutoscalerSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of pods at present.
        public var status: AutoscalingV1.HorizontalPodAutoscalerStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a HorizontalPodAutoscaler.
    ///
    /// k8s.io.api.autoscaling.v1.HorizontalPodAutoscalerCondition
    package struct HorizontalPodAutoscalerCondition: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 448) }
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
        /// The autoscaler's generation for which the condition was set.
        package var observedGeneration: Int64? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// A list of HorizontalPodAutoscaler objects.
    ///
    /// k8s.io.api.autoscaling.v1.HorizontalPodAutoscalerList
    package struct HorizontalPodAutoscalerList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 449) }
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
    public struct HorizontalPodAutoscalerSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 450) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            scaleTargetRef: AutoscalingV1.CrossVersionObjectReference = .init(),
            minReplicas: Int32? = nil,
            maxReplicas: Int32 = 0,
            targetCPUUtilizationPercentage: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.scaleTargetRef = scaleTargetRef
            self.minReplicas = minReplicas
            self.maxReplicas = maxReplicas
            self.targetCPUUtilizationPercentage = targetCPUUtilizationPercentage
        }
        /// The workload, such as a Deployment.
        public var scaleTargetRef: AutoscalingV1.CrossVersionObjectReference {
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
        /// The use of CPU that is wanted, as a percentage of the pods' requests. 80 by default.
        public var targetCPUUtilizationPercentage: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The number of pods at present.
    ///
    /// k8s.io.api.autoscaling.v1.HorizontalPodAutoscalerStatus
    public struct HorizontalPodAutoscalerStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 451) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            observedGeneration: Int64? = nil,
            lastScaleTime: MetaV1.Time? = nil,
            currentReplicas: Int32 = 0,
            desiredReplicas: Int32 = 0,
            currentCPUUtilizationPercentage: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.observedGeneration = observedGeneration
            self.lastScaleTime = lastScaleTime
            self.currentReplicas = currentReplicas
            self.desiredReplicas = desiredReplicas
            self.currentCPUUtilizationPercentage = currentCPUUtilizationPercentage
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
        /// The number of pods that the use asks for.
        public var desiredReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The use of CPU at present, as a percentage of the pods' requests.
        public var currentCPUUtilizationPercentage: Int32? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// k8s.io.api.autoscaling.v1.MetricSpec
    package struct MetricSpec: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 452) }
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
    package struct MetricStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 453) }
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
    package struct ObjectMetricSource: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 454) }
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
    package struct ObjectMetricStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 455) }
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
    package struct PodsMetricSource: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 456) }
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
    package struct PodsMetricStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 457) }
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
    package struct ResourceMetricSource: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 458) }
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
    package struct ResourceMetricStatus: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 459) }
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
    public struct Scale: APIValue, APIObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 460) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AutoscalingV1.ScaleSpec = .init(),
            status: AutoscalingV1.ScaleStatus = .init()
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
        /// The number of pods that is wanted.
        public var spec: AutoscalingV1.ScaleSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of pods that there are.
        public var status: AutoscalingV1.ScaleStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The number of pods that is wanted.
    ///
    /// k8s.io.api.autoscaling.v1.ScaleSpec
    public struct ScaleSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 461) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            replicas: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.replicas = replicas
        }
        /// How many pods are wanted.
        public var replicas: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The number of pods that there are.
    ///
    /// k8s.io.api.autoscaling.v1.ScaleStatus
    public struct ScaleStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 462) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            replicas: Int32 = 0,
            selector: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.replicas = replicas
            self.selector = selector
        }
        /// How many pods there are.
        public var replicas: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which pods belong to the workload, in the form that queries have.
        public var selector: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
