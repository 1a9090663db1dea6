internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The Service that gives a Gateway an address of its own, and that carries its UDP listeners in any case.
struct GatewayService {
    /// The type of the condition by which a Gateway keeps its own address, even if the Service is deleted.
    static let ownAddressCondition = "martlet.io/OwnAddress"
    /// The limit on the ports of a Gateway together with its ListenerSets.
    static let portsMax = 100
    /// The annotation by which a Gateway serves only the cluster's own pods and nodes, and its one value.
    private static let visibility = (key: "martlet.io/visibility", value: "cluster-local")

    let gateway: GatewayAPI.Gateway
    /// False while the Gateway shares the nodes' addresses with Ingresses and other Gateways.
    var hasOwnAddress: Bool
    /// True if the Gateway has been accepted before. Its address then changes only if it asks for that.
    let isSettled: Bool
    private(set) var proxy: ProxyService
    private let supply: GatewayAddressSupply
    /// The values of the annotation for visibility, which the Gateway and its `spec.infrastructure` may each have. A
    /// label counts too, since that mistake would leave the Gateway open.
    private let visibilities: [String]

    init(for gateway: GatewayAPI.Gateway, supply: GatewayAddressSupply, world: World) {
        self.gateway = gateway
        let infrastructure = gateway.spec?.infrastructure
        let marks = [
            gateway.metadata.annotations, gateway.metadata.labels, infrastructure?.annotations, infrastructure?.labels,
        ]
        self.visibilities = marks.compactMap { $0?[Self.visibility.key] }
        let isPrivate = !self.visibilities.isEmpty
        self.supply = isPrivate ? .clusterIPs : supply
        let name = gateway.key.name
        let key = ObjectKey(namespace: gateway.key.namespace, name: "\(name)-martlet")
        self.proxy = ProxyService(key, of: gateway.reference, world: world)
        // A name may be longer than the value of a label.
        if name.utf8.count <= 63 { self.proxy.labels["\(GatewayKind.group)/gateway-name"] = name }
        self.isSettled = gateway.isTrue("Accepted")
        let isCustomized = [infrastructure?.labels, infrastructure?.annotations].contains { $0?.isEmpty == false }
        let isOffered = !self.isSettled && (supply == .pool || isCustomized)
        self.hasOwnAddress =
            isOffered || gateway.isTrue(Self.ownAddressCondition) || gateway.spec?.addresses?.isEmpty == false
            || isPrivate
    }

    /// True if the proxies refuse clients outside the cluster. The Service keeps its node ports, since those of the
    /// proxies are derived from them.
    var isPrivate: Bool { !self.visibilities.isEmpty }

    /// The reason why a listener cannot be had.
    func rejection(of listener: GatewayListener) -> FieldProblem? {
        guard self.isPrivate, listener.transport == .udp else { return nil }
        let text = "UDP cannot be kept inside the cluster; use a Service of the type ClusterIP for it"
        return FieldProblem("UnsupportedProtocol", at: listener.field.location, text)
    }

    /// The reason why its visibility or `spec.addresses` cannot be had in this cluster.
    var rejection: FieldProblem? {
        if let value = self.visibilities.first(where: { $0 != Self.visibility.value }) {
            let text = "is \"\(value.prefix(63))\", and must be \(Self.visibility.value) or absent"
            return FieldProblem("Invalid", at: "annotations[\(Self.visibility.key)]", text)
        }
        for field in DocumentField(spec: self.gateway.spec).addresses.elements {
            let text = field.value.content?.nonEmpty
            guard field.type.content ?? "IPAddress" == "IPAddress", text.map({ IPAddress($0) != nil }) ?? true else {
                return FieldProblem("UnsupportedAddress", at: field.location, "must be an IP address")
            }
            guard let text, self.supply == .clusterIPs else { continue }
            let cause = self.isPrivate ? "cannot be a private Gateway's" : "needs a --load-balancer-pool that has it"
            return FieldProblem("UnsupportedAddress", at: field.location, "\(text) \(cause)")
        }
        return nil
    }

    /// The condition of a Gateway that has its own address.
    var verdict: ConditionWriter.Verdict {
        let isInternal = self.supply == .clusterIPs
        let advice =
            self.isPrivate
            ? ", a ClusterIP; its node ports serve only pods and nodes"
            : ", a ClusterIP; from outside, use its node ports, or give the cluster a --load-balancer-pool"
        let source = "the address is that of the Service \(self.proxy.key.name)" + (isInternal ? advice : "")
        return .init(
            type: Self.ownAddressCondition,
            isTrue: true,
            reason: isInternal ? "ClusterIP" : "LoadBalancer",
            message: self.proxy.current == nil ? self.proxy.lack(of: "address") : source
        )
    }

