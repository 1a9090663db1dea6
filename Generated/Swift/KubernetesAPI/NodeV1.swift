// Made by protoc-gen-martlet from kubernetes/node/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.node.v1.
package enum NodeV1 {}

extension NodeV1 {
    /// Resources that a pod itself needs.
    ///
    /// k8s.io.api.node.v1.Overhead
    package struct Overhead: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1151) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The resources.
        package var podFixed: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
    }

    /// A way of running pods that nodes offer.
    ///
    /// k8s.io.api.node.v1.RuntimeClass
    package struct RuntimeClass: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1152) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the handler in the nodes' container runtime. It cannot be changed.
        package var handler: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Resources that a pod itself needs beside its containers.
        package var overhead: NodeV1.Overhead? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The nodes that offer it. All when not set.
        package var scheduling: NodeV1.Scheduling? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A list of RuntimeClass objects.
    ///
    /// k8s.io.api.node.v1.RuntimeClassList
    package struct RuntimeClassList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1153) }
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
    package struct Scheduling: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1154) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Labels of the nodes. They are added to those that the pod demands.
        package var nodeSelector: [String: String] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// Taints of the nodes. They are added to those that the pod tolerates.
        package var tolerations: [CoreV1.Toleration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

}
