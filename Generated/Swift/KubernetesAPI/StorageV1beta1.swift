// Made by protoc-gen-martlet from kubernetes/storage/v1beta1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.storage.v1beta1.
package enum StorageV1beta1 {}

extension StorageV1beta1 {
    /// k8s.io.api.storage.v1beta1.VolumeAttributesClass
    package struct VolumeAttributesClass: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1161) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var driverName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var parameters: [String: String] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
    }

    /// k8s.io.api.storage.v1beta1.VolumeAttributesClassList
    package struct VolumeAttributesClassList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1162) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var items: [StorageV1beta1.VolumeAttributesClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

}
