// Made by protoc-gen-martlet from kubernetes/discovery/v1.proto. Do not edit.

/// The types of `k8s.io.api.discovery.v1`.
public enum DiscoveryV1 {}

extension DiscoveryV1 {
    /// The values of `EndpointSlice.addressType`.
    public struct AddressType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `FQDN`.
        @inlinable public static var fqdn: Self { Self(rawValue: "FQDN") }
    }

    /// One endpoint of a Service.
    ///
    /// k8s.io.api.discovery.v1.Endpoint
    public struct Endpoint: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 533) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            addresses: [String] = [],
            conditions: DiscoveryV1.EndpointConditions = .init(),
            hostname: String? = nil,
            targetRef: CoreV1.ObjectReference? = nil,
            deprecatedTopology: [String: String] = [:],
            nodeName: String? = nil,
            zone: String? = nil,
            hints: DiscoveryV1.EndpointHints? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.addresses = addresses
            self.conditions = conditions
            self.hostname = hostname
            self.targetRef = targetRef
            self.deprecatedTopology = deprecatedTopology
            self.nodeName = nodeName
            self.zone = zone
            self.hints = hints
        }
        /// The endpoint's addresses; they are taken for the same. Only the first is used.
        public var addresses: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// How the endpoint is.
        public var conditions: DiscoveryV1.EndpointConditions {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The name of the endpoint in DNS.
        public var hostname: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The object behind the endpoint, mostly a pod.
        public var targetRef: CoreV1.ObjectReference? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// No longer used.
        public var deprecatedTopology: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// The node that the endpoint is on.
        public var nodeName: String? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// The zone that the endpoint is in.
        public var zone: String? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// From where the endpoint should be used.
        public var hints: DiscoveryV1.EndpointHints? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
    }

    /// How an endpoint is.
    ///
    /// k8s.io.api.discovery.v1.EndpointConditions
    public struct EndpointConditions: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 534) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ready: Bool? = nil,
            serving: Bool? = nil,
            terminating: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.ready = ready
            self.serving = serving
            self.terminating = terminating
        }
        /// Whether it can take traffic. Not so while it ends, unless the Service publishes addresses that are not
        /// ready.
        public var ready: Bool? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Whether it can take traffic, even while it ends.
        public var serving: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Whether it is ending.
        public var terminating: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// From where an endpoint should be used.
    ///
    /// k8s.io.api.discovery.v1.EndpointHints
    public struct EndpointHints: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 535) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            forZones: [DiscoveryV1.ForZone] = [],
            forNodes: [DiscoveryV1.ForNode] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.forZones = forZones
            self.forNodes = forNodes
        }
        /// The zones.
        public var forZones: [DiscoveryV1.ForZone] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The nodes whose traffic should prefer this endpoint. At most 8.
        public var forNodes: [DiscoveryV1.ForNode] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A port of the endpoints.
    ///
    /// k8s.io.api.discovery.v1.EndpointPort
    public struct EndpointPort: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 536) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String? = nil,
            `protocol`: CoreV1.PortProtocol? = nil,
            port: Int32? = nil,
            appProtocol: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.`protocol` = `protocol`
            self.port = port
            self.appProtocol = appProtocol
        }
        /// The port's name. It is that of the Service's port.
        public var name: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// TCP, the default, UDP or SCTP.
        public var `protocol`: CoreV1.PortProtocol? {
            get { self.underlying[optional: 2].map(CoreV1.PortProtocol.init(rawValue:)) }
            set { self.underlying[optional: 2] = newValue?.rawValue }
        }
        /// The number of the port.
        public var port: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The protocol spoken on the port, such as kubernetes.io/h2c.
        public var appProtocol: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A part of the endpoints of a Service.
    ///
    /// k8s.io.api.discovery.v1.EndpointSlice
    public struct EndpointSlice: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 537) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            addressType: DiscoveryV1.AddressType = .unset,
            endpoints: [DiscoveryV1.Endpoint] = [],
            ports: [DiscoveryV1.EndpointPort] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.addressType = addressType
            self.endpoints = endpoints
            self.ports = ports
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The endpoints. At most 1000.
        public var endpoints: [DiscoveryV1.Endpoint] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The ports, which each of the endpoints has.
        public var ports: [DiscoveryV1.EndpointPort] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// IPv4, IPv6 or FQDN. It cannot be changed.
        public var addressType: DiscoveryV1.AddressType {
            get { DiscoveryV1.AddressType(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
    }

    /// A list of EndpointSlice objects.
    ///
    /// k8s.io.api.discovery.v1.EndpointSliceList
    package struct EndpointSliceList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 538) }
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
    public struct ForNode: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 539) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
        }
        /// The node's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A zone.
    ///
    /// k8s.io.api.discovery.v1.ForZone
    public struct ForZone: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 540) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
        }
        /// The zone's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

}
