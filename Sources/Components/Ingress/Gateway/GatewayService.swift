internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The Service that gives a Gateway an address of its own, and that carries its UDP listeners in any case.
///
/// Its TCP ports lead to ports of the nodes' proxies that no other Gateway has. Their numbers are derived from the
/// Service's node ports, which the API server keeps unique and stable, whatever a tenant does to the Service.
struct GatewayService {
    /// The objects that the controller keeps for one Gateway.
    struct Objects: Sendable {
        var gateway: GatewayAPI.Gateway
        var service: CoreV1.Service
        var slices: [DiscoveryV1.EndpointSlice]
    }

    /// The value of the `managed-by` labels. The service proxy knows it too, and weights repeated endpoints.
    static let manager = "gateway.martlet.io"
    /// The type of the condition by which a Gateway keeps its own address, even if the Service is deleted.
    static let ownAddressCondition = "martlet.io/OwnAddress"
    /// The proxies' ports for the default NodePort range. They lie above Linux's range of ephemeral ports.
    static let usualProxyPorts = (30_000 | Self.proxyPortBit)...65_535
    /// The limit on the ports of a Gateway together with its ListenerSets.
    static let portsMax = 100
    private static let proxyPortBit = 0x8000
    private static let endpointsMax = 1000
    private static let managerLabel = "app.kubernetes.io/managed-by"

    let gateway: GatewayAPI.Gateway
    /// False while the Gateway shares the nodes' addresses with Ingresses and other Gateways.
    var hasOwnAddress: Bool
    /// True if the Gateway has been accepted before. Its address then changes only if it asks for that.
    let isSettled: Bool
    /// The proxies' ports, by the numbers of the Service's TCP ports.
    private(set) var proxyPorts: [Int: Int] = [:]
    private let key: ObjectKey
    private let supply: GatewayAddressSupply
    private let current: CoreV1.Service?
    private let isNameTaken: Bool

    init(for gateway: GatewayAPI.Gateway, supply: GatewayAddressSupply, world: World) {
        self.gateway = gateway
        self.supply = supply
        let name = "\(gateway.key.name)-martlet"
        let isValid = NameRules.dns1035Label(name).isEmpty
        self.key = ObjectKey(
            namespace: gateway.key.namespace,
            name: isValid ? name : "gateway-\(HashName.sha256(name).prefix(16))"
        )
        let found = world.get(CoreV1.Service.self, self.key)
        self.isNameTaken = found.map { !Self.owns($0.metadata) } ?? false
        self.current = self.isNameTaken ? nil : found
        self.isSettled = gateway.isTrue("Accepted")
        let infrastructure = gateway.spec?.infrastructure
        let isCustomized = [infrastructure?.labels, infrastructure?.annotations].contains { $0?.isEmpty == false }
        let isOffered = !self.isSettled && (supply == .pool || isCustomized)
        self.hasOwnAddress =
            isOffered || gateway.isTrue(Self.ownAddressCondition) || gateway.spec?.addresses?.isEmpty == false
    }

    /// True for a Service or an EndpointSlice that the controller has made.
    static func owns(_ metadata: MetaV1.ObjectMeta) -> Bool { metadata.labels[Self.managerLabel] == Self.manager }

    /// The reason why `spec.addresses` cannot be had in this cluster.
    var refusal: FieldProblem? {
        for field in DocumentField(spec: self.gateway.spec).addresses.elements {
            let text = field.value.content?.nonEmpty
            guard field.type.content ?? "IPAddress" == "IPAddress", text.map({ IPAddress($0) != nil }) ?? true else {
                return FieldProblem("UnsupportedAddress", at: field.location, "must be an IP address")
            }
            guard let text, self.supply == .clusterIPs else { continue }
            return FieldProblem(
                "UnsupportedAddress",
                at: field.location,
                "\(text) needs a --load-balancer-pool that has it"
            )
        }
        return nil
    }

    /// The condition of a Gateway that has its own address.
    var verdict: ConditionWriter.Verdict {
        let isInternal = self.supply == .clusterIPs
        let advice = ", a ClusterIP; from outside, use its node ports, or give the cluster a --load-balancer-pool"
        return .init(
            type: Self.ownAddressCondition,
            isTrue: true,
            reason: isInternal ? "ClusterIP" : "LoadBalancer",
            message: "the address is that of the Service \(self.key.name)" + (isInternal ? advice : "")
        )
    }

    private var wishes: [IPAddress] {
        (self.gateway.spec?.addresses ?? []).compactMap { IPAddress($0.value ?? "") }
    }

    private var type: CoreV1.ServiceType {
        self.hasOwnAddress && self.supply == .clusterIPs ? .nodePort : .loadBalancer
    }

    /// Takes the proxies' ports. Two Services can ask for the same only if the NodePort range is very wide.
    mutating func claimPorts(besides taken: inout Set<Int>) {
        for port in self.current?.spec.ports ?? [] where self.hasOwnAddress && port.protocol == .tcp {
            let number = Int(port.nodePort) | Self.proxyPortBit
            if port.nodePort > 0, taken.insert(number).inserted { self.proxyPorts[Int(port.port)] = number }
        }
    }

    /// The reason why the Service does not carry a listener yet.
    func delay(of listener: GatewayListener) -> FieldProblem? {
        var isCarried = self.proxyPorts[listener.port] != nil
        if listener.transport == .udp, let service = self.current {
            isCarried = service.spec.ports.contains { port in
                port.protocol == .udp && Int(port.port) == listener.port
                    && (self.hasOwnAddress || !service.ingressPoints(of: port).isEmpty)
            }
        }
        return isCarried ? nil : FieldProblem("Pending", at: listener.field.port.location, self.lack(of: "such port"))
    }

