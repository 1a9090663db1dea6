internal import CSystemd
internal import Linux

/// A D-Bus message that is being written or read. It is confined to the thread of its connection.
final class BusMessage {
    let pointer: OpaquePointer

    init(taking pointer: OpaquePointer) { self.pointer = pointer }

    deinit { sd_bus_message_unref(self.pointer) }

    /// True if the message names its receiver. Anybody may send such a signal, whatever the receiver's match rules say.
    var isUnicast: Bool { sd_bus_message_get_destination(self.pointer) != nil }

    func isSignal(_ member: String, of service: BusService) -> Bool {
        sd_bus_message_is_signal(self.pointer, service.interface, member) > 0
    }

    func append(_ value: BusValue) throws {
        let type = value.signature.utf8CString[0]
        func basic(_ bytes: UnsafeRawPointer?) throws {
            try BusError.check(sd_bus_message_append_basic(self.pointer, type, bytes), "append")
        }
        func container(_ type: Unicode.Scalar, of contents: String, _ values: [BusValue]) throws {
            try BusError.check(sd_bus_message_open_container(self.pointer, CChar(type.value), contents), "append")
            for value in values { try self.append(value) }
            try BusError.check(sd_bus_message_close_container(self.pointer), "append")
        }
        switch value {
        case .bool(let flag): try withUnsafePointer(to: Int32(flag ? 1 : 0)) { try basic($0) }
        case .int32(let number): try withUnsafePointer(to: number) { try basic($0) }
        case .uint32(let number): try withUnsafePointer(to: number) { try basic($0) }
        case .uint64(let number): try withUnsafePointer(to: number) { try basic($0) }
        case .string(let text): try text.withCString { try basic($0) }
        case .array(let element, let values): try container("a", of: element, values)
        case .structure(let fields): try container("r", of: fields.map(\.signature).joined(), fields)
        case .entry(let key, let value): try container("e", of: "s" + value.signature, [.string(key), value])
        case .variant(let value): try container("v", of: value.signature, [value])
        }
    }

    /// Reads the next argument, a number of the given D-Bus type. `Number` must have that type's size.
    func number<Number: FixedWidthInteger & BitwiseCopyable>(_ type: Unicode.Scalar) throws -> Number {
        try self.read(type, into: Number.zero)
    }

    func bool() throws -> Bool { try self.read("b", into: Int32(0)) != 0 }

    /// Reads the next argument, a string (`s`) or an object path (`o`).
    func text(_ type: Unicode.Scalar = "s") throws -> String {
        try self.read(type, into: UnsafePointer<CChar>?.none).map { String(cString: $0) } ?? ""
    }

    /// Reads the next argument, a file descriptor, and returns a copy that outlives the message.
    func descriptor() throws -> Descriptor { try Descriptor(duplicating: self.read("h", into: Int32(-1))) }

    /// Steps into the next argument, a variant.
    func enterVariant() throws {
        try BusError.check(sd_bus_message_enter_container(self.pointer, CChar(UInt8(ascii: "v")), nil), "read")
    }

    private func read<Value: BitwiseCopyable>(_ type: Unicode.Scalar, into initial: Value) throws -> Value {
        var value = initial
        let result = withUnsafeMutableBytes(of: &value) {
            sd_bus_message_read_basic(self.pointer, CChar(type.value), $0.baseAddress)
        }
        try BusError.check(result, "read")
        return value
    }
}
