// Made by protoc-gen-martlet from kubernetes/node/v1.proto. Do not edit.

/// The types of `k8s.io.api.node.v1`.
public enum NodeV1 {}

extension NodeV1 {
    /// Resources that a pod itself needs.
    ///
    /// k8s.io.api.node.v1.Overhead
    public struct Overhead: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 613) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            podFixed: [String: Resource.Quantity] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.podFixed = podFixed
        }
        /// The resources.
        public var podFixed: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
    }

    /// A way of running pods that nodes offer.
    ///
    /// k8s.io.api.node.v1.RuntimeClass
    public struct RuntimeClass: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 614) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            handler: String = "",
            overhead: NodeV1.Overhead? = nil,
            scheduling: NodeV1.Scheduling? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.handler = handler
            self.overhead = overhead
            self.scheduling = scheduling
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the handler in the nodes' container runtime. It cannot be changed.
        public var handler: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Resources that a pod itself needs beside its containers.
        public var overhead: NodeV1.Overhead? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The nodes that offer it. All when not set.
        public var scheduling: NodeV1.Scheduling? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A list of RuntimeClass objects.
    ///
    /// k8s.io.api.node.v1.RuntimeClassList
    package struct RuntimeClassList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 615) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [NodeV1.RuntimeClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The nodes that offer a RuntimeClass.
    ///
    /// k8s.io.api.node.v1.Scheduling
    public struct Scheduling: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 616) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            nodeSelector: [String: String] = [:],
            tolerations: [CoreV1.Toleration] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.nodeSelector = nodeSelector
            self.tolerations = tolerations
        }
        /// Labels of the nodes. They are added to those that the pod demands.
        public var nodeSelector: [String: String] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// Taints of the nodes. They are added to those that the pod tolerates.
        public var tolerations: [CoreV1.Toleration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

}
