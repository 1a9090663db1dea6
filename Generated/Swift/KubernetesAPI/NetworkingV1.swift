// Made by protoc-gen-martlet from kubernetes/networking/v1.proto. Do not edit.

/// The types of `k8s.io.api.networking.v1`.
public enum NetworkingV1 {}

extension NetworkingV1 {
    /// The values of `HTTPIngressPath.pathType`.
    public struct PathType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Exact`.
        @inlinable public static var exact: Self { Self(rawValue: "Exact") }
        /// The value `Prefix`.
        @inlinable public static var prefix: Self { Self(rawValue: "Prefix") }
        /// The value `ImplementationSpecific`.
        @inlinable public static var implementationSpecific: Self { Self(rawValue: "ImplementationSpecific") }
    }

    /// The values of `NetworkPolicySpec.policyTypes`.
    public struct PolicyType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Ingress`.
        @inlinable public static var ingress: Self { Self(rawValue: "Ingress") }
        /// The value `Egress`.
        @inlinable public static var egress: Self { Self(rawValue: "Egress") }
    }

    /// Where requests for a path go.
    ///
    /// k8s.io.api.networking.v1.HTTPIngressPath
    public struct HTTPIngressPath: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 578) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            path: String = "",
            pathType: NetworkingV1.PathType? = nil,
            backend: NetworkingV1.IngressBackend = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.path = path
            self.pathType = pathType
            self.backend = backend
        }
        /// The path. It begins with a slash.
        public var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the requests go.
        public var backend: NetworkingV1.IngressBackend {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Exact takes this path alone, Prefix every path below it as well; with ImplementationSpecific the controller
        /// decides.
        public var pathType: NetworkingV1.PathType? {
            get { self.underlying[optional: 3].map(NetworkingV1.PathType.init(rawValue:)) }
            set { self.underlying[optional: 3] = newValue?.rawValue }
        }
    }

    /// Where HTTP requests go, by path.
    ///
    /// k8s.io.api.networking.v1.HTTPIngressRuleValue
    public struct HTTPIngressRuleValue: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 579) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            paths: [NetworkingV1.HTTPIngressPath] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.paths = paths
        }
        /// The paths. The longest that fits counts.
        public var paths: [NetworkingV1.HTTPIngressPath] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// The record that an IP address is in use, as for a Service. Its name is the address in canonical form.
    ///
    /// k8s.io.api.networking.v1.IPAddress
    public struct IPAddress: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 580) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: NetworkingV1.IPAddressSpec = .init()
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
        /// The holder of the address.
        public var spec: NetworkingV1.IPAddressSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of IPAddress objects.
    ///
    /// k8s.io.api.networking.v1.IPAddressList
    package struct IPAddressList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 581) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [NetworkingV1.IPAddress] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The settings of an IPAddress.
    ///
    /// k8s.io.api.networking.v1.IPAddressSpec
    public struct IPAddressSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 582) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            parentRef: NetworkingV1.ParentReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.parentRef = parentRef
        }
        /// The object that holds the address. It cannot be changed.
        public var parentRef: NetworkingV1.ParentReference? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A range of addresses.
    ///
    /// k8s.io.api.networking.v1.IPBlock
    public struct IPBlock: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 583) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            cidr: String = "",
            except: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.cidr = cidr
            self.except = except
        }
        /// The range, in CIDR form.
        public var cidr: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Ranges within it that are left out.
        public var except: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Leads HTTP requests from outside to Services, by host and path.
    ///
    /// k8s.io.api.networking.v1.Ingress
    public struct Ingress: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 584) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: NetworkingV1.IngressSpec = .init(),
            status: NetworkingV1.IngressStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which requests go where.
        public var spec: NetworkingV1.IngressSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The ways from outside.
        public var status: NetworkingV1.IngressStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Where requests go. Just one member is set.
    ///
    /// k8s.io.api.networking.v1.IngressBackend
    public struct IngressBackend: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 585) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            service: NetworkingV1.IngressServiceBackend? = nil,
            resource: CoreV1.TypedLocalObjectReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.service = service
            self.resource = resource
        }
        /// Any object of the same namespace that the controller knows.
        public var resource: CoreV1.TypedLocalObjectReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A Service of the same namespace.
        public var service: NetworkingV1.IngressServiceBackend? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A kind of Ingress, with the controller in charge.
    ///
    /// k8s.io.api.networking.v1.IngressClass
    public struct IngressClass: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 586) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: NetworkingV1.IngressClassSpec = .init()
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
        /// The controller.
        public var spec: NetworkingV1.IngressClassSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of IngressClass objects.
    ///
    /// k8s.io.api.networking.v1.IngressClassList
    package struct IngressClassList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 587) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [NetworkingV1.IngressClass] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Names an object with further settings of a class.
    ///
    /// k8s.io.api.networking.v1.IngressClassParametersReference
    public struct IngressClassParametersReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 588) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            apiGroup: String? = nil,
            kind: String = "",
            name: String = "",
            scope: String? = nil,
            namespace: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.apiGroup = apiGroup
            self.kind = kind
            self.name = name
            self.scope = scope
            self.namespace = namespace
        }
        /// The object's group. The core group when not set.
        public var apiGroup: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The object's kind.
        public var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Cluster, the default, or Namespace.
        public var scope: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The object's namespace. Needed with scope Namespace, and forbidden otherwise.
        public var namespace: String? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// The controller of a class.
    ///
    /// k8s.io.api.networking.v1.IngressClassSpec
    public struct IngressClassSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 589) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            controller: String = "",
            parameters: NetworkingV1.IngressClassParametersReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.controller = controller
            self.parameters = parameters
        }
        /// The name of the controller, such as example.com/ingress. It cannot be changed.
        public var controller: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// An object with further settings.
        public var parameters: NetworkingV1.IngressClassParametersReference? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A list of Ingress objects.
    ///
    /// k8s.io.api.networking.v1.IngressList
    package struct IngressList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 590) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [NetworkingV1.Ingress] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// One way from outside.
    ///
    /// k8s.io.api.networking.v1.IngressLoadBalancerIngress
    public struct IngressLoadBalancerIngress: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 591) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ip: String = "",
            hostname: String = "",
            ports: [NetworkingV1.IngressPortStatus] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.ip = ip
            self.hostname = hostname
            self.ports = ports
        }
        /// The address, where the load balancer has one.
        public var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name, where the load balancer has one.
        public var hostname: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The ports that are open.
        public var ports: [NetworkingV1.IngressPortStatus] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// The state of a load balancer.
    ///
    /// k8s.io.api.networking.v1.IngressLoadBalancerStatus
    public struct IngressLoadBalancerStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 592) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ingress: [NetworkingV1.IngressLoadBalancerIngress] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.ingress = ingress
        }
        /// The ways to it.
        public var ingress: [NetworkingV1.IngressLoadBalancerIngress] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// How one port of a load balancer is.
    ///
    /// k8s.io.api.networking.v1.IngressPortStatus
    public struct IngressPortStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 593) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            port: Int32 = 0,
            `protocol`: CoreV1.PortProtocol = .unset,
            error: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.port = port
            self.`protocol` = `protocol`
            self.error = error
        }
        /// The number of the port.
        public var port: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// TCP, UDP or SCTP.
        public var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// One word in CamelCase, or DOMAIN/Word, when the port could not be opened.
        public var error: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// Where requests for a host go.
    ///
    /// k8s.io.api.networking.v1.IngressRule
    public struct IngressRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 594) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            host: String = "",
            http: NetworkingV1.HTTPIngressRuleValue? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.host = host
            self.http = http
        }
        /// The host's name; *. at its beginning stands for one label. All hosts when not set.
        public var host: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the requests go.
        public var ingressRuleValue: NetworkingV1.IngressRuleValue {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// By path.
        public var http: NetworkingV1.HTTPIngressRuleValue? {
            get { self.ingressRuleValue.http }
            set { self.ingressRuleValue.http = newValue }
        }
    }

    /// Where requests go.
    ///
    /// k8s.io.api.networking.v1.IngressRuleValue
    public struct IngressRuleValue: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 595) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            http: NetworkingV1.HTTPIngressRuleValue? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.http = http
        }
        /// By path.
        public var http: NetworkingV1.HTTPIngressRuleValue? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A port of a Service.
    ///
    /// k8s.io.api.networking.v1.IngressServiceBackend
    public struct IngressServiceBackend: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 596) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            port: NetworkingV1.ServiceBackendPort = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.port = port
        }
        /// The Service's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The port.
        public var port: NetworkingV1.ServiceBackendPort {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Which requests go where.
    ///
    /// k8s.io.api.networking.v1.IngressSpec
    public struct IngressSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 597) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ingressClassName: String? = nil,
            defaultBackend: NetworkingV1.IngressBackend? = nil,
            tls: [NetworkingV1.IngressTLS] = [],
            rules: [NetworkingV1.IngressRule] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.ingressClassName = ingressClassName
            self.defaultBackend = defaultBackend
            self.tls = tls
            self.rules = rules
        }
        /// Where requests go that no rule fits.
        public var defaultBackend: NetworkingV1.IngressBackend? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Certificates, by host.
        public var tls: [NetworkingV1.IngressTLS] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The rules, by host.
        public var rules: [NetworkingV1.IngressRule] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The class, and with it the controller in charge. The default class when not set.
        public var ingressClassName: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The state of an Ingress.
    ///
    /// k8s.io.api.networking.v1.IngressStatus
    public struct IngressStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 598) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            loadBalancer: NetworkingV1.IngressLoadBalancerStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.loadBalancer = loadBalancer
        }
        /// The ways from outside.
        public var loadBalancer: NetworkingV1.IngressLoadBalancerStatus {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A certificate for hosts.
    ///
    /// k8s.io.api.networking.v1.IngressTLS
    public struct IngressTLS: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 599) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            hosts: [String] = [],
            secretName: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.hosts = hosts
            self.secretName = secretName
        }
        /// The names that the certificate is for.
        public var hosts: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The Secret with the certificate and its key.
        public var secretName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Limits which traffic pods may have. Pods that no policy selects may have all.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicy
    public struct NetworkPolicy: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 600) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: NetworkingV1.NetworkPolicySpec = .init()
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
        /// The pods, and the traffic they may have.
        public var spec: NetworkingV1.NetworkPolicySpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Traffic that pods may send.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicyEgressRule
    public struct NetworkPolicyEgressRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 601) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ports: [NetworkingV1.NetworkPolicyPort] = [],
            to: [NetworkingV1.NetworkPolicyPeer] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.ports = ports
            self.to = to
        }
        /// The ports of the others. All when empty.
        public var ports: [NetworkingV1.NetworkPolicyPort] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The others. All when empty.
        public var to: [NetworkingV1.NetworkPolicyPeer] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Traffic that pods may receive.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicyIngressRule
    public struct NetworkPolicyIngressRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 602) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ports: [NetworkingV1.NetworkPolicyPort] = [],
            from: [NetworkingV1.NetworkPolicyPeer] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.ports = ports
            self.from = from
        }
        /// The ports of the selected pods. All when empty.
        public var ports: [NetworkingV1.NetworkPolicyPort] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The others. All when empty.
        public var from: [NetworkingV1.NetworkPolicyPeer] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of NetworkPolicy objects.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicyList
    package struct NetworkPolicyList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 603) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [NetworkingV1.NetworkPolicy] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The other side of traffic.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicyPeer
    public struct NetworkPolicyPeer: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 604) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            podSelector: MetaV1.LabelSelector? = nil,
            namespaceSelector: MetaV1.LabelSelector? = nil,
            ipBlock: NetworkingV1.IPBlock? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.podSelector = podSelector
            self.namespaceSelector = namespaceSelector
            self.ipBlock = ipBlock
        }
        /// Pods, by their labels, in the same namespace or in those of namespaceSelector.
        public var podSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Namespaces, by their labels. All of their pods when podSelector is not set.
        public var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A range of addresses. Not along with the others.
        public var ipBlock: NetworkingV1.IPBlock? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A port, or several.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicyPort
    public struct NetworkPolicyPort: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 605) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            `protocol`: CoreV1.PortProtocol? = nil,
            port: IntStr.IntOrString? = nil,
            endPort: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.`protocol` = `protocol`
            self.port = port
            self.endPort = endPort
        }
        /// TCP, the default, UDP or SCTP.
        public var `protocol`: CoreV1.PortProtocol? {
            get { self.underlying[optional: 1].map(CoreV1.PortProtocol.init(rawValue:)) }
            set { self.underlying[optional: 1] = newValue?.rawValue }
        }
        /// A number, or the name of a port of the pods. All when not set.
        public var port: IntStr.IntOrString? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The last port of a range that begins with port.
        public var endPort: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The pods of a policy, and the traffic they may have.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicySpec
    public struct NetworkPolicySpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 606) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            podSelector: MetaV1.LabelSelector = .init(),
            ingress: [NetworkingV1.NetworkPolicyIngressRule] = [],
            egress: [NetworkingV1.NetworkPolicyEgressRule] = [],
            policyTypes: [NetworkingV1.PolicyType] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.podSelector = podSelector
            self.ingress = ingress
            self.egress = egress
            self.policyTypes = policyTypes
        }
        /// The pods, by their labels. An empty selector means all of the namespace.
        public var podSelector: MetaV1.LabelSelector {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the pods may receive. What any policy allows is allowed. None is when empty.
        public var ingress: [NetworkingV1.NetworkPolicyIngressRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// What the pods may send. What any policy allows is allowed. None is when empty.
        public var egress: [NetworkingV1.NetworkPolicyEgressRule] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Which directions are limited: Ingress, Egress or both. By default Ingress, and Egress if egress has rules.
        public var policyTypes: [NetworkingV1.PolicyType] {
            get { self.underlying[list: 4].map(NetworkingV1.PolicyType.init(rawValue:)) }
            set { self.underlying[list: 4] = newValue.map { $0.rawValue } }
        }
    }

    /// A reference to the holder of an IP address.
    ///
    /// k8s.io.api.networking.v1.ParentReference
    public struct ParentReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 607) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            group: String = "",
            resource: String = "",
            namespace: String = "",
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.group = group
            self.resource = resource
            self.namespace = namespace
            self.name = name
        }
        /// The holder's API group.
        public var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The holder's resource, such as `services`.
        public var resource: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The holder's namespace.
        public var namespace: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The holder's name.
        public var name: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A port of a Service, by name or number.
    ///
    /// k8s.io.api.networking.v1.ServiceBackendPort
    public struct ServiceBackendPort: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 608) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            number: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.number = number
        }
        /// The port's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The port's number.
        public var number: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A range from which Services get their cluster IPs.
    ///
    /// k8s.io.api.networking.v1.ServiceCIDR
    public struct ServiceCIDR: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 609) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: NetworkingV1.ServiceCIDRSpec = .init(),
            status: NetworkingV1.ServiceCIDRStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The range.
        public var spec: NetworkingV1.ServiceCIDRSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the range can be used.
        public var status: NetworkingV1.ServiceCIDRStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of ServiceCIDR objects.
    ///
    /// k8s.io.api.networking.v1.ServiceCIDRList
    package struct ServiceCIDRList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 610) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [NetworkingV1.ServiceCIDR] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The settings of a ServiceCIDR.
    ///
    /// k8s.io.api.networking.v1.ServiceCIDRSpec
    public struct ServiceCIDRSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 611) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            cidrs: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.cidrs = cidrs
        }
        /// One CIDR, or one of each IP family. An entry cannot be changed.
        public var cidrs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// The state of a ServiceCIDR.
    ///
    /// k8s.io.api.networking.v1.ServiceCIDRStatus
    public struct ServiceCIDRStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 612) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditions: [MetaV1.Condition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditions = conditions
        }
        /// The condition Ready is false while a deleted range waits for its addresses to be released.
        public var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

}
