internal import Core
internal import Linux
internal import Settings

/// An address of the machine's networks that no load balancer may take, because other machines rely on it.
struct ReservedAddress {
    let address: IPAddress
    /// The address's purpose in words.
    let purpose: String

    /// Returns the gateways of IPv4 routes, and the network and broadcast addresses of the networks.
    /// - Parameter routes: the text of `/proc/net/route`, whose third column is a gateway in little-endian order.
    static func all(networks: [CIDR], routes: String) -> [ReservedAddress] {
        var all: [ReservedAddress] = []
        for line in routes.split(separator: "\n") {
            let column = line.split(separator: "\t").dropFirst(2).first
            guard let number = column.flatMap({ UInt32($0, radix: 16) }), number != 0 else { continue }
            let address = IPAddress(number: UInt128(number.byteSwapped), family: .ipv4)
            all.append(ReservedAddress(address: address, purpose: "a gateway of this machine"))
        }
        // Point-to-point networks have neither address (RFC 3021).
        for network in networks.map(\.masked) where network.hostBits > 1 {
            all.append(ReservedAddress(address: network.address, purpose: "the network address of \(network)"))
            guard network.family == .ipv4, let last = network.address(at: (1 << network.hostBits) - 1) else { continue }
            all.append(ReservedAddress(address: last, purpose: "the broadcast address of \(network)"))
        }
        return all
    }
}

extension ClusterOptions {
    /// The problem of a new load balancer pool that has a reserved address. A pool in use never prevents a start.
    package func poolProblems() throws -> [String] {
        guard let pool = self.loadBalancers.pool,
            DirectoryMarker.read(in: self.dataDirectory)?.settings[\.loadBalancers.$pool] != pool
        else { return [] }
        let links = try HostLinks().links.values
        let networks = links.flatMap(\.networks).sorted { $0.address.number < $1.address.number }
        let reserved = ReservedAddress.all(networks: networks, routes: Files.line("/proc/net/route") ?? "")
        return reserved.filter { pool.contains($0.address) }.prefix(1).map {
            self.loadBalancers.$pool.problem(
                "contains \($0.address), \($0.purpose): give a range of free addresses as FIRST-LAST"
            )
        }
    }
}
