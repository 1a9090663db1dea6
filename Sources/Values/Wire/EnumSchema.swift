internal import CMessages
internal import CProtobufC

/// The names and numbers of a protocol's enum.
// SAFETY: points into immutable tables that live as long as the program.
package struct EnumSchema: @unchecked Sendable {
    private let descriptor: UnsafePointer<ProtobufCEnumDescriptor>

    init(descriptor: UnsafePointer<ProtobufCEnumDescriptor>) {
        self.descriptor = descriptor
    }

    /// The full protobuf name: "etcdserverpb.RangeRequest.SortOrder".
    package var name: String { String(cString: self.descriptor.pointee.name) }

    /// The name of a number; nil where it has none.
    package func name(of number: Int64) -> String? {
        guard let number = Int32(exactly: number),
            let value = protobuf_c_enum_descriptor_get_value(self.descriptor, number)
        else { return nil }
        return String(cString: value.pointee.name)
    }

    /// The number that a name stands for; nil where it is none of the enum's.
    package func number(of name: String) -> Int64? {
        protobuf_c_enum_descriptor_get_value_by_name(self.descriptor, name).map { Int64($0.pointee.value) }
    }
}

extension MessageSchema {
    /// The enum of a field of this message; nil where the field is of another type.
    package func enumeration(of field: FieldSchema) -> EnumSchema? {
        guard case .enumeration = field.kind, let index = self.index(ofField: UInt32(field.number)),
            let raw = self.table.pointee.descriptor.pointee.fields[index].descriptor
        else { return nil }
        return EnumSchema(descriptor: raw.assumingMemoryBound(to: ProtobufCEnumDescriptor.self))
    }
}
