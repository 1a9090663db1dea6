// Made by protoc-gen-martlet from kubernetes/metrics/v1beta1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.metrics.pkg.apis.metrics.v1beta1.
package enum MetricsV1beta1 {}

extension MetricsV1beta1 {
    /// What a container uses.
    ///
    /// k8s.io.metrics.pkg.apis.metrics.v1beta1.ContainerMetrics
    package struct ContainerMetrics: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1111) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The container's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What it uses, by resource: cpu in cores, memory in bytes.
        package var usage: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// What a node uses.
    ///
    /// k8s.io.metrics.pkg.apis.metrics.v1beta1.NodeMetrics
    package struct NodeMetrics: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1112) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The end of the time that was measured.
        package var timestamp: MetaV1.Time {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How long was measured.
        package var window: MetaV1.Duration {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What it uses, by resource: cpu in cores, memory in bytes.
        package var usage: [String: Resource.Quantity] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
    }

    /// A list of NodeMetrics objects.
    ///
    /// k8s.io.metrics.pkg.apis.metrics.v1beta1.NodeMetricsList
    package struct NodeMetricsList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1113) }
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
    package struct PodMetrics: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1114) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The end of the time that was measured.
        package var timestamp: MetaV1.Time {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How long was measured.
        package var window: MetaV1.Duration {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What each container uses.
        package var containers: [MetricsV1beta1.ContainerMetrics] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// A list of PodMetrics objects.
    ///
    /// k8s.io.metrics.pkg.apis.metrics.v1beta1.PodMetricsList
    package struct PodMetricsList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1115) }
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
