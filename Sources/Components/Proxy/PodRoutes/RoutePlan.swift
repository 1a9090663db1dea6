internal import Core
internal import KubernetesAPI

/// The kernel entries by which a node reaches the pods of all others. Pure.
///
/// A VXLAN endpoint's IP and MAC address follow from its node's pod CIDR, so that nodes need publish nothing. One
/// tunnel between the nodes' addresses of the primary family carries the pods' packets of both.
struct RoutePlan: Hashable, Sendable {
    /// A route to another node's pod CIDR.
    struct Route: Hashable, Sendable {
        var gateway: IPAddress
        var isTunnelled: Bool
    }

    /// Another node as WireGuard knows it.
    struct Peer: Hashable, Sendable {
        /// Nil for one that is behind NAT.
        var address: IPAddress?
        /// Its own ranges, and those of the nodes for which it forwards.
        var podRanges: [CIDR]
    }

    static let wireGuardPort = 51820
    /// With keepalives, a new device shakes hands at once. Its peers would use their stale sessions for another 15 s.
    private static let keepalive = "PersistentKeepalive=25"
    /// Marks Martlet's routes (`ip route show proto 77`); no routing daemon has this number.
    static let routeProtocol: UInt8 = 77

    var routes: [CIDR: Route] = [:]
    /// The neighbours of the VXLAN device: the MAC address of each remote endpoint.
    var neighbours: [IPAddress: String] = [:]
    /// The VXLAN device's forwarding database: the node address for each of those MAC addresses.
    var forwarding: [String: IPAddress] = [:]
    /// The WireGuard peers by public key.
    var peers: [String: Peer] = [:]
    /// Nodes that the `routes` backend cannot reach, for they are on another link.
    var unreachable: [String] = []

    init() {}

    /// - Parameter connected: the networks that this machine reaches without a router.
    init(nodes: [CoreV1.Node], connected: [CIDR], configuration: PodRouter.Configuration) {
        // Both ends must decide alike, so a second link of this machine does not count.
        let link = connected.filter { network in configuration.nodeAddresses.contains(where: network.contains) }
        let backend = configuration.backend
        // The oldest nodes come first, so that a new node cannot claim another node's range or key.
        var claimed: Set<CIDR> = []
        var others: [(node: CoreV1.Node, site: NodeSite, ranges: [CIDR])] = []
        for node in nodes.sorted(by: { $0.seniority < $1.seniority }) {
            let ranges = configuration.podRanges(of: node)
            let addresses = configuration.addresses(of: node)
            guard claimed.isDisjoint(with: ranges) else { continue }
            claimed.formUnion(ranges)
            guard let first = ranges.first, first.family == configuration.nodeAddress.family,
                let address = addresses.first(where: { $0.family == first.family })
            else { continue }
            for range in ranges {
                let neighbour = addresses.first { $0.family == range.family }
                if backend == .wireguard {
                    // The route is added even without a key, so that the device drops what would leave unencrypted.
                    self.routes[range] = Route(gateway: Self.endpoint(of: range), isTunnelled: true)
                } else if backend != .vxlan, let neighbour, link.contains(where: { $0.contains(neighbour) }) {
                    self.routes[range] = Route(gateway: neighbour, isTunnelled: false)
                } else if backend == .routes {
                    if self.unreachable.last != node.metadata.name { self.unreachable.append(node.metadata.name) }
                } else {
                    self.routes[range] = Route(gateway: Self.endpoint(of: range), isTunnelled: true)
                    self.neighbours[Self.endpoint(of: range)] = Self.endpointMAC(of: first)
                    self.forwarding[Self.endpointMAC(of: first)] = address
                }
            }
            if backend == .wireguard { others.append((node, NodeSite(of: node, at: address), ranges)) }
        }
        let own = nodes.first { $0.spec.podCIDRs.contains(configuration.nodePodRanges[0].description) }
        let site = NodeSite(of: own ?? CoreV1.Node(), at: configuration.nodeAddress)
        self.addPeers(others, to: site, link: link)
    }

    /// - Parameter others: the other nodes, the oldest first.
    private mutating func addPeers(
        _ others: [(node: CoreV1.Node, site: NodeSite, ranges: [CIDR])],
        to own: NodeSite,
        link: [CIDR]
    ) {
        // A relay sees the packets unencrypted, so it must be a node that is trusted with them.
        let relays = others.filter { $0.site.isPublic && NodeTrust(of: $0.node) == .full }.map(\.node)
        let relay = (relays.first(where: \.status.isReady) ?? relays.first)?.wireGuardKey
        var relayed: [CIDR] = []
        for (node, site, ranges) in others {
            guard let key = node.wireGuardKey, self.peers[key] == nil else { continue }
            switch own.path(to: site, isOnLink: link.contains { $0.contains(site.address) }) {
            case .direct(let address): self.peers[key] = Peer(address: address, podRanges: ranges)
            case .learned: self.peers[key] = Peer(address: nil, podRanges: ranges)
            // A router that masquerades may still forward to the node's own address.
            case .relayed where relay == nil: self.peers[key] = Peer(address: site.address, podRanges: ranges)
            case .relayed: relayed += ranges
            }
        }
        if let relay { self.peers[relay]?.podRanges += relayed }
    }

