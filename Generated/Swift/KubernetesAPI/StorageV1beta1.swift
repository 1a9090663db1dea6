// Made by protoc-gen-martlet from kubernetes/storage/v1beta1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.storage.v1beta1.
package enum StorageV1beta1 {}

extension StorageV1beta1 {
    /// Settings of volumes that their CSI driver can change while they exist. A claim chooses a class by its name.
    ///
    /// k8s.io.api.storage.v1beta1.VolumeAttributesClass
    package struct VolumeAttributesClass: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1317) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The CSI driver that understands the parameters. It cannot be changed.
        package var driverName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The settings, in the driver's terms: at least one. They cannot be changed; a claim moves to another class
        /// instead.
        package var parameters: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
    }

    /// A list of VolumeAttributesClass objects.
    ///
    /// k8s.io.api.storage.v1beta1.VolumeAttributesClassList
    package struct VolumeAttributesClassList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1318) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [StorageV1beta1.VolumeAttributesClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

}
