// Made by protoc-gen-martlet from kubernetes/discovery/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.discovery.v1.
@usableFromInline package enum DiscoveryV1 {}

extension DiscoveryV1 {
    /// The values of `EndpointSlice.addressType`.
    @usableFromInline package struct AddressType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var fqdn: Self { Self(rawValue: "FQDN") }
    }

    /// One endpoint of a Service.
    ///
    /// k8s.io.api.discovery.v1.Endpoint
    package struct Endpoint: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1076) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The endpoint's addresses; they are taken for the same. Only the first is used.
        package var addresses: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// How the endpoint is.
        package var conditions: DiscoveryV1.EndpointConditions {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The name of the endpoint in DNS.
        package var hostname: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The object behind the endpoint, mostly a pod.
        package var targetRef: CoreV1.ObjectReference? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// No longer used.
        package var deprecatedTopology: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// The node that the endpoint is on.
        package var nodeName: String? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// The zone that the endpoint is in.
        package var zone: String? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// From where the endpoint should be used.
        package var hints: DiscoveryV1.EndpointHints? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
    }

    /// How an endpoint is.
    ///
    /// k8s.io.api.discovery.v1.EndpointConditions
    package struct EndpointConditions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1077) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether it can take traffic. Not so while it ends, unless the Service publishes addresses that are not
        /// ready.
        package var ready: Bool? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Whether it can take traffic, even while it ends.
        package var serving: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Whether it is ending.
        package var terminating: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// From where an endpoint should be used.
    ///
    /// k8s.io.api.discovery.v1.EndpointHints
    package struct EndpointHints: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1078) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The zones.
        package var forZones: [DiscoveryV1.ForZone] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The nodes whose traffic should prefer this endpoint. At most 8.
        package var forNodes: [DiscoveryV1.ForNode] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A port of the endpoints.
    ///
    /// k8s.io.api.discovery.v1.EndpointPort
    package struct EndpointPort: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1079) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The port's name. It is that of the Service's port.
        package var name: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// TCP, the default, UDP or SCTP.
        package var `protocol`: CoreV1.PortProtocol? {
            get { self.underlying[optional: 2].map(CoreV1.PortProtocol.init(rawValue:)) }
            set { self.underlying[optional: 2] = newValue?.rawValue }
        }
        /// The number of the port.
        package var port: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The protocol spoken on the port, such as kubernetes.io/h2c.
        package var appProtocol: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A part of the endpoints of a Service.
    ///
    /// k8s.io.api.discovery.v1.EndpointSlice
    package struct EndpointSlice: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1080) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The endpoints. At most 1000.
        package var endpoints: [DiscoveryV1.Endpoint] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The ports, which each of the endpoints has.
        package var ports: [DiscoveryV1.EndpointPort] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// IPv4, IPv6 or FQDN. It cannot be changed.
        package var addressType: DiscoveryV1.AddressType {
            get { DiscoveryV1.AddressType(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
    }

    /// A list of EndpointSlice objects.
    ///
    /// k8s.io.api.discovery.v1.EndpointSliceList
    package struct EndpointSliceList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1081) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [DiscoveryV1.EndpointSlice] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A node that should use an endpoint.
    ///
    /// k8s.io.api.discovery.v1.ForNode
    package struct ForNode: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1082) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The node's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A zone.
    ///
    /// k8s.io.api.discovery.v1.ForZone
    package struct ForZone: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1083) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The zone's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

}
