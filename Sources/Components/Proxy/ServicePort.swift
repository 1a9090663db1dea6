internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// One port of a service in one address family, with all that its rules depend on.
struct ServicePort: Hashable, Sendable {
    /// The transport protocols that services may use.
    enum TransportProtocol: String, Hashable, Sendable, CaseIterable {
        case tcp
        case udp
        case sctp

        /// Converts the API's protocol, whose default is TCP.
        init?(_ name: CoreV1.PortProtocol) { self.init(rawValue: name.isEmpty ? "tcp" : name.rawValue.lowercased()) }

        /// The number in the IP header.
        var number: UInt8 {
            switch self {
            case .tcp: 6
            case .udp: 17
            case .sctp: 132
            }
        }
    }

    /// A backend endpoint of a Service port.
    struct Endpoint: Hashable, Sendable, Comparable {
        /// The pod's address.
        var address: IPAddress
        /// The pod's port.
        var port: UInt16
        /// True if the pod runs on this node.
        var isLocal = true
        /// True if the pod is terminating but still serving: it gets connections only if no other endpoint can.
        var isEnding = false
        /// True if topology hints keep this node's connections from it, unless a local policy applies.
        var isHintedAway = false

        /// Orders by address and port. If two slices list the same endpoint, the ready one comes first.
        static func < (left: Endpoint, right: Endpoint) -> Bool {
            guard left.address == right.address else {
                return left.address.bytes.lexicographicallyPrecedes(right.address.bytes)
            }
            return (left.port, left.isEnding ? 1 : 0) < (right.port, right.isEnding ? 1 : 0)
        }
    }

    /// The Service that the port belongs to.
    var owner: ObjectKey
    /// The transport protocol.
    var transport = TransportProtocol.tcp
    /// The port that clients connect to.
    var port: UInt16
    /// The cluster IP; all other addresses are of its family.
    var clusterAddress: IPAddress
    /// Further addresses (external, load balancer) that reach the service.
    var externalAddresses: [IPAddress] = []
    /// The load balancer IPs in `externalAddresses` that admit only `sourceRanges`.
    var guardedAddresses: [IPAddress] = []
    /// The networks that may connect to the guarded addresses.
    var sourceRanges: [CIDR] = []
    /// The port that reaches the service at every address of the node.
    var nodePort: UInt16?
    /// The session affinity timeout, counted from a client's last connection; nil without session affinity.
    var affinitySeconds: Int32?
    /// True for `internalTrafficPolicy: Local`: connections from within the cluster stay on the node.
    var isInternalTrafficLocal = false
    /// True for `externalTrafficPolicy: Local`: external connections stay on the node and keep their source IP.
    var isExternalTrafficLocal = false
    /// The `healthCheckNodePort`, on which load balancers check for local endpoints.
    var healthCheckPort: UInt16?
    /// The endpoints that are ready, and those that are terminating but still serving.
    var endpoints: [Endpoint]
    /// The time without connections after which the workload sleeps; nil unless the Service wakes on request.
    var idleTime: Duration?

    /// True if new connections wait until the workload has woken.
    var isHeld: Bool { self.idleTime != nil && self.endpoints.allSatisfy(\.isEnding) }

    var family: IPFamily { self.clusterAddress.family }

    /// The part of the port's chain names that identifies the port.
    var place: String { "\(self.owner)/\(self.transport.rawValue)/\(self.port)/\(self.family.nftSuffix)" }

    /// All endpoints that connections may go to, on whichever node.
    var clusterEndpoints: [Endpoint] { Self.best(of: self.endpoints.filter { !$0.isHintedAway }) }

    /// The endpoints for connections from within the cluster to its addresses.
    var internalEndpoints: [Endpoint] { self.isInternalTrafficLocal ? self.localEndpoints : self.clusterEndpoints }

    /// The endpoints for connections from outside.
    var externalEndpoints: [Endpoint] { self.isExternalTrafficLocal ? self.localEndpoints : self.clusterEndpoints }

    private var localEndpoints: [Endpoint] { Self.best(of: self.endpoints.filter(\.isLocal)) }

    /// Returns the ready endpoints or, if there are none, the terminating ones.
    private static func best(of endpoints: [Endpoint]) -> [Endpoint] {
        let ready = endpoints.filter { !$0.isEnding }
        return ready.isEmpty ? endpoints : ready
    }
}