    private var wishes: [IPAddress] {
        (self.gateway.spec?.addresses ?? []).compactMap { IPAddress($0.value ?? "") }
    }

    private var type: CoreV1.ServiceType {
        self.hasOwnAddress && self.supply == .clusterIPs ? .nodePort : .loadBalancer
    }

    /// Takes the proxies' ports, if it has its own address.
    mutating func claimPorts(besides taken: inout Set<Int>) {
        if self.hasOwnAddress { self.proxy.claimPorts(besides: &taken) }
    }

    /// The reason why the Service does not carry a listener yet.
    func delay(of listener: GatewayListener) -> FieldProblem? {
        var isCarried = self.proxy.proxyPorts[listener.port] != nil
        if listener.transport == .udp, let service = self.proxy.current {
            let port = service.spec.ports.first { $0.protocol == .udp && Int($0.port) == listener.port }
            isCarried =
                port.map { self.hasOwnAddress || service.ingressPointsByPort[$0.numberAndProtocol] != nil } ?? false
        }
        return isCarried
            ? nil : FieldProblem("Pending", at: listener.field.port.location, self.proxy.lack(of: "such port"))
    }

    /// Returns the IP addresses or host names of a Gateway that has its own.
    func addresses() throws(FieldProblem) -> [String] {
        let wishes = self.wishes.map(\.description)
        guard Set(self.wishes.map(\.family)).count == wishes.count else {
            throw FieldProblem("AddressNotUsable", at: "spec.addresses", "may have one address of each IP family")
        }
        let assigned = self.type == .nodePort ? self.proxy.current?.spec.clusterIPs ?? [] : self.proxy.balancerAddresses
        if let missing = wishes.first(where: { !assigned.contains($0) }) {
            throw FieldProblem("AddressNotUsable", at: "spec.addresses", self.proxy.lack(of: "address \(missing)"))
        }
        guard !assigned.isEmpty else {
            throw FieldProblem("AddressNotAssigned", at: "status.addresses", self.proxy.lack(of: "address"))
        }
        return Array(assigned.prefix(16))
    }

    /// Returns the Service and its EndpointSlices; nil if the Gateway needs none.
    /// - Parameters:
    ///   - listeners: the listeners that the Service is to carry.
    ///   - nodes: the ready nodes that serve ingress.
    func objects(for listeners: [GatewayListener], nodes: [CoreV1.Node], backends: UDPBackends) -> ProxyService.Objects?
    {
        var names: Set<String> = []
        let distinct = listeners.filter { names.insert($0.portName).inserted }.sorted { $0.portName < $1.portName }
        var ports = distinct.map { listener in
            CoreV1.ServicePort {
                $0.name = listener.portName
                $0.port = Int32(listener.port)
                $0.protocol = listener.transport == .udp ? .udp : .tcp
            }
        }
        var slices = self.proxy.proxySlices(for: ports, nodes: nodes)
        // A Service needs a port, and a mistake in the listeners must not cost the Gateway its address.
        if ports.isEmpty, self.hasOwnAddress { ports = self.proxy.current?.spec.ports ?? [] }
        guard !ports.isEmpty, !self.proxy.isNameTaken else { return nil }
        for family in self.proxy.families {
            for listener in distinct where listener.transport == .udp {
                let byPort = listener.forwarding.map { backends.endpoints(of: $0, family: family) } ?? [:]
                for (number, endpoints) in byPort.sorted(by: { $0.key < $1.key }) {
                    let name = listener.portName
                    let port = DiscoveryV1.EndpointPort {
                        $0.name = name
                        $0.protocol = .udp
                        $0.port = number
                    }
                    slices.append(
                        self.proxy.slice("\(name)-\(number)", of: family, ports: [port], endpoints: endpoints)
                    )
                }
            }
        }
        let infrastructure = self.gateway.spec?.infrastructure
        let service = self.proxy.service(
            self.type,
            ports: ports,
            wishes: self.wishes.map(\.description),
            labels: infrastructure?.labels ?? [:],
            annotations: infrastructure?.annotations ?? [:]
        )
        let version = "\(self.gateway.metadata.generation)"
        return ProxyService.Objects(owner: self.gateway.reference, version: version, service: service, slices: slices)
    }
}
