internal import Core
internal import Glibc
internal import Linux
internal import Proxy

/// The pods' bridge, made before the first pod: on a machine without a network the gateway of its pods is the node's
/// address, where the API server and the DNS server are reached. The CNI plugin takes over a bridge that is there.
struct PodBridge {
    let options: ClusterOptions

    /// Makes what is missing, on a machine that has no other address.
    func ensure() async throws {
        let (name, gateway) = (self.options.bridgeName, self.options.podGateway)
        guard self.options.nodeAddress == gateway, !self.isInPlace else { return }
        if if_nametoindex(name) == 0 {
            try await Self.ip("link", "add", "name", name, "address", Self.mac(for: gateway), "type", "bridge")
        }
        let network = "\(gateway)/\(self.options.nodePodRange.prefixLength)"
        try await Self.ip("address", "replace", network, "dev", name)
        try await Self.ip("link", "set", name, "up")
        // Packets to services must have a way to go before the proxy's rules can send them elsewhere.
        try await Self.ip("route", "replace", self.options.serviceRange.description, "dev", name)
    }

    /// A fixed MAC address for the bridge with this IP. One without changes it with every port, which neighbours notice
    /// late.
    static func mac(for address: String) -> String {
        (["0a", "58"] + (IPAddress(address)?.bytes ?? []).map { String($0, radix: 16) }).joined(separator: ":")
    }

    /// True if the bridge has its address and both routes, which the kernel drops when it goes down.
    private var isInPlace: Bool {
        guard let table = try? Files.read("/proc/net/route"), let host = try? HostLinks() else { return false }
        let routes = String(decoding: table, as: UTF8.self).split(separator: "\n").compactMap { line -> CIDR? in
            // The interface, the destination and, as the eighth, the mask; in hexadecimal and network order.
            let fields = line.split(separator: "\t")
            guard fields.count > 7, fields[0] == self.options.bridgeName,
                let destination = UInt32(fields[1], radix: 16), let mask = UInt32(fields[7], radix: 16)
            else { return nil }
            return CIDR("\(IPAddress(ipv4Number: UInt32(bigEndian: destination)))/\(mask.nonzeroBitCount)")
        }
        return host.addresses.contains(self.options.podGateway) && routes.contains(self.options.nodePodRange)
            && routes.contains(self.options.serviceRange)
    }

    /// Deletes the bridge, if it is there.
    func remove() async throws {
        if if_nametoindex(self.options.bridgeName) != 0 { try await Self.ip("link", "delete", self.options.bridgeName) }
    }

    private static func ip(_ arguments: String...) async throws {
        try await Program.required("ip").run(arguments)
    }
}

extension Program {
    /// A program that the preflight checks do not look for; throws if it is not installed.
    static func required(_ name: String) throws -> Program {
        if let program = Program(name) { return program }
        throw BootstrapError(.process, "\(name) is not installed (Debian: \(name == "ip" ? "iproute2" : "util-linux"))")
    }

    /// The path of this program, which stays valid when its file is replaced.
    static var ownPath: String { "/proc/\(getpid())/exe" }
}
