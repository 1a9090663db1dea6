// Made by protoc-gen-martlet from cloud/v1.proto. Do not edit.

/// The types of `martlet.cloud.v1`.
package enum CloudV1 {}

extension CloudV1 {
    /// martlet.cloud.v1.InstanceState
    package struct InstanceState: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        /// No answer: treated as a failed call.
        package static let instanceStateUnspecified = InstanceState(rawValue: 0)
        package static let instanceStateRunning = InstanceState(rawValue: 1)
        /// Switched off, and may come back. A node that is not ready is tainted.
        package static let instanceStateShutdown = InstanceState(rawValue: 2)
        /// Certain to exist no more. A node that is not ready is DELETED, with its pods: in any doubt, fail the call
        /// instead.
        package static let instanceStateGone = InstanceState(rawValue: 3)
    }

    /// martlet.cloud.v1.GetProviderInfoRequest
    package struct GetProviderInfoRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 0) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// martlet.cloud.v1.GetProviderInfoResponse
    package struct GetProviderInfoResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 1) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// For logs: "bare".
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The services that the provider has. The controllers of the others do not run.
        package var instances: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var routes: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var loadBalancers: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// martlet.cloud.v1.NodeAddress
    package struct NodeAddress: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 2) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// InternalIP, ExternalIP, Hostname, InternalDNS or ExternalDNS.
        package var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var address: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A Node of the cluster.
    ///
    /// martlet.cloud.v1.Node
    package struct Node: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 3) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Empty until the node is initialized, unless its kubelet has --provider-id. If set, it decides and not the
        /// name.
        package var providerId: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var addresses: [CloudV1.NodeAddress] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// martlet.cloud.v1.GetInstanceRequest
    package struct GetInstanceRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 4) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var node: CloudV1.Node {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasNode: Bool { self.underlying.has(1) }
    }

    /// martlet.cloud.v1.GetInstanceResponse
    package struct GetInstanceResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 5) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var state: CloudV1.InstanceState {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// "<provider>://<anything>", the same for the instance's whole life. Required unless it is gone.
        package var providerId: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The preferred address of each type first. None: the node keeps those that it has.
        package var addresses: [CloudV1.NodeAddress] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Values of the labels node.kubernetes.io/instance-type, topology.kubernetes.io/zone and …/region; empty for
        /// none.
        package var instanceType: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var zone: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var region: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Further labels for a new node; those under kubernetes.io and k8s.io, and those that it has already, are left
        /// out.
        package var labels: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
    }

    /// martlet.cloud.v1.Route
    package struct Route: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 6) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A node's pod CIDR.
        package var destinationCidr: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The node to send it to. In a list: its name or provider_id and, if the route is to follow changes of it, the
        /// address in use. A route with neither leads nowhere, and is deleted.
        package var target: CloudV1.Node {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasTarget: Bool { self.underlying.has(2) }
    }

    /// martlet.cloud.v1.ListRoutesRequest
    package struct ListRoutesRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 7) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// --cluster-name, which tells the clusters of one provider apart.
        package var clusterName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// martlet.cloud.v1.ListRoutesResponse
    package struct ListRoutesResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 8) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var routes: [CloudV1.Route] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// martlet.cloud.v1.CreateRouteRequest
    package struct CreateRouteRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 9) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var clusterName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var route: CloudV1.Route {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasRoute: Bool { self.underlying.has(2) }
    }

    /// martlet.cloud.v1.CreateRouteResponse
    package struct CreateRouteResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 10) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// martlet.cloud.v1.DeleteRouteRequest
    package struct DeleteRouteRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 11) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var clusterName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// As it was listed.
        package var route: CloudV1.Route {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var hasRoute: Bool { self.underlying.has(2) }
    }

    /// martlet.cloud.v1.DeleteRouteResponse
    package struct DeleteRouteResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 12) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// martlet.cloud.v1.Port
    package struct Port: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 13) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// TCP, UDP or SCTP.
        package var `protocol`: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The load balancer's.
        package var port: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The nodes'; 0 with allocateLoadBalancerNodePorts: false.
        package var nodePort: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var appProtocol: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A Service of type LoadBalancer. Fields without a comment are those of its spec.
    ///
    /// martlet.cloud.v1.LoadBalancer
    package struct LoadBalancer: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 14) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The load balancer's identity: "a" and 31 digits of the Service's UID.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var serviceNamespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var serviceName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The Service's, by which users set a provider's own options.
        package var annotations: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var ports: [CloudV1.Port] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        package var loadBalancerIp: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var sourceRanges: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        package var ipFamilies: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        package var sessionAffinity: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// Cluster or Local. With Local, a node that answers GET /healthz at health_check_node_port with 200 has
        /// endpoints, and the others drop the traffic.
        package var externalTrafficPolicy: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        package var healthCheckNodePort: Int32 {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// The Service's status so far.
        package var ingress: [CloudV1.Ingress] {
            get { self.underlying[list: 12] }
            set { self.underlying[list: 12] = newValue }
        }
    }

    /// An IP address or a DNS name of a load balancer.
    ///
    /// martlet.cloud.v1.Ingress
    package struct Ingress: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 15) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hostname: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// With ip. VIP, the default: packets reach the nodes with this destination. Proxy: with that of the node.
        package var ipMode: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// martlet.cloud.v1.EnsureLoadBalancerRequest
    package struct EnsureLoadBalancerRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 16) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var clusterName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var loadBalancer: CloudV1.LoadBalancer {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The backends, by name. They may not be ready: health checks are the load balancer's.
        package var nodes: [CloudV1.Node] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var hasLoadBalancer: Bool { self.underlying.has(2) }
    }

    /// martlet.cloud.v1.EnsureLoadBalancerResponse
    package struct EnsureLoadBalancerResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 17) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// At least one. While the load balancer is being made, fail with UNAVAILABLE: the call is repeated with
        /// backoff.
        package var ingress: [CloudV1.Ingress] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// martlet.cloud.v1.DeleteLoadBalancerRequest
    package struct DeleteLoadBalancerRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 18) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var clusterName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// LoadBalancer.name.
        package var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// martlet.cloud.v1.DeleteLoadBalancerResponse
    package struct DeleteLoadBalancerResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 19) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// The methods of martlet.cloud.v1.Identity.
    package enum IdentityService {
        /// Asked when the manager starts, until it is answered.
        package static let getProviderInfo = RPCMethod<CloudV1.GetProviderInfoRequest, CloudV1.GetProviderInfoResponse>(
            service: "martlet.cloud.v1.Identity", name: "GetProviderInfo",
            clientStreaming: false, serverStreaming: false)
    }

    /// The methods of martlet.cloud.v1.Instances.
    package enum InstancesService {
        /// Asked when a node registers, every few minutes after that, and every few seconds while it is not ready.
        package static let getInstance = RPCMethod<CloudV1.GetInstanceRequest, CloudV1.GetInstanceResponse>(
            service: "martlet.cloud.v1.Instances", name: "GetInstance",
            clientStreaming: false, serverStreaming: false)
    }

    /// The methods of martlet.cloud.v1.Routes.
    package enum RoutesService {
        /// All routes that CreateRoute has made for the cluster, and no others: those that no node needs are deleted.
        package static let listRoutes = RPCMethod<CloudV1.ListRoutesRequest, CloudV1.ListRoutesResponse>(
            service: "martlet.cloud.v1.Routes", name: "ListRoutes",
            clientStreaming: false, serverStreaming: false)
        package static let createRoute = RPCMethod<CloudV1.CreateRouteRequest, CloudV1.CreateRouteResponse>(
            service: "martlet.cloud.v1.Routes", name: "CreateRoute",
            clientStreaming: false, serverStreaming: false)
        /// Succeeds if there is no such route.
        package static let deleteRoute = RPCMethod<CloudV1.DeleteRouteRequest, CloudV1.DeleteRouteResponse>(
            service: "martlet.cloud.v1.Routes", name: "DeleteRoute",
            clientStreaming: false, serverStreaming: false)
    }

    /// The methods of martlet.cloud.v1.LoadBalancers.
    package enum LoadBalancersService {
        /// Creates the load balancer or makes it as described: after each change of the Service or of the set of nodes,
        /// and every five minutes.
        package static let ensureLoadBalancer = RPCMethod<CloudV1.EnsureLoadBalancerRequest, CloudV1.EnsureLoadBalancerResponse>(
            service: "martlet.cloud.v1.LoadBalancers", name: "EnsureLoadBalancer",
            clientStreaming: false, serverStreaming: false)
        /// Succeeds if there is no such load balancer. The Service is kept until it has.
        package static let deleteLoadBalancer = RPCMethod<CloudV1.DeleteLoadBalancerRequest, CloudV1.DeleteLoadBalancerResponse>(
            service: "martlet.cloud.v1.LoadBalancers", name: "DeleteLoadBalancer",
            clientStreaming: false, serverStreaming: false)
    }

}
