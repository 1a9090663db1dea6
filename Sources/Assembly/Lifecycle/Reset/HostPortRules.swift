internal import Linux

/// The chains that the CNI host port plugin leaves in the `nat` table after its last port is gone; it never removes
/// them.
enum HostPortRules {
    private static let chains = ["CNI-HOSTPORT-DNAT", "CNI-HOSTPORT-SETMARK", "CNI-HOSTPORT-MASQ"]

    /// Removes the chains if they have no host port left, and then the tables if they are empty.
    static func remove() async throws {
        var hadChains = false
        for family in ["ip", "ip6"] {
            // Without the chain, no host port was ever used. If it has rules, another runtime still has open ports.
            guard let content = await Self.run("nft", ["list", "chain", family, "nat", "CNI-HOSTPORT-DNAT"]),
                !content.contains("jump")
            else { continue }
            hadChains = true
            let iptables = family == "ip" ? "iptables" : "ip6tables"
            for place in ["PREROUTING", "OUTPUT"] {
                let rule = ["-D", place, "-m", "addrtype", "--dst-type", "LOCAL", "-j", "CNI-HOSTPORT-DNAT"]
                _ = await Self.run(iptables, ["-w", "-t", "nat"] + rule)
            }
            let masquerade = ["-D", "POSTROUTING", "-m", "comment", "--comment", "CNI portfwd requiring masquerade"]
            _ = await Self.run(iptables, ["-w", "-t", "nat"] + masquerade + ["-j", "CNI-HOSTPORT-MASQ"])
            for chain in Self.chains {
                _ = await Self.run(iptables, ["-w", "-t", "nat", "-F", chain])
                _ = await Self.run(iptables, ["-w", "-t", "nat", "-X", chain])
            }
        }
        // The plugin leaves an empty table also in a family in which it had no port.
        for family in ["ip", "ip6"] where hadChains {
            if let table = await Self.run("nft", ["-s", "list", "table", family, "nat"]), Self.isEmpty(table) {
                _ = await Self.run("nft", ["delete", "table", family, "nat"])
            }
        }
    }

    /// True if a table holds only base chains without rules.
    static func isEmpty(_ table: String) -> Bool {
        table.split(separator: "\n").map { $0.drop(while: \.isWhitespace) }.allSatisfy { line in
            line.hasPrefix("table ") || line.hasPrefix("chain ") || line.hasPrefix("type ") || line == "}"
        }
    }

    /// The program's output; nil when it fails or is not installed.
    private static func run(_ program: String, _ arguments: [String]) async -> String? {
        try? await Program(program)?.output(arguments, bytesMax: 1 << 20)
    }
}
