internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A Service that gives a Gateway or an IngressClass an address of its own.
///
/// Its TCP ports lead to ports of the nodes' proxies that nobody else has. Their numbers are derived from the Service's
/// node ports, which the API server keeps unique and stable, whatever a tenant does to the Service.
struct ProxyService {
    /// The objects that the controller keeps for one owner.
    struct Objects: Sendable {
        var owner: CoreV1.ObjectReference
        /// A text that changes with the owner's wishes.
        var version: String
        var service: CoreV1.Service
        var slices: [DiscoveryV1.EndpointSlice]
    }

    /// The value of the `managed-by` labels. The service proxy knows it too, and weights repeated endpoints.
    static let manager = "gateway.martlet.io"
    /// The proxies' ports for the default NodePort range. They lie above Linux's range of ephemeral ports.
    static let usualProxyPorts = (30_000 | Self.proxyPortBit)...65_535
    private static let proxyPortBit = 0x8000
    private static let endpointsMax = 1000
    private static let managerLabel = "app.kubernetes.io/managed-by"

    let key: ObjectKey
    let current: CoreV1.Service?
    let isNameTaken: Bool
    /// The labels of the Service and its EndpointSlices.
    var labels = [Self.managerLabel: Self.manager]
    /// The proxies' ports, by the numbers of the Service's TCP ports.
    private(set) var proxyPorts: [Int: Int] = [:]
    private let owner: CoreV1.ObjectReference

    /// - Parameter key: the Service's key. A name that no Service can have is replaced by a digest.
    init(_ key: ObjectKey, of owner: CoreV1.ObjectReference, world: World) {
        let isValid = NameRules.dns1035Label(key.name).isEmpty
        let name = isValid ? key.name : "\(owner.kind.lowercased())-\(HashName.sha256(key.name).prefix(16))"
        self.key = ObjectKey(namespace: key.namespace, name: name)
        self.owner = owner
        let found = world.get(CoreV1.Service.self, self.key)
        self.isNameTaken = found.map { !Self.owns($0.metadata) } ?? false
        self.current = self.isNameTaken ? nil : found
    }

    /// True for a Service or an EndpointSlice that the controller has made.
    static func owns(_ metadata: MetaV1.ObjectMeta) -> Bool { metadata.labels[Self.managerLabel] == Self.manager }

    /// The IP addresses or host names that its load balancer has.
    var balancerAddresses: [String] {
        self.current?.status.loadBalancer.ingress.compactMap { $0.ip.nonEmpty ?? $0.hostname.nonEmpty } ?? []
    }

    /// Takes the proxies' ports. Two Services can ask for the same only if the NodePort range is very wide.
    mutating func claimPorts(besides taken: inout Set<Int>) {
        for port in self.current?.spec.ports ?? [] where port.protocol == .tcp {
            let number = Int(port.nodePort) | Self.proxyPortBit
            if port.nodePort > 0, taken.insert(number).inserted { self.proxyPorts[Int(port.port)] = number }
        }
    }

    /// Says that the Service lacks something, and why.
    func lack(of thing: String) -> String {
        let subject = "the Service \(self.key.name)"
        let kind = self.owner.kind
        guard !self.isNameTaken else { return "\(subject) is not this \(kind)'s; give one of the two another name" }
        let cause = self.current?.status.conditions.first { $0.status == .false }?.message.nonEmpty
        return "\(subject) has no \(thing) yet: \(cause ?? "if that lasts, see its events and the \(kind)'s")"
    }

