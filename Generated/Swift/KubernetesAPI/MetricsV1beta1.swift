// Made by protoc-gen-martlet from kubernetes/metrics/v1beta1.proto. Do not edit.

/// The types of `k8s.io.metrics.pkg.apis.metrics.v1beta1`.
public enum MetricsV1beta1 {}

extension MetricsV1beta1 {
    /// What a container uses.
    ///
    /// k8s.io.metrics.pkg.apis.metrics.v1beta1.ContainerMetrics
    public struct ContainerMetrics: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 573) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            usage: [String: Resource.Quantity] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.usage = usage
        }
        /// The container's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What it uses, by resource: cpu in cores, memory in bytes.
        public var usage: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// What a node uses.
    ///
    /// k8s.io.metrics.pkg.apis.metrics.v1beta1.NodeMetrics
    public struct NodeMetrics: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 574) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            timestamp: MetaV1.Time = .init(),
            window: MetaV1.Duration = .init(),
            usage: [String: Resource.Quantity] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.timestamp = timestamp
            self.window = window
            self.usage = usage
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The end of the time that was measured.
        public var timestamp: MetaV1.Time {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How long was measured.
        public var window: MetaV1.Duration {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What it uses, by resource: cpu in cores, memory in bytes.
        public var usage: [String: Resource.Quantity] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
    }

    /// A list of NodeMetrics objects.
    ///
    /// k8s.io.metrics.pkg.apis.metrics.v1beta1.NodeMetricsList
    package struct NodeMetricsList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 575) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [MetricsV1beta1.NodeMetrics] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What a pod uses.
    ///
    /// k8s.io.metrics.pkg.apis.metrics.v1beta1.PodMetrics
    public struct PodMetrics: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 576) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            timestamp: MetaV1.Time = .init(),
            window: MetaV1.Duration = .init(),
            containers: [MetricsV1beta1.ContainerMetrics] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.timestamp = timestamp
            self.window = window
            self.containers = containers
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The end of the time that was measured.
        public var timestamp: MetaV1.Time {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How long was measured.
        public var window: MetaV1.Duration {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What each container uses.
        public var containers: [MetricsV1beta1.ContainerMetrics] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// A list of PodMetrics objects.
    ///
    /// k8s.io.metrics.pkg.apis.metrics.v1beta1.PodMetricsList
    package struct PodMetricsList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 577) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [MetricsV1beta1.PodMetrics] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

}
