// Made by protoc-gen-martlet from google/types.proto. Do not edit.

/// The types of `google.protobuf`.
package enum Google {}

extension Google {
    /// google.protobuf.Any
    package struct AnyValue: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 20) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var typeUrl: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var value: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// google.protobuf.Timestamp
    package struct Timestamp: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 21) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var seconds: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var nanos: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// google.protobuf.Empty
    package struct Empty: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 22) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// google.protobuf.BoolValue
    package struct BoolValue: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 23) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var value: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

}
