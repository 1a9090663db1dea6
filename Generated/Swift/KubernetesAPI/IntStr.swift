// Made by protoc-gen-martlet from kubernetes/intstr.proto. Do not edit.

/// The types of `k8s.io.apimachinery.pkg.util.intstr`.
public enum IntStr {}

extension IntStr {
    /// An integer or a text.
    ///
    /// k8s.io.apimachinery.pkg.util.intstr.IntOrString
    public struct IntOrString: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 138) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: Int64 = 0,
            intVal: Int32 = 0,
            strVal: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.intVal = intVal
            self.strVal = strVal
        }
        /// 0 for an integer, and 1 for a text.
        public var type: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The integer.
        public var intVal: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The text.
        public var strVal: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

}
