internal import Core
internal import KubernetesAPI

/// The kernel entries by which a node reaches the pods of all others. Pure.
///
/// A VXLAN endpoint's IP and MAC address follow from its node's pod CIDR, so that nodes need publish nothing.
struct RoutePlan: Hashable, Sendable {
    /// A route to another node's pod CIDR.
    struct Route: Hashable, Sendable {
        var gateway: IPAddress
        var isTunnelled: Bool
    }

    /// Another node as WireGuard knows it.
    struct Peer: Hashable, Sendable {
        var address: IPAddress
        var podRange: CIDR
    }

    private static let wireGuardPort = 51820
    /// Marks Martlet's routes (`ip route show proto 77`); no routing daemon has this number.
    static let routeProtocol: UInt8 = 77

    var routes: [CIDR: Route] = [:]
    /// The ARP table of the VXLAN device: the MAC address of each remote endpoint.
    var neighbours: [IPAddress: String] = [:]
    /// Its forwarding database: the node's address for each of those MAC addresses.
    var forwarding: [String: IPAddress] = [:]
    /// The WireGuard peers by public key.
    var peers: [String: Peer] = [:]
    /// Nodes that the `routes` backend cannot reach, for they are on another link.
    var unreachable: [String] = []

    init() {}

    /// - Parameter connected: the networks that this machine reaches without a router.
    init(nodes: [CoreV1.Node], connected: [CIDR], configuration: PodRouter.Configuration) {
        // Both ends must decide alike, so a second link of this machine does not count.
        let link = connected.filter { $0.contains(configuration.nodeAddress) }
        // The oldest first, so that a new node cannot take another's key for its own.
        for node in nodes.sorted(by: { $0.seniority < $1.seniority }) {
            // A node may register with any pod CIDR: none gets a route beyond the cluster's, or into this node's.
            guard let range = CIDR(ipv4Network: node.spec.podCIDR), configuration.podRange.contains(range),
                range.prefixLength == configuration.nodePodRange.prefixLength, range != configuration.nodePodRange,
                let address = node.internalIPv4, address != configuration.nodeAddress,
                !configuration.podRange.contains(address)
            else { continue }
            if configuration.backend == .wireguard {
                // Also without a key: the device drops what the default route would send unencrypted.
                self.routes[range] = Route(gateway: range.address, isTunnelled: true)
                guard let key = node.wireGuardKey, self.peers[key] == nil else { continue }
                self.peers[key] = Peer(address: address, podRange: range)
            } else if configuration.backend != .vxlan, link.contains(where: { $0.contains(address) }) {
                self.routes[range] = Route(gateway: address, isTunnelled: false)
            } else if configuration.backend == .routes {
                self.unreachable.append(node.metadata.name)
            } else {
                self.routes[range] = Route(gateway: range.address, isTunnelled: true)
                self.neighbours[range.address] = Self.endpointMAC(of: range)
                self.forwarding[Self.endpointMAC(of: range)] = address
            }
        }
    }

    /// A locally administered address.
    static func endpointMAC(of range: CIDR) -> String { Self.text(mac: [0x0A, 0x4D] + range.address.bytes) }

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
            "[Peer]\nPublicKey=\(key)\nEndpoint=\(peer.address):\(Self.wireGuardPort)\nAllowedIPs=\(peer.podRange)\n"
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
    /// The public key that the node has published, written anew: nothing else of the text reaches a configuration.
    var wireGuardKey: String? {
        let bytes = self.metadata.annotations[PodRouter.publicKeyAnnotation].flatMap { Base64.decode($0).bytes }
        return bytes.flatMap { $0.count == 32 ? Base64.encode($0) : nil }
    }

    fileprivate var seniority: (Int64, String) { (self.metadata.creationTimestamp.seconds, self.metadata.name) }

    var internalIPv4: IPAddress? {
        self.status.addresses.filter { $0.type == "InternalIP" }.compactMap { IPAddress($0.address) }
            .first { $0.isIPv4 && $0.isGlobalUnicast }
    }
}
