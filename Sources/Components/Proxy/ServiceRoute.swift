internal import Core
internal import Linux

/// The route from one frontend of a Service port to its endpoints, as elements of the table's maps.
struct ServiceRoute: Hashable, Sendable {
    /// A chain that all routes with the same policy and number of endpoints share: `numgen` takes its modulus from
    /// the rule, not from a map.
    struct Picker: Hashable, Sendable {
        var family: IPFamily
        var transport: ServicePort.TransportProtocol
        var kind: Kind
        /// The number of endpoints.
        var count: Int
        /// For `externalTrafficPolicy: Local`, the number of local endpoints, whose slots follow the others.
        var localCount: Int?

        var name: String {
            "\(self.kind.rawValue)-\(self.transport.rawValue)-\(self.family.nftSuffix)-\(self.count)"
                + (self.localCount.map { "-local-\($0)" } ?? "")
        }
    }

    /// The kind of a frontend.
    enum Kind: String, Hashable, Sendable {
        case clusterIP = "cluster"
        case external
        case nodePort = "node"
    }

    var frontend: Frontend
    var kind: Kind
    var port: ServicePort

    /// All routes that a port claims.
    static func all(of port: ServicePort) -> [ServiceRoute] {
        func route(_ kind: Kind, address: IPAddress?, number: UInt16) -> ServiceRoute {
            let frontend = Frontend(family: port.family, address: address, transport: port.transport, port: number)
            return ServiceRoute(frontend: frontend, kind: kind, port: port)
        }
        return [route(.clusterIP, address: port.clusterAddress, number: port.port)]
            + port.externalAddresses.map { route(.external, address: $0, number: port.port) }
            + (port.nodePort.map { [route(.nodePort, address: nil, number: $0)] } ?? [])
    }

    /// The route's elements, and the picker that they lead to.
    var compiled: (elements: [NftElement], picker: Picker?) {
        let port = self.port
        let family = self.frontend.family
        let key = self.frontend.key
        let isNodePort = self.kind == .nodePort
        var elements: [NftElement] = []
        func add(_ map: ServiceCollection, _ verdict: NftElement.Value) {
            elements.append(NftElement(collection: map.name(in: family), key: key, value: verdict))
        }
        if let address = self.frontend.address, self.kind == .external, port.guardedAddresses.contains(address) {
            add(.guardedServices, .goto("from-\(port.place)"))
        }
        guard !port.isHeld else {
            add(isNodePort ? .nodePorts : .services, .goto(ServiceRules.holdChain))
            return (elements, nil)
        }
        let endpoints = self.kind == .clusterIP ? port.internalEndpoints : port.clusterEndpoints
        let local = self.kind != .clusterIP && port.isExternalTrafficLocal ? port.externalEndpoints : nil
        if (local ?? endpoints).isEmpty {
            // Packets are dropped if only the traffic policy excludes the endpoints: a retry may reach another node.
            add(isNodePort ? .refusedNodePorts : .refusedServices, port.endpoints.isEmpty ? .goto("refuse") : .drop)
        }
        guard !endpoints.isEmpty else { return (elements, nil) }
        guard port.affinitySeconds == nil else {
            add(isNodePort ? .nodePorts : .services, .goto("\(self.kind == .clusterIP ? "svc" : "ext")-\(port.place)"))
            return (elements, nil)
        }
        let picker = Picker(
            family: family,
            transport: port.transport,
            kind: self.kind,
            count: endpoints.count,
            localCount: local?.count
        )
        add(isNodePort ? .nodePorts : .services, .goto(picker.name))
        return (elements + self.slots(for: endpoints + (local ?? [])), picker)
    }

    /// The elements `address . port . slot : endpoint`; `numgen` counts in the machine's own byte order.
    private func slots(for endpoints: [ServicePort.Endpoint]) -> [NftElement] {
        let transport = self.frontend.transport
        let map: ServiceCollection = self.kind == .nodePort ? .nodeEndpoints(transport) : .endpoints(transport)
        let name = map.name(in: self.frontend.family)
        let prefix = (self.frontend.address?.bytes ?? []) + self.frontend.port.nftField
        return endpoints.enumerated().map { slot, endpoint in
            NftElement(
                collection: name,
                key: prefix + Netlink.bytes(UInt32(truncatingIfNeeded: slot)),
                value: .data(endpoint.address.bytes + endpoint.port.nftField)
            )
        }
    }
}
