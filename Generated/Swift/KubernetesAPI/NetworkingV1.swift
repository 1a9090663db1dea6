// Made by protoc-gen-martlet from kubernetes/networking/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.networking.v1.
@usableFromInline package enum NetworkingV1 {}

extension NetworkingV1 {
    /// The values of `HTTPIngressPath.pathType`.
    @usableFromInline package struct PathType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var exact: Self { Self(rawValue: "Exact") }
        @inlinable package static var prefix: Self { Self(rawValue: "Prefix") }
        @inlinable package static var implementationSpecific: Self { Self(rawValue: "ImplementationSpecific") }
    }

    /// The values of `NetworkPolicySpec.policyTypes`.
    @usableFromInline package struct PolicyType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var ingress: Self { Self(rawValue: "Ingress") }
        @inlinable package static var egress: Self { Self(rawValue: "Egress") }
    }

    /// Where requests for a path go.
    ///
    /// k8s.io.api.networking.v1.HTTPIngressPath
    package struct HTTPIngressPath: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1116) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The path. It begins with a slash.
        package var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the requests go.
        package var backend: NetworkingV1.IngressBackend {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Exact takes this path alone, Prefix every path below it as well; with ImplementationSpecific the controller
        /// decides.
        package var pathType: NetworkingV1.PathType? {
            get { self.underlying[optional: 3].map(NetworkingV1.PathType.init(rawValue:)) }
            set { self.underlying[optional: 3] = newValue?.rawValue }
        }
    }

    /// Where HTTP requests go, by path.
    ///
    /// k8s.io.api.networking.v1.HTTPIngressRuleValue
    package struct HTTPIngressRuleValue: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1117) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The paths. The longest that fits counts.
        package var paths: [NetworkingV1.HTTPIngressPath] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// The record that an IP address is in use, as for a Service. Its name is the address in canonical form.
    ///
    /// k8s.io.api.networking.v1.IPAddress
    package struct IPAddress: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1118) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The holder of the address.
        package var spec: NetworkingV1.IPAddressSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of IPAddress objects.
    ///
    /// k8s.io.api.networking.v1.IPAddressList
    package struct IPAddressList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1119) }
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
    package struct IPAddressSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1120) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object that holds the address. It cannot be changed.
        package var parentRef: NetworkingV1.ParentReference? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A range of addresses.
    ///
    /// k8s.io.api.networking.v1.IPBlock
    package struct IPBlock: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1121) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The range, in CIDR form.
        package var cidr: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Ranges within it that are left out.
        package var except: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Leads HTTP requests from outside to Services, by host and path.
    ///
    /// k8s.io.api.networking.v1.Ingress
    package struct Ingress: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1122) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which requests go where.
        package var spec: NetworkingV1.IngressSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The ways from outside.
        package var status: NetworkingV1.IngressStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Where requests go. Just one member is set.
    ///
    /// k8s.io.api.networking.v1.IngressBackend
    package struct IngressBackend: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1123) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Any object of the same namespace that the controller knows.
        package var resource: CoreV1.TypedLocalObjectReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A Service of the same namespace.
        package var service: NetworkingV1.IngressServiceBackend? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A kind of Ingress, with the controller in charge.
    ///
    /// k8s.io.api.networking.v1.IngressClass
    package struct IngressClass: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1124) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The controller.
        package var spec: NetworkingV1.IngressClassSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of IngressClass objects.
    ///
    /// k8s.io.api.networking.v1.IngressClassList
    package struct IngressClassList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1125) }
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
    package struct IngressClassParametersReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1126) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's group. The core group when not set.
        package var apiGroup: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The object's kind.
        package var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Cluster, the default, or Namespace.
        package var scope: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The object's namespace. Needed with scope Namespace, and forbidden otherwise.
        package var namespace: String? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// The controller of a class.
    ///
    /// k8s.io.api.networking.v1.IngressClassSpec
    package struct IngressClassSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1127) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the controller, such as example.com/ingress. It cannot be changed.
        package var controller: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// An object with further settings.
        package var parameters: NetworkingV1.IngressClassParametersReference? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A list of Ingress objects.
    ///
    /// k8s.io.api.networking.v1.IngressList
    package struct IngressList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1128) }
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
    package struct IngressLoadBalancerIngress: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1129) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address, where the load balancer has one.
        package var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name, where the load balancer has one.
        package var hostname: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The ports that are open.
        package var ports: [NetworkingV1.IngressPortStatus] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// The state of a load balancer.
    ///
    /// k8s.io.api.networking.v1.IngressLoadBalancerStatus
    package struct IngressLoadBalancerStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1130) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The ways to it.
        package var ingress: [NetworkingV1.IngressLoadBalancerIngress] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// How one port of a load balancer is.
    ///
    /// k8s.io.api.networking.v1.IngressPortStatus
    package struct IngressPortStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1131) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The number of the port.
        package var port: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// TCP, UDP or SCTP.
        package var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// One word in CamelCase, or DOMAIN/Word, when the port could not be opened.
        package var error: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// Where requests for a host go.
    ///
    /// k8s.io.api.networking.v1.IngressRule
    package struct IngressRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1132) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The host's name; *. at its beginning stands for one label. All hosts when not set.
        package var host: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the requests go.
        package var ingressRuleValue: NetworkingV1.IngressRuleValue {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Where requests go.
    ///
    /// k8s.io.api.networking.v1.IngressRuleValue
    package struct IngressRuleValue: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1133) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// By path.
        package var http: NetworkingV1.HTTPIngressRuleValue? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A port of a Service.
    ///
    /// k8s.io.api.networking.v1.IngressServiceBackend
    package struct IngressServiceBackend: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1134) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Service's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The port.
        package var port: NetworkingV1.ServiceBackendPort {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Which requests go where.
    ///
    /// k8s.io.api.networking.v1.IngressSpec
    package struct IngressSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1135) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Where requests go that no rule fits.
        package var defaultBackend: NetworkingV1.IngressBackend? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Certificates, by host.
        package var tls: [NetworkingV1.IngressTLS] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The rules, by host.
        package var rules: [NetworkingV1.IngressRule] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The class, and with it the controller in charge. The default class when not set.
        package var ingressClassName: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The state of an Ingress.
    ///
    /// k8s.io.api.networking.v1.IngressStatus
    package struct IngressStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1136) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The ways from outside.
        package var loadBalancer: NetworkingV1.IngressLoadBalancerStatus {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A certificate for hosts.
    ///
    /// k8s.io.api.networking.v1.IngressTLS
    package struct IngressTLS: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1137) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The names that the certificate is for.
        package var hosts: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The Secret with the certificate and its key.
        package var secretName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Limits which traffic pods may have. Pods that no policy selects may have all.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicy
    package struct NetworkPolicy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1138) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods, and the traffic they may have.
        package var spec: NetworkingV1.NetworkPolicySpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Traffic that pods may send.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicyEgressRule
    package struct NetworkPolicyEgressRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1139) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The ports of the others. All when empty.
        package var ports: [NetworkingV1.NetworkPolicyPort] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The others. All when empty.
        package var to: [NetworkingV1.NetworkPolicyPeer] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Traffic that pods may receive.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicyIngressRule
    package struct NetworkPolicyIngressRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1140) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The ports of the selected pods. All when empty.
        package var ports: [NetworkingV1.NetworkPolicyPort] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The others. All when empty.
        package var from: [NetworkingV1.NetworkPolicyPeer] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of NetworkPolicy objects.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicyList
    package struct NetworkPolicyList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1141) }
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
    package struct NetworkPolicyPeer: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1142) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Pods, by their labels, in the same namespace or in those of namespaceSelector.
        package var podSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Namespaces, by their labels. All of their pods when podSelector is not set.
        package var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A range of addresses. Not along with the others.
        package var ipBlock: NetworkingV1.IPBlock? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A port, or several.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicyPort
    package struct NetworkPolicyPort: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1143) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// TCP, the default, UDP or SCTP.
        package var `protocol`: CoreV1.PortProtocol? {
            get { self.underlying[optional: 1].map(CoreV1.PortProtocol.init(rawValue:)) }
            set { self.underlying[optional: 1] = newValue?.rawValue }
        }
        /// A number, or the name of a port of the pods. All when not set.
        package var port: IntStr.IntOrString? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The last port of a range that begins with port.
        package var endPort: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The pods of a policy, and the traffic they may have.
    ///
    /// k8s.io.api.networking.v1.NetworkPolicySpec
    package struct NetworkPolicySpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1144) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The pods, by their labels. An empty selector means all of the namespace.
        package var podSelector: MetaV1.LabelSelector {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the pods may receive. What any policy allows is allowed. None is when empty.
        package var ingress: [NetworkingV1.NetworkPolicyIngressRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// What the pods may send. What any policy allows is allowed. None is when empty.
        package var egress: [NetworkingV1.NetworkPolicyEgressRule] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Which directions are limited: Ingress, Egress or both. By default Ingress, and Egress if egress has rules.
        package var policyTypes: [NetworkingV1.PolicyType] {
            get { self.underlying[list: 4].map(NetworkingV1.PolicyType.init(rawValue:)) }
            set { self.underlying[list: 4] = newValue.map { $0.rawValue } }
        }
    }

    /// A reference to the holder of an IP address.
    ///
    /// k8s.io.api.networking.v1.ParentReference
    package struct ParentReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1145) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The holder's API group.
        package var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The holder's resource, such as `services`.
        package var resource: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The holder's namespace.
        package var namespace: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The holder's name.
        package var name: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A port of a Service, by name or number.
    ///
    /// k8s.io.api.networking.v1.ServiceBackendPort
    package struct ServiceBackendPort: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1146) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The port's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The port's number.
        package var number: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A range from which Services get their cluster IPs.
    ///
    /// k8s.io.api.networking.v1.ServiceCIDR
    package struct ServiceCIDR: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1147) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The range.
        package var spec: NetworkingV1.ServiceCIDRSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the range can be used.
        package var status: NetworkingV1.ServiceCIDRStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of ServiceCIDR objects.
    ///
    /// k8s.io.api.networking.v1.ServiceCIDRList
    package struct ServiceCIDRList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1148) }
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
    package struct ServiceCIDRSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1149) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// One CIDR, or one of each IP family. An entry cannot be changed.
        package var cidrs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// The state of a ServiceCIDR.
    ///
    /// k8s.io.api.networking.v1.ServiceCIDRStatus
    package struct ServiceCIDRStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1150) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The condition Ready is false while a deleted range waits for its addresses to be released.
        package var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

}
