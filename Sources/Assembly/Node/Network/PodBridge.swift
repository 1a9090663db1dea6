internal import Core
internal import Glibc
internal import Linux
package import NodeConfiguration
internal import Proxy

/// Creates the pods' bridge in the cases where it must exist before the first pod; the CNI plugin then takes it over.
/// One case is a machine without a network, where the pods' gateway is the node's address for the API server and DNS.
/// Another is a machine without a default route, which needs one to the Services. The last is IPv6, which a bridge that
/// the plugin creates does not pass for two seconds.
package struct PodBridge {
    let options: ClusterOptions

    package init(options: ClusterOptions) { self.options = options }

    private var name: String { self.options.bridgeName }

    /// Makes what is missing, once the node's pod CIDRs are known.
    func ensure() async throws {
        guard !self.options.hasExternalNetwork else { return }
        guard self.options.role == .single || !self.options.assignedPodRanges.isEmpty else { return }
        for (range, services) in zip(self.options.nodePodRanges, self.options.serviceRanges) {
            guard let gateway = range.address(at: 1) else { continue }
            let hasAddress = self.options.nodeAddresses.contains { $0.family == range.family && $0 != gateway }
            let hasNetwork = hasAddress && services.address(at: 1)?.localSource != nil
            if hasNetwork, range.family == .ipv4 { continue }
            // Packets to Services need a route before the proxy's rules can redirect them.
            let routes = hasNetwork ? [] : [services]
            // The kernel drops addresses and routes of a link that goes down.
            let found = Set(try KernelRoutes.destinations(range.family, link: self.name))
            if if_nametoindex(self.name) == 0 {
                try await Self.ip("link", "add", "name", self.name, "address", self.mac, "type", "bridge")
            }
            // The bridge has IPv6 even if the cluster does not, unless the kernel lacks it.
            if range.family == .ipv6 || IPv6Settings.problem == nil { try IPv6Settings.prepare(bridge: self.name) }
            guard !found.isSuperset(of: [range] + routes) else { continue }
            let address = ["address", "replace", "\(gateway)/\(range.prefixLength)", "dev", self.name]
            try await Program.required("ip").run(address + (gateway.isIPv4 ? [] : ["nodad"]))
            try await Self.ip("link", "set", self.name, "up")
            for route in routes { try await Self.ip("route", "replace", route.description, "dev", self.name) }
        }
    }

    /// Routes further Service ranges to the bridge where the machine has no route to them, and removes former ones.
    func route(_ ranges: Set<CIDR>, dropping former: Set<CIDR>) async throws {
        guard !ranges.isEmpty || !former.isEmpty, if_nametoindex(self.name) != 0 else { return }
        // A ServiceCIDR may repeat the pods' range or the link-local one, whose routes have to stay.
        for range in ranges.union(former).subtracting(self.options.nodePodRanges) {
            guard let first = range.address(at: 1), first.isGlobalUnicast else { continue }
            let isWanted = ranges.contains(range)
            if isWanted, first.localSource != nil { continue }
            guard try KernelRoutes.destinations(range.family, link: self.name).contains(range) != isWanted else {
                continue
            }
            if isWanted {
                // With the highest metric, it neither replaces nor precedes a route of the machine to the same range.
                try await Self.ip("route", "add", range.description, "dev", self.name, "metric", "\(UInt32.max)")
            } else {
                try await Self.ip("route", "delete", range.description, "dev", self.name)
            }
        }
    }

    private var mac: String { Self.mac(for: self.options.podGateway) }

    /// Returns a fixed MAC address for the bridge with this IP. Without one, a bridge's MAC address changes as ports
    /// come and go, and its neighbours are slow to notice.
    package static func mac(for address: String) -> String {
        let bytes = IPAddress(address)?.bytes.suffix(4) ?? []
        return (["0a", "58"] + bytes.map { String($0, radix: 16) }).joined(separator: ":")
    }

    /// Deletes the bridge, if it is there.
    package func remove() async throws {
        if if_nametoindex(self.options.bridgeName) != 0 { try await Self.ip("link", "delete", self.options.bridgeName) }
    }

    private static func ip(_ arguments: String...) async throws {
        try await Program.required("ip").run(arguments)
    }
}
