internal import Core

/// The sets and maps of the service table, of which each address family has its own.
enum ServiceCollection: Hashable {
    case services, nodePorts, guardedServices, refusedServices, refusedNodePorts, clusterAddresses, hairpins
    /// There is one map per protocol, because nft 1.0.6 cannot add a rule for an existing map whose type names `th
    /// dport`.
    case endpoints(ServicePort.TransportProtocol)
    case nodeEndpoints(ServicePort.TransportProtocol)

    static let all: [ServiceCollection] =
        [.services, .nodePorts, .guardedServices, .refusedServices, .refusedNodePorts, .clusterAddresses, .hairpins]
        + ServicePort.TransportProtocol.allCases.flatMap { [Self.endpoints($0), .nodeEndpoints($0)] }

    func name(in family: IPFamily) -> String {
        let stem =
            switch self {
            case .services: "services"
            case .nodePorts: "node-ports"
            case .guardedServices: "guarded-services"
            case .refusedServices: "refused-services"
            case .refusedNodePorts: "refused-node-ports"
            case .clusterAddresses: "cluster-addresses"
            case .hairpins: "hairpins"
            case .endpoints(let transport): "endpoints-\(transport.rawValue)"
            case .nodeEndpoints(let transport): "node-endpoints-\(transport.rawValue)"
            }
        return "\(stem)-\(family.nftSuffix)"
    }

    func declaration(in family: IPFamily) -> NftTable.Collection {
        let address = family.nftAddressType
        func slots(_ transport: ServicePort.TransportProtocol) -> String {
            "\(transport.rawValue) dport . numgen random mod 1 : \(address) . \(transport.rawValue) dport"
        }
        var collection: NftTable.Collection =
            switch self {
            case .services, .guardedServices, .refusedServices:
                .init(mapOf: "\(address) . meta l4proto . tcp dport : verdict")
            case .nodePorts, .refusedNodePorts: .init(mapOf: "meta l4proto . tcp dport : verdict")
            case .clusterAddresses: .init(setOf: address)
            case .hairpins: .init(setOf: "\(address) . \(address)")
            case .endpoints(let transport): .init(mapOf: "\(address) . \(slots(transport))")
            case .nodeEndpoints(let transport): .init(mapOf: slots(transport))
            }
        collection.content = .bulk
        return collection
    }
}

extension IPFamily {
    /// The ending of the names of a family's chains and sets.
    var nftSuffix: String { self == .ipv4 ? "v4" : "v6" }
    /// The name of the network header in nft's rules.
    var nftHeader: String { self == .ipv4 ? "ip" : "ip6" }
    /// The type of an address in nft's sets.
    var nftAddressType: String { "\(self.nftHeader) daddr" }
}
