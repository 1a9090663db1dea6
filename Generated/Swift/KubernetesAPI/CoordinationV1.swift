// Made by protoc-gen-martlet from kubernetes/coordination/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.coordination.v1.
@usableFromInline package enum CoordinationV1 {}

extension CoordinationV1 {
    /// The values of `LeaseSpec.strategy`.
    @usableFromInline package struct CoordinatedLeaseStrategy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var oldestEmulationVersion: Self { Self(rawValue: "OldestEmulationVersion") }
    }

    /// Says who holds something, and until when. Used for the election of leaders and the heartbeats of nodes.
    ///
    /// k8s.io.api.coordination.v1.Lease
    package struct Lease: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1073) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The holder and the times.
        package var spec: CoordinationV1.LeaseSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of Lease objects.
    ///
    /// k8s.io.api.coordination.v1.LeaseList
    package struct LeaseList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1074) }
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
    package struct LeaseSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1075) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Who holds the lease.
        package var holderIdentity: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How many seconds after renewTime others may take the lease.
        package var leaseDurationSeconds: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// When the holder got the lease.
        package var acquireTime: MetaV1.MicroTime? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// When the holder last renewed it.
        package var renewTime: MetaV1.MicroTime? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// How many times the lease has passed to another holder.
        package var leaseTransitions: Int32? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// How the holder is chosen. Only for coordinated elections.
        package var strategy: CoordinationV1.CoordinatedLeaseStrategy? {
            get { self.underlying[optional: 6].map(CoordinationV1.CoordinatedLeaseStrategy.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// Who shall get the lease next. Only along with strategy.
        package var preferredHolder: String? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

}
