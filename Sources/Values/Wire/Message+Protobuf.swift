internal import CMessages
internal import CProtobufC

extension Message {
    /// The number of the entry that holds unknown fields, above those that protobuf allows. Its value is a list in
    /// which each field's tag (`uint`) is followed by its encoded value (`bytes`).
    package static var unknownFieldsNumber: Int { 1 << 29 }

    /// Decodes a message. Clients keep unknown fields, so that they write back what a newer server sent.
    /// - Throws: `WireError` when the bytes are not a message of the schema.
    package init(_ schema: MessageSchema, protobuf bytes: [UInt8], keepingUnknownFields: Bool = false) throws(WireError)
    {
        self = try bytes.withUnsafeBufferPointer { (buffer) throws(WireError) in
            try Message(schema, protobuf: buffer, keepingUnknownFields: keepingUnknownFields)
        }
    }

    /// Decodes a message. Clients keep unknown fields, so that they write back what a newer server sent.
    /// - Throws: `WireError` when the bytes are not a message of the schema.
    package init(
        _ schema: MessageSchema,
        protobuf bytes: UnsafeBufferPointer<UInt8>,
        keepingUnknownFields: Bool = false
    ) throws(WireError) {
        guard !bytes.isEmpty else {
            self.init(schema)
            return
        }
        var validator = ProtobufValidator(bytes: bytes)
        try validator.validate(schema)
        let message: Message?
        let reader = MessageReader(
            hasStandIns: !validator.stringsWithNUL.isEmpty,
            keepsUnknownFields: keepingUnknownFields
        )
        if !reader.hasStandIns {
            message = Self.unpack(bytes, schema, reader)
        } else {
            var copy = [UInt8](bytes)
            copy.replace(0, with: FieldSchema.standInForNUL, in: validator.stringsWithNUL)
            message = copy.withUnsafeBufferPointer { Self.unpack($0, schema, reader) }
        }
        guard let message else {
            throw WireError(code: .malformed, message: "\(schema.name): not a message of this type")
        }
        self = message
    }

    private static func unpack(
        _ bytes: UnsafeBufferPointer<UInt8>,
        _ schema: MessageSchema,
        _ reader: MessageReader
    ) -> Message? {
        let arena = Arena(sizeHint: bytes.count * 4)
        return arena.withAllocator { allocator -> Message? in
            let descriptor = schema.table.pointee.descriptor
            guard let raw = protobuf_c_message_unpack(descriptor, allocator, bytes.count, bytes.baseAddress) else {
                return nil
            }
            return reader.read(UnsafeRawPointer(raw), schema)
        }
    }

    /// The message's bytes: fields by ascending number, map keys sorted, so equal messages have equal bytes.
    package func protobuf() -> [UInt8] {
        guard !self.isEmpty else { return [] }
        var writer = MessageWriter(arena: Arena(sizeHint: 4096))
        guard let raw = writer.write(self) else { return [] }
        var bytes = withExtendedLifetime(writer.arena) {
            let message = UnsafePointer(raw.assumingMemoryBound(to: ProtobufCMessage.self))
            let size = protobuf_c_message_get_packed_size(message)
            return [UInt8](unsafeUninitializedCapacity: size) { buffer, count in
                count = protobuf_c_message_pack(message, buffer.baseAddress)
            }
        }
        guard writer.hasStandIns else { return bytes }
        let strings = bytes.withUnsafeBufferPointer { buffer in
            var validator = ProtobufValidator(bytes: buffer, nul: FieldSchema.standInForNUL)
            // Only a message that is nested too deeply fails, and its reader reports that.
            try? validator.validate(self.schema)
            return validator.stringsWithNUL
        }
        bytes.replace(FieldSchema.standInForNUL, with: 0, in: strings)
        return bytes
    }
}

extension [UInt8] {
    fileprivate mutating func replace(_ old: UInt8, with new: UInt8, in ranges: [Range<Int>]) {
        for index in ranges.joined() where self[index] == old { self[index] = new }
    }
}
