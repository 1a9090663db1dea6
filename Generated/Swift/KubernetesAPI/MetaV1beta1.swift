// Made by protoc-gen-martlet from kubernetes/meta/v1beta1.proto. Do not edit.

/// The types of `k8s.io.apimachinery.pkg.apis.meta.v1beta1`.
package enum MetaV1beta1 {}

extension MetaV1beta1 {
    /// A list of PartialObjectMetadata objects.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1beta1.PartialObjectMetadataList
    package struct PartialObjectMetadataList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 567) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The objects of the list.
        package var items: [MetaV1.PartialObjectMetadata] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
