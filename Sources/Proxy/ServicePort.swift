/// One port of a service, with all that its rules depend on.
package struct ServicePort: Hashable, Sendable {
    /// The transport protocols that services may use.
    package enum TransportProtocol: String, Hashable, Sendable, CaseIterable {
        case tcp
        case udp
        case sctp
    }

    /// A backend endpoint of a Service port.
    package struct Endpoint: Hashable, Sendable, Comparable {
        /// The pod's address.
        package var address: String
        /// The pod's port.
        package var port: UInt16
        /// True if the pod runs on this node.
        package var isLocal: Bool
        /// True if the pod is terminating but still serving: it gets connections only if no other endpoint can.
        package var isEnding = false

        /// Names a place to send connections to.
        package init(address: String, port: UInt16, isLocal: Bool = true) {
            self.address = address
            self.port = port
            self.isLocal = isLocal
        }

        package static func < (left: Endpoint, right: Endpoint) -> Bool {
            (left.address, left.port) < (right.address, right.port)
        }
    }

    /// The service's namespace.
    package var namespace: String
    /// The service's name.
    package var service: String
    /// The transport protocol.
    package var transport: TransportProtocol
    /// The port that clients connect to.
    package var port: UInt16
    /// The cluster's addresses of the service.
    package var clusterAddresses: [String]
    /// Further addresses (external, load balancer) that reach the service.
    package var externalAddresses: [String] = []
    /// The load balancer IPs among those that admit only `sourceRanges`.
    package var guardedAddresses: [String] = []
    /// The networks that may come in by the guarded addresses.
    package var sourceRanges: [String] = []
    /// The port that reaches the service at every address of the node.
    package var nodePort: UInt16?
    /// The session affinity timeout, counted from a client's last connection; nil without session affinity.
    package var affinitySeconds: Int32?
    /// True for `internalTrafficPolicy: Local`: connections from within the cluster stay on the node.
    package var isInternalTrafficLocal = false
    /// True for `externalTrafficPolicy: Local`: external connections stay on the node and keep their source IP.
    package var isExternalTrafficLocal = false
    /// The `healthCheckNodePort`, on which load balancers check for local endpoints.
    package var healthCheckPort: UInt16?
    /// The endpoints that are ready, and those that end but still serve.
    package var endpoints: [Endpoint]

    /// Describes a service's port.
    package init(
        namespace: String,
        service: String,
        transport: TransportProtocol = .tcp,
        port: UInt16,
        clusterAddresses: [String],
        nodePort: UInt16? = nil,
        endpoints: [Endpoint]
    ) {
        self.namespace = namespace
        self.service = service
        self.transport = transport
        self.port = port
        self.clusterAddresses = clusterAddresses
        self.nodePort = nodePort
        self.endpoints = endpoints
    }

    /// All endpoints that connections may go to, wherever they are, in order.
    package var clusterEndpoints: [Endpoint] { Self.best(of: self.endpoints) }

    /// The endpoints for connections from within the cluster to its addresses, in order.
    package var internalEndpoints: [Endpoint] {
        self.isInternalTrafficLocal ? self.localEndpoints : self.clusterEndpoints
    }

    /// The endpoints for connections from outside, in order.
    package var externalEndpoints: [Endpoint] {
        self.isExternalTrafficLocal ? self.localEndpoints : self.clusterEndpoints
    }

    private var localEndpoints: [Endpoint] { Self.best(of: self.endpoints.filter(\.isLocal)) }

    /// The ready ones; where there are none, those that end.
    private static func best(of endpoints: [Endpoint]) -> [Endpoint] {
        let ready = endpoints.filter { !$0.isEnding }
        return (ready.isEmpty ? endpoints : ready).sorted()
    }
}