    /// Returns the Service as it should be.
    /// - Parameters:
    ///   - wishes: the addresses to ask for.
    ///   - labels: further labels, which the owner wants it to have.
    func service(
        _ type: CoreV1.ServiceType,
        ports: [CoreV1.ServicePort],
        wishes: [String],
        labels: [String: String] = [:],
        annotations: [String: String] = [:]
    ) -> CoreV1.Service {
        var service = CoreV1.Service { $0.metadata = self.metadata(name: self.key.name) }
        service.metadata.labels.merge(labels) { own, _ in own }
        service.metadata.annotations = annotations
        // The digest shows that something has been taken out of the owner, and is to leave the Service too.
        let keys = [service.metadata.labels, service.metadata.annotations].map { $0.keys.sorted() }
        let source = (keys + [wishes]).map { $0.joined(separator: ",") }.joined(separator: ";")
        service.metadata.annotations["martlet.io/gateway-digest"] = String(HashName.sha256(source).prefix(16))
        service.spec.type = type
        service.spec.ports = ports
        service.spec.ipFamilyPolicy = .preferDualStack
        // The local policy keeps the client's address, but the endpoints of UDP ports are pods on any node.
        service.spec.externalTrafficPolicy = ports.contains { $0.protocol == .udp } ? .cluster : .local
        if wishes.count == 1 { service.spec.loadBalancerIP = wishes[0] }
        if wishes.count > 1 {
            service.metadata.annotations["metallb.io/loadBalancerIPs"] = wishes.joined(separator: ",")
        }
        return service
    }

    /// The IP families that the API server has given the Service.
    var families: [IPFamily] {
        IPFamily.allCases.filter { self.current?.spec.ipFamilies.contains($0.inService) == true }
    }

    /// Returns the EndpointSlices that lead the TCP ports to the proxies on some nodes.
    func proxySlices(for ports: [CoreV1.ServicePort], nodes: [CoreV1.Node]) -> [DiscoveryV1.EndpointSlice] {
        let targets = ports.filter { $0.protocol == .tcp }.compactMap { port in
            self.proxyPorts[Int(port.port)].map { number in
                DiscoveryV1.EndpointPort {
                    $0.name = port.name
                    $0.protocol = .tcp
                    $0.port = Int32(number)
                }
            }
        }
        guard !targets.isEmpty else { return [] }
        return self.families.map { family in
            let proxies = nodes.prefix(Self.endpointsMax).compactMap { Self.endpoint(of: $0, family: family) }
            return self.slice("tcp", of: family, ports: targets, endpoints: proxies)
        }
    }

    func slice(
        _ suffix: String,
        of family: IPFamily,
        ports: [DiscoveryV1.EndpointPort],
        endpoints: [DiscoveryV1.Endpoint]
    ) -> DiscoveryV1.EndpointSlice {
        DiscoveryV1.EndpointSlice {
            $0.metadata = self.metadata(name: "\(self.key.name).\(suffix).\(family == .ipv4 ? "ipv4" : "ipv6")")
            $0.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] = self.key.name
            $0.metadata.labels[DiscoveryV1.EndpointSlice.managedByLabel] = Self.manager
            $0.addressType = family.addressType
            $0.ports = ports
            $0.endpoints = endpoints
        }
    }

    private func metadata(name: String) -> MetaV1.ObjectMeta {
        let owner = MetaV1.OwnerReference {
            $0.apiVersion = self.owner.apiVersion
            $0.kind = self.owner.kind
            $0.name = self.owner.name
            $0.uid = self.owner.uid
            $0.controller = true
        }
        return MetaV1.ObjectMeta {
            $0.namespace = self.key.namespace
            $0.name = name
            $0.ownerReferences = [owner]
            $0.labels = self.labels
        }
    }

    private static func endpoint(of node: CoreV1.Node, family: IPFamily) -> DiscoveryV1.Endpoint? {
        let addresses = node.status.addresses.filter { $0.type == .internalIP }.compactMap { IPAddress($0.address) }
        return addresses.first { $0.family == family && $0.isGlobalUnicast }.map { address in
            DiscoveryV1.Endpoint {
                $0.addresses = [address.description]
                $0.nodeName = node.metadata.name
                $0.conditions.ready = true
            }
        }
    }
}
