internal import CMessages
internal import CProtobufC
internal import Glibc

/// Builds the C message of a `Message` in an arena, for libprotobuf-c to pack.
struct MessageWriter {
    let arena: Arena
    /// True once a string has been given `FieldSchema.standInForNUL`.
    private(set) var hasStandIns = false

    init(arena: Arena) { self.arena = arena }

    /// Builds the C message; nil if memory runs out.
    mutating func write(_ message: Message) -> UnsafeMutableRawPointer? {
        guard let descriptor = message.schema.table.pointee.descriptor,
            let raw = self.arena.allocate(descriptor.pointee.sizeof_message)
        else { return nil }
        descriptor.pointee.message_init(raw.assumingMemoryBound(to: ProtobufCMessage.self))
        for entry in message.setFields {
            guard let index = message.schema.index(ofField: UInt32(entry.number)) else {
                if entry.number == Message.unknownFieldsNumber { self.setUnknownFields(entry.value, in: raw) }
                continue
            }
            let field = FieldSchema(table: message.schema.table.pointee.fields + index)
            self.set(entry.value, field: field, descriptor: descriptor.pointee.fields[index], in: raw)
        }
        return raw
    }

    private func setUnknownFields(_ value: Value, in raw: UnsafeMutableRawPointer) {
        guard case .list(let values) = value,
            let memory = self.arena.allocate(values.count / 2 * MemoryLayout<ProtobufCMessageUnknownField>.stride)
        else { return }
        let base = raw.assumingMemoryBound(to: ProtobufCMessage.self)
        base.pointee.unknown_fields = memory.assumingMemoryBound(to: ProtobufCMessageUnknownField.self)
        for case (.uint(let tag), .bytes(let bytes)) in zip(values, values.dropFirst()) {
            guard let data = self.arena.allocate(bytes.count) else { return }
            data.copyMemory(from: bytes, byteCount: bytes.count)
            base.pointee.unknown_fields[Int(base.pointee.n_unknown_fields)] = ProtobufCMessageUnknownField(
                tag: UInt32(truncatingIfNeeded: tag >> 3),
                wire_type: ProtobufCWireType(rawValue: UInt32(tag & 7)),
                len: bytes.count,
                data: data.assumingMemoryBound(to: UInt8.self)
            )
            base.pointee.n_unknown_fields += 1
        }
    }

    private mutating func set(
        _ value: Value,
        field: FieldSchema,
        descriptor: ProtobufCFieldDescriptor,
        in raw: UnsafeMutableRawPointer
    ) {
        let place = raw + Int(descriptor.offset)
        let quantifier = raw + Int(descriptor.quantifier_offset)
        switch value {
        case .list(let values):
            let stride = MessageReader.size(of: descriptor.type)
            guard let items = self.arena.allocate(values.count * stride) else { return }
            for (index, value) in values.enumerated() {
                self.scalar(value, of: field, at: items + index * stride)
            }
            quantifier.storeBytes(of: values.count, as: Int.self)
            place.storeBytes(of: items, as: UnsafeMutableRawPointer?.self)
        case .map(let values):
            self.map(values, field: field, descriptor: descriptor, place: place, quantifier: quantifier)
        default:
            self.scalar(value, of: field, at: place)
            switch field.kind {
            case .message, .string:
                if field.oneof != 0 { quantifier.storeBytes(of: descriptor.id, as: UInt32.self) }
            default:
                if field.oneof != 0 {
                    quantifier.storeBytes(of: descriptor.id, as: UInt32.self)
                } else {
                    quantifier.storeBytes(of: 1, as: protobuf_c_boolean.self)
                }
            }
        }
    }

    private mutating func map(
        _ values: TextMap<Value>,
        field: FieldSchema,
        descriptor: ProtobufCFieldDescriptor,
        place: UnsafeMutableRawPointer,
        quantifier: UnsafeMutableRawPointer
    ) {
        let entryDescriptor = descriptor.descriptor.assumingMemoryBound(to: ProtobufCMessageDescriptor.self)
        guard let fields = entryDescriptor.pointee.fields,
            let items = self.arena.allocate(values.count * MemoryLayout<Int>.stride)
        else { return }
        // Sorted, so that the same message always has the same bytes.
        for (index, key) in values.keys.sorted().enumerated() {
            guard let entry = self.arena.allocate(entryDescriptor.pointee.sizeof_message), let value = values[key]
            else {
                return
            }
            entryDescriptor.pointee.message_init(entry.assumingMemoryBound(to: ProtobufCMessage.self))
            (entry + Int(fields[0].offset)).storeBytes(of: self.copy(key, of: nil), as: UnsafeMutableRawPointer?.self)
            self.scalar(value, of: field, at: entry + Int(fields[1].offset))
            switch field.kind {
            case .message, .string: break
            default: (entry + Int(fields[1].quantifier_offset)).storeBytes(of: 1, as: protobuf_c_boolean.self)
            }
            (items + index * MemoryLayout<Int>.stride).storeBytes(of: entry, as: UnsafeMutableRawPointer?.self)
        }
        quantifier.storeBytes(of: values.count, as: Int.self)
        place.storeBytes(of: items, as: UnsafeMutableRawPointer?.self)
    }

    private mutating func scalar(_ value: Value, of field: FieldSchema, at place: UnsafeMutableRawPointer) {
        switch (value, field.kind) {
        case (.bool(let value), _): place.storeBytes(of: value ? 1 : 0, as: protobuf_c_boolean.self)
        case (.int(let value), .int64): place.storeBytes(of: value, as: Int64.self)
        case (.int(let value), _): place.storeBytes(of: Int32(truncatingIfNeeded: value), as: Int32.self)
        case (.uint(let value), .uint64): place.storeBytes(of: value, as: UInt64.self)
        case (.uint(let value), _): place.storeBytes(of: UInt32(truncatingIfNeeded: value), as: UInt32.self)
        case (.double(let value), .float): place.storeBytes(of: Float(value), as: Float.self)
        case (.double(let value), _): place.storeBytes(of: value, as: Double.self)
        case (.string(let value), _):
            place.storeBytes(of: self.copy(value, of: field), as: UnsafeMutableRawPointer?.self)
        case (.bytes(let value), _):
            guard let memory = self.arena.allocate(value.count) else { return }
            value.withUnsafeBytes {
                memory.copyMemory(from: $0.baseAddress ?? UnsafeRawPointer(memory), byteCount: $0.count)
            }
            let data = ProtobufCBinaryData(len: value.count, data: memory.assumingMemoryBound(to: UInt8.self))
            place.storeBytes(of: data, as: ProtobufCBinaryData.self)
        case (.message(let value), _):
            place.storeBytes(of: self.write(value), as: UnsafeMutableRawPointer?.self)
        case (.list, _), (.map, _): break
        }
    }

    /// Copies a text into a C string. Unless it is a value of a field that allows NUL, anything after one is lost, so
    /// untrusted text with one must be rejected earlier.
    private mutating func copy(_ text: String, of field: FieldSchema?) -> UnsafeMutableRawPointer? {
        var text = text
        return text.withUTF8 { utf8 in
            guard let memory = self.arena.allocate(utf8.count + 1) else { return nil }
            guard let base = utf8.baseAddress else { return memory }
            memory.copyMemory(from: base, byteCount: utf8.count)
            if memchr(base, 0, utf8.count) != nil, field?.allowsNUL == true {
                self.hasStandIns = true
                for index in utf8.indices where utf8[index] == 0 {
                    memory.storeBytes(of: FieldSchema.standInForNUL, toByteOffset: index, as: UInt8.self)
                }
            }
            return memory
        }
    }
}
