// Made by protoc-gen-martlet from kubernetes/resource.proto. Do not edit.

/// The types of `k8s.io.apimachinery.pkg.api.resource`.
public enum Resource {}

extension Resource {
    /// A number with a suffix: 500m is half of one, 2k is 2000, 2Ki is 2048.
    ///
    /// k8s.io.apimachinery.pkg.api.resource.Quantity
    public struct Quantity: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 139) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            string: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.string = string
        }
        /// The number with its suffix.
        public var string: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.api.resource.QuantityValue
    package struct QuantityValue: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 140) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var string: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

}
