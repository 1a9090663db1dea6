/// A message type with named properties: a view over a `Message`, made by protoc-gen-martlet.
public protocol TypedMessage: Hashable, Sendable {
    /// The declaration of the type's fields.
    static var schema: MessageSchema { get }
    /// The message that holds the fields.
    var underlying: Message { get set }
    /// Creates a view of a message.
    /// - Precondition: the message is of this type's schema.
    init(underlying: Message)
}

extension TypedMessage {
    /// A message with no field set.
    public init() {
        self.init(underlying: Message(Self.schema))
    }

    /// A message that `build` fills in.
    /// - Throws: The error of `build`.
    public init(_ build: (inout Self) throws -> Void) rethrows {
        self.init()
        try build(&self)
    }

    /// - Throws: `WireError` when the bytes are not a message of this type.
    package init(protobuf bytes: [UInt8]) throws(WireError) {
        self.init(underlying: try Message(Self.schema, protobuf: bytes))
    }

    package func protobuf() -> [UInt8] { self.underlying.protobuf() }

    package static var zero: Self { Self() }

    package init?(_ value: Value) {
        guard case .message(let message) = value, message.schema == Self.schema else { return nil }
        self.init(underlying: message)
    }

    package var fieldValue: Value { .message(self.underlying) }
}

/// A protobuf enum. It keeps any number, and the known ones have names.
package protocol ProtobufEnum: FieldValue, RawRepresentable where RawValue == Int32 {
    init(rawValue: Int32)
}

extension ProtobufEnum {
    package static var zero: Self { Self(rawValue: 0) }

    package init?(_ value: Value) {
        guard case .int(let int) = value else { return nil }
        self.init(rawValue: Int32(truncatingIfNeeded: int))
    }

    package var fieldValue: Value { .int(Int64(self.rawValue)) }
}

extension Message {
    /// The message as a value of its type; nil when it is of another.
    package func `as`<T: TypedMessage>(_ type: T.Type) -> T? {
        self.schema == type.schema ? T(underlying: self) : nil
    }
}
