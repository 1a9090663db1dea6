/// Writes `FieldNumber`: the names of field numbers, for the code that works below the typed views.
struct FieldNumberEmitter {
    /// The messages that such code reads or writes. Naming the fields of all messages would slow down every build.
    private static let messages = [
        "APIExtensionsV1.JSONSchemaPropsOrArray", "APIExtensionsV1.JSONSchemaPropsOrBool",
        "APIRuntime.RawExtension", "APIRuntime.TypeMeta", "APIRuntime.Unknown",
        "Etcd.Compare", "Etcd.DeleteRangeRequest", "Etcd.DeleteRangeResponse", "Etcd.LeaseKeepAliveRequest",
        "Etcd.LeaseKeepAliveResponse", "Etcd.PutRequest", "Etcd.PutResponse", "Etcd.RangeRequest",
        "Etcd.RangeResponse", "Etcd.RequestOp", "Etcd.ResponseHeader", "Etcd.ResponseOp", "Etcd.TxnRequest",
        "Etcd.TxnResponse", "Etcd.WatchResponse", "EtcdMVCC.Event", "EtcdMVCC.KeyValue",
        "IntStr.IntOrString",
        "MetaV1.Duration", "MetaV1.ObjectMeta", "MetaV1.PartialObjectMetadata", "MetaV1.PartialObjectMetadataList",
        "MetaV1.Time", "MetaV1.Verbs", "MetaV1.WatchEvent",
        "Resource.Quantity",
        "ResourceV1beta1.BasicDevice", "ResourceV1beta1.Device", "ResourceV1beta1.DeviceCapacity",
        "ResourceV1beta1.ResourceSlice", "ResourceV1beta1.ResourceSliceSpec",
        "StorePeer.SnapshotChunk", "Unstructured.Object", "Unstructured.ObjectList",
    ]

    var model: SchemaModel

    /// Everything is inlinable, so that a name costs no more than its literal in other modules.
    func emit() -> String {
        var out = "// Made by protoc-gen-martlet. Do not edit.\n\nextension FieldNumber {\n"
        for message in self.model.messages where Self.messages.contains(self.model.swiftNames[message.fullName] ?? "") {
            out += "    /// \(message.fullName)\n"
            out += "    @usableFromInline package enum \(message.name) {\n"
            for field in message.fields {
                out +=
                    "        @inlinable package static var \(escaped(propertyName(field))): Int { \(field.number) }\n"
            }
            out += "    }\n\n"
        }
        return out + "}\n"
    }
}
