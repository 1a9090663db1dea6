package import Core
internal import Glibc
package import Linux

/// The veth pair that connects a `Machine` to a bridge of its host.
package struct BridgePort: Sendable {
    private let link: String
    private let bridge: String

    /// Takes the names of the host's end of the pair, and of the bridge.
    package init(link: String, bridge: String) {
        self.link = link
        self.bridge = bridge
    }

    /// True if the pair is on the bridge.
    package func isConnected(among links: HostLinks) -> Bool { links.links[self.link]?.bridge == self.bridge }

    /// Makes the pair, whose other end is `eth0` in the network of a process. It is not connected yet.
    /// - Parameter addresses: the machine's addresses, each with its network, whose first address is the gateway.
    package func make(for pid: Int32, addresses: [(address: IPAddress, network: CIDR)]) async throws {
        let ip = try Program.required("ip")
        try await ip.run(["link", "add", self.link, "type", "veth", "peer", "name", "eth0", "netns", "\(pid)"])
        var commands = "link set lo up\nlink set eth0 up\n"
        for (address, network) in addresses {
            commands += "address add \(address)/\(network.prefixLength) dev eth0\n"
            commands += "route add default via \(network.address(at: 1)?.description ?? "")\n"
        }
        let arguments = ["--net=/proc/\(pid)/ns/net", ip.path, "-batch", "-"]
        try await Program.required("nsenter").run(arguments, input: commands)
    }

    /// Puts the pair on the bridge.
    package func connect() async throws {
        try await Program.required("ip").run(["link", "set", self.link, "master", self.bridge, "up"])
    }

    /// Takes the pair off the bridge, which cuts the machine off from the network.
    package func disconnect() async throws {
        try await Program.required("ip").run(["link", "set", self.link, "nomaster"])
    }

    /// Removes the pair of a machine that has been powered off, for which the kernel would take its time.
    package func remove() async {
        if if_nametoindex(self.link) != 0 { try? await Program.required("ip").run(["link", "delete", self.link]) }
    }
}
