// Made by protoc-gen-martlet from kubernetes/coordination/v1.proto. Do not edit.

/// The types of `k8s.io.api.coordination.v1`.
public enum CoordinationV1 {}

extension CoordinationV1 {
    /// The values of `LeaseSpec.strategy`.
    public struct CoordinatedLeaseStrategy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `OldestEmulationVersion`.
        @inlinable public static var oldestEmulationVersion: Self { Self(rawValue: "OldestEmulationVersion") }
    }

    /// Says who holds something, and until when. Used for the election of leaders and the heartbeats of nodes.
    ///
    /// k8s.io.api.coordination.v1.Lease
    public struct Lease: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 530) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoordinationV1.LeaseSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The holder and the times.
        public var spec: CoordinationV1.LeaseSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of Lease objects.
    ///
    /// k8s.io.api.coordination.v1.LeaseList
    package struct LeaseList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 531) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoordinationV1.Lease] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The holder of a lease, and the times.
    ///
    /// k8s.io.api.coordination.v1.LeaseSpec
    public struct LeaseSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 532) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            holderIdentity: String? = nil,
            leaseDurationSeconds: Int32? = nil,
            acquireTime: MetaV1.MicroTime? = nil,
            renewTime: MetaV1.MicroTime? = nil,
            leaseTransitions: Int32? = nil,
            strategy: CoordinationV1.CoordinatedLeaseStrategy? = nil,
            preferredHolder: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.holderIdentity = holderIdentity
            self.leaseDurationSeconds = leaseDurationSeconds
            self.acquireTime = acquireTime
            self.renewTime = renewTime
            self.leaseTransitions = leaseTransitions
            self.strategy = strategy
            self.preferredHolder = preferredHolder
        }
        /// Who holds the lease.
        public var holderIdentity: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many seconds after renewTime others may take the lease.
        public var leaseDurationSeconds: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// When the holder got the lease.
        public var acquireTime: MetaV1.MicroTime? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// When the holder last renewed it.
        public var renewTime: MetaV1.MicroTime? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// How many times the lease has passed to another holder.
        public var leaseTransitions: Int32? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// How the holder is chosen. Only for coordinated elections.
        public var strategy: CoordinationV1.CoordinatedLeaseStrategy? {
            get { self.underlying[optional: 6].map(CoordinationV1.CoordinatedLeaseStrategy.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// Who shall get the lease next. Only along with strategy.
        public var preferredHolder: String? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

}
