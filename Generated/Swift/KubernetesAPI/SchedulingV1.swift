// Made by protoc-gen-martlet from kubernetes/scheduling/v1.proto. Do not edit.

/// The types of `k8s.io.api.scheduling.v1`.
public enum SchedulingV1 {}

extension SchedulingV1 {
    /// A name for a priority of pods.
    ///
    /// k8s.io.api.scheduling.v1.PriorityClass
    public struct PriorityClass: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 785) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            value: Int32 = 0,
            globalDefault: Bool = false,
            description: String = "",
            preemptionPolicy: CoreV1.PreemptionPolicy? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.value = value
            self.globalDefault = globalDefault
            self.description = description
            self.preemptionPolicy = preemptionPolicy
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The priority. The higher, the sooner. It cannot be changed.
        public var value: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether pods without a class get this one. false by default.
        public var globalDefault: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When to use the class, for people.
        public var description: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// PreemptLowerPriority, the default, lets pods displace those of lower priority. Never does not.
        public var preemptionPolicy: CoreV1.PreemptionPolicy? {
            get { self.underlying[optional: 5].map(CoreV1.PreemptionPolicy.init(rawValue:)) }
            set { self.underlying[optional: 5] = newValue?.rawValue }
        }
    }

    /// A list of PriorityClass objects.
    ///
    /// k8s.io.api.scheduling.v1.PriorityClassList
    package struct PriorityClassList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 786) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [SchedulingV1.PriorityClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

}
