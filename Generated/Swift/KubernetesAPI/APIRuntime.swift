// Made by protoc-gen-martlet from kubernetes/runtime.proto. Do not edit.

/// The types of `k8s.io.apimachinery.pkg.runtime`.
public enum APIRuntime {}

extension APIRuntime {
    /// Any object.
    ///
    /// k8s.io.apimachinery.pkg.runtime.RawExtension
    public struct RawExtension: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 0) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            raw: [UInt8] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.raw = raw
        }
        /// The object as JSON text.
        public var raw: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.runtime.TypeMeta
    package struct TypeMeta: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var apiVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.runtime.Unknown
    package struct Unknown: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 2) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var typeMeta: APIRuntime.TypeMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var raw: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var contentEncoding: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var contentType: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

}