    /// Returns the tunnel's next hop for a pod CIDR. For IPv6 it is a link-local address that appears in no packet,
    /// because the range's first address is its routers' anycast address (RFC 4291 §2.6.1).
    private static func endpoint(of range: CIDR) -> IPAddress {
        guard range.family == .ipv6 else { return range.address }
        return IPAddress(number: 0xFE80 << 112 | 1 << 32 | UInt128(Self.number(of: range)), family: .ipv6)
    }

    /// A number that tells a node's pod CIDR from the others'.
    private static func number(of range: CIDR) -> UInt32 {
        UInt32(truncatingIfNeeded: range.address.number >> (range.family == .ipv4 ? 0 : range.hostBits))
    }

    /// Returns the MAC address of a pod CIDR's VXLAN endpoint, which is a locally administered address.
    static func endpointMAC(of range: CIDR) -> String {
        Self.text(mac: [0x0A, 0x4D] + IPAddress(ipv4Number: Self.number(of: range)).bytes)
    }

    static func text(mac: [UInt8]) -> String { mac.map { String($0, radix: 16) }.joined(separator: ":") }

    /// The input for `ip -batch` that turns `found` into this plan.
    func ipCommands(from found: RoutePlan, tunnel: String) -> [String] {
        let neighbours = Self.changes(from: found.neighbours, to: self.neighbours) { verb, address, mac in
            "neighbour \(verb) \(address) lladdr \(mac) dev \(tunnel) nud permanent"
        }
        return neighbours
            + Self.changes(from: found.routes, to: self.routes) { verb, range, route in
                let device = route.isTunnelled ? " dev \(tunnel) onlink" : ""
                return "route \(verb) \(range) via \(route.gateway)\(device) proto \(Self.routeProtocol)"
            }
    }

    /// The input for `bridge -batch` that turns `found` into this plan.
    func bridgeCommands(from found: RoutePlan, tunnel: String) -> [String] {
        Self.changes(from: found.forwarding, to: self.forwarding) { verb, mac, address in
            "fdb \(verb) \(mac) dev \(tunnel) dst \(address)"
        }
    }

    /// The configuration of the WireGuard device, for wg(8).
    func wireGuardConfiguration(privateKey: String) -> String {
        let peers = self.peers.sorted { $0.key < $1.key }.map { key, peer in
            let endpoint = peer.address.map { "Endpoint=\($0.description.asURLHost):\(Self.wireGuardPort)\n" } ?? ""
            let ranges = peer.podRanges.map(\.description).joined(separator: ",")
            return "[Peer]\nPublicKey=\(key)\n\(Self.keepalive)\n\(endpoint)AllowedIPs=\(ranges)\n"
        }
        return "[Interface]\nPrivateKey=\(privateKey)\nListenPort=\(Self.wireGuardPort)\n" + peers.joined()
    }

    private static func changes<Key, Value: Equatable>(
        from old: [Key: Value],
        to new: [Key: Value],
        command: (_ verb: String, Key, Value) -> String
    ) -> [String] {
        let deleted = old.filter { new[$0.key] == nil }.map { command("delete", $0.key, $0.value) }
        let replaced = new.filter { old[$0.key] != $0.value }.map { command("replace", $0.key, $0.value) }
        return deleted.sorted() + replaced.sorted()
    }
}

extension CoreV1.Node {
    /// The node's published public key, re-encoded so that no other text of the annotation reaches a configuration.
    var wireGuardKey: String? {
        let bytes = self.metadata.annotations[PodRouter.publicKeyAnnotation].flatMap { Base64.decode($0).bytes }
        return bytes.flatMap { $0.count == 32 ? Base64.encode($0) : nil }
    }

    fileprivate var seniority: (Int64, String) { (self.metadata.creationTimestamp.seconds, self.metadata.name) }

    var internalIPs: [IPAddress] {
        self.status.addresses.filter { $0.type == .internalIP }.compactMap { IPAddress($0.address) }
            .filter(\.isGlobalUnicast)
    }
}

extension PodRouter.Configuration {
    /// Returns a node's acceptable pod CIDRs. A node may register with any CIDRs, so those outside the cluster's ranges
    /// or equal to this node's are ignored.
    func podRanges(of node: CoreV1.Node) -> [CIDR] {
        let claimed = ([node.spec.podCIDR] + node.spec.podCIDRs).compactMap(CIDR.init(network:))
        return zip(self.podRanges, self.nodePodRanges).compactMap { all, own in
            claimed.first { all.contains($0) && $0.prefixLength == own.prefixLength && $0 != own }
        }
    }

    /// The addresses of another node that can be a next hop.
    fileprivate func addresses(of node: CoreV1.Node) -> [IPAddress] {
        node.internalIPs.filter { address in
            !self.nodeAddresses.contains(address) && !self.podRanges.contains { $0.contains(address) }
        }
    }
}