    /// Returns the IP addresses or host names of a Gateway that has its own.
    func addresses() throws(FieldProblem) -> [String] {
        let wishes = self.wishes.map(\.description)
        guard Set(self.wishes.map(\.family)).count == wishes.count else {
            throw FieldProblem("AddressNotUsable", at: "spec.addresses", "may have one address of each IP family")
        }
        let points = self.current?.status.loadBalancer.ingress.compactMap { $0.ip.nonEmpty ?? $0.hostname.nonEmpty }
        let assigned = (self.type == .nodePort ? self.current?.spec.clusterIPs : points) ?? []
        if let missing = wishes.first(where: { !assigned.contains($0) }) {
            throw FieldProblem("AddressNotUsable", at: "spec.addresses", self.lack(of: "address \(missing)"))
        }
        guard !assigned.isEmpty else {
            throw FieldProblem("AddressNotAssigned", at: "status.addresses", self.lack(of: "address"))
        }
        return Array(assigned.prefix(16))
    }

    private func lack(of thing: String) -> String {
        let subject = "the Service \(self.key.name)"
        guard !self.isNameTaken else { return "\(subject) is not this Gateway's; give one of the two another name" }
        let cause = self.current?.status.conditions.first { $0.status == .false }?.message.nonEmpty
        return "\(subject) has no \(thing) yet: \(cause ?? "if that lasts, see its events and the Gateway's")"
    }

    /// Returns the Service and its EndpointSlices; nil if the Gateway needs none.
    /// - Parameters:
    ///   - listeners: the listeners that the Service is to carry.
    ///   - nodes: the ready nodes that serve ingress.
    func objects(for listeners: [GatewayListener], nodes: [CoreV1.Node], backends: UDPBackends) -> Objects? {
        var names: Set<String> = []
        let distinct = listeners.filter { names.insert($0.portName).inserted }.sorted { $0.portName < $1.portName }
        var ports = distinct.map { listener in
            CoreV1.ServicePort {
                $0.name = listener.portName
                $0.port = Int32(listener.port)
                $0.protocol = listener.transport == .udp ? .udp : .tcp
            }
        }
        // A Service needs a port, and a mistake in the listeners must not cost the Gateway its address.
        if ports.isEmpty, self.hasOwnAddress { ports = self.current?.spec.ports ?? [] }
        guard !ports.isEmpty, !self.isNameTaken else { return nil }
        let targets = distinct.filter { $0.transport != .udp }.compactMap { listener in
            self.proxyPorts[listener.port].map { number in
                DiscoveryV1.EndpointPort {
                    $0.name = listener.portName
                    $0.protocol = .tcp
                    $0.port = Int32(number)
                }
            }
        }
        var slices: [DiscoveryV1.EndpointSlice] = []
        for family in IPFamily.allCases where self.current?.spec.ipFamilies.contains(family.inService) == true {
            let proxies = nodes.prefix(Self.endpointsMax).compactMap { Self.endpoint(of: $0, family: family) }
            if !targets.isEmpty { slices.append(self.slice("tcp", of: family, ports: targets, endpoints: proxies)) }
            for listener in distinct where listener.transport == .udp {
                let byPort = listener.forwarding.map { backends.endpoints(of: $0, family: family) } ?? [:]
                for (number, endpoints) in byPort.sorted(by: { $0.key < $1.key }) {
                    let name = listener.portName
                    let port = DiscoveryV1.EndpointPort {
                        $0.name = name
                        $0.protocol = .udp
                        $0.port = number
                    }
                    slices.append(self.slice("\(name)-\(number)", of: family, ports: [port], endpoints: endpoints))
                }
            }
        }
        return Objects(gateway: self.gateway, service: self.service(with: ports), slices: slices)
    }

    private func service(with ports: [CoreV1.ServicePort]) -> CoreV1.Service {
        var service = CoreV1.Service { $0.metadata = self.metadata(name: self.key.name) }
        let infrastructure = self.gateway.spec?.infrastructure
        let wishes = self.wishes.map(\.description)
        service.metadata.labels.merge(infrastructure?.labels ?? [:]) { own, _ in own }
        service.metadata.annotations = infrastructure?.annotations ?? [:]
        // The digest shows that something has been taken out of the Gateway, and is to leave the Service too.
        let keys = [service.metadata.labels, service.metadata.annotations].map { $0.keys.sorted() }
        let source = (keys + [wishes]).map { $0.joined(separator: ",") }.joined(separator: ";")
        service.metadata.annotations["martlet.io/gateway-digest"] = String(HashName.sha256(source).prefix(16))
        service.spec.type = self.type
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

    private func slice(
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
        let gateway = self.gateway.metadata
        let owner = MetaV1.OwnerReference {
            $0.apiVersion = self.gateway.apiVersion ?? ""
            $0.kind = GatewayKind.gateway.rawValue
            $0.name = gateway.name
            $0.uid = gateway.uid
            $0.controller = true
        }
        return MetaV1.ObjectMeta {
            $0.namespace = self.key.namespace
            $0.name = name
            $0.ownerReferences = [owner]
            $0.labels[Self.managerLabel] = Self.manager
            // A name may be longer than the value of a label.
            if gateway.name.utf8.count <= 63 { $0.labels["\(GatewayKind.group)/gateway-name"] = gateway.name }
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
