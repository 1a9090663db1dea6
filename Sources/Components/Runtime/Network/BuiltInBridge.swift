internal import Core
internal import Documents
internal import Linux

/// The work of CNI's `bridge` and `host-local` plugins for the network of `NetworkTemplate`, without their processes.
///
/// It leaves the same links, files and result, so either side can detach a pod that the other has attached. What is
/// rare stays with the plugins: setting up the bridge, and giving a pod its former address again. Its calls block.
struct BuiltInBridge {
    private let bridge: String
    private let ranges: [CIDR]
    private let mtu: UInt32?
    private let routes: JSONValue
    private let store: HostLocalStore

    /// Returns nil unless the list is exactly one of the template's, without masquerading.
    init?(_ list: NetworkList) {
        guard list.version == NetworkTemplate.version, let plugin = list.plugins.first, let ipam = plugin["ipam"],
            let bridge = plugin["bridge"]?.string, let directory = ipam["dataDir"]?.string, directory.hasPrefix("/")
        else { return nil }
        let subnets = (ipam["ranges"]?.array ?? []).compactMap { $0.array?.first?["subnet"]?.string }
        self.bridge = bridge
        self.ranges = subnets.compactMap { CIDR($0)?.masked }
        self.mtu = plugin["mtu"]?.integer.flatMap { $0 > 0 ? UInt32(exactly: $0) : nil }
        self.routes = ipam["routes"] ?? []
        self.store = HostLocalStore(directory: "\(directory)/\(list.name)")
        let chain = NetworkTemplate.chain(
            bridge: bridge,
            podCIDRs: self.ranges.map(\.description),
            dataDirectory: directory,
            masquerades: false,
            mtu: self.mtu.map { Int($0) }
        )
        guard list.plugins == chain, self.ranges.allSatisfy({ $0.hostBits >= 2 }) else { return nil }
    }

    /// CNI ADD. After a failure, `delete` takes away what was made.
    /// - Returns: the result; nil, with nothing changed, if the plugins have to do it.
    func add(_ pod: NetworkPod) throws -> JSONValue? {
        let gateways = self.ranges.compactMap { $0.address(at: 1) }
        guard pod.addresses.isEmpty, let link = try HostLinks(only: [self.bridge]).links[self.bridge], link.isUp,
            gateways.allSatisfy({ link.addresses.contains($0.description) && Self.isForwarding($0.family) })
        else { return nil }
        let addresses = try self.store.reserve(in: self.ranges, for: pod.sandboxID)
        let pair = VethPair(name: NetworkPlugins.interface, networkNamespace: pod.path)
        try pair.make(on: link, mtu: self.mtu, addresses: addresses, gateways: gateways)
        let interfaces: JSONValue = [
            ["name": .string(self.bridge), "mac": Self.text(link.mac)],
            ["name": .string(pair.outer.name), "mac": Self.text(pair.outer.mac)],
            ["name": .string(pair.inner.name), "mac": Self.text(pair.inner.mac), "sandbox": .string(pod.path)],
        ]
        let ips = zip(addresses, gateways).map { address, gateway -> JSONValue in
            ["interface": 2, "address": .string(address.description), "gateway": .string(gateway.description)]
        }
        return [
            "cniVersion": .string(NetworkTemplate.version), "interfaces": interfaces, "ips": .array(ips),
            "routes": self.routes, "dns": [:],
        ]
    }

    /// CNI DEL. The link goes first, so that no two pods ever have one address.
    func delete(_ pod: NetworkPod, addresses: [String]) throws {
        if !pod.path.isEmpty { try VethPair(name: NetworkPlugins.interface, networkNamespace: pod.path).remove() }
        try self.store.release(pod.sandboxID, expected: addresses)
    }

    private static func isForwarding(_ family: IPFamily) -> Bool {
        Files.line("/proc/sys/net/" + (family == .ipv4 ? "ipv4/ip_forward" : "ipv6/conf/all/forwarding")) == "1"
    }

    private static func text(_ mac: [UInt8]) -> JSONValue {
        .string(mac.map { Hexadecimal.encode([$0]) }.joined(separator: ":"))
    }
}
