package import Core
internal import Linux

/// A snapshot of the machine's firewalls: the tables of other programs that refuse what no rule of theirs allows.
/// It is read from the kernel, without starting a process.
package struct FirewallSnapshot: Hashable, Sendable {
    var tables: [FilterTable]

    init(tables: [FilterTable]) { self.tables = tables }

    /// Reads the tables that see packets of these IP families. It needs `CAP_NET_ADMIN`.
    package static func read(families: [IPFamily] = [.ipv4, .ipv6]) throws -> FirewallSnapshot {
        let tables = try FilterTable.readNftables().filter { $0.family.map(families.contains) ?? true }
        return FirewallSnapshot(tables: try tables + families.compactMap(FilterTable.readLegacy))
    }

    private var closed: [FilterTable] { self.tables.filter { !$0.places.isEmpty } }

    /// The firewalls that are active, such as `ufw` or `nftables inet filter`.
    package var names: [String] { Self.unique(self.closed.flatMap(\.authors)) }

    /// True if no other program filters incoming or forwarded packets at all.
    package var isEmpty: Bool { self.tables.isEmpty }

    /// True if firewalld's rules are loaded.
    package var hasFirewalld: Bool { self.tables.contains(where: \.hasFirewalld) }

    /// True if Docker's rules for an IP family are loaded.
    package func hasDocker(_ family: IPFamily) -> Bool { self.tables.contains { $0.hasDocker && $0.family == family } }

    /// True if a table has a chain whose name contains this text.
    package func hasChain(containing text: String) -> Bool {
        self.tables.contains { $0.chains.keys.contains { $0.contains(text) } }
    }

    /// Returns the commands that open a port of the machine in each firewall that filters incoming packets.
    /// - Parameter transport: `tcp` or `udp`.
    package func commands(opening port: Int, _ transport: String) -> [String] {
        Self.unique(self.tables.flatMap { $0.commands(opening: port, transport) })
    }

    /// Returns a sentence for each table that lacks the rule of a cluster, which is named as its service table is.
    package func gaps(cluster: String) -> [String] {
        self.tables.compactMap { table in
            let edits = table.edits(tag: FilterTable.tagPrefix + cluster, places: table.places)
            guard !table.places.isEmpty, !edits.isEmpty else { return nil }
            guard table.isOwned else { return "\(table.title) lacks the rule for the cluster's traffic" }
            let remedy =
                table.isFirewalld
                ? "set NftablesTableOwner=no in /etc/firewalld/firewalld.conf, and run `systemctl restart firewalld`"
                : "have its owner accept packets with the mark \(FirewallTraffic.mark)/\(FirewallTraffic.mark)"
            return "\(table.title) cannot be changed by other programs: \(remedy)"
        }
    }

    /// Sets the policy of `FORWARD` to `DROP` in Docker's table of IPv4, and returns false if it was so already.
    package func closeDockersForwarding() async throws -> Bool {
        let open = self.tables.filter { table in
            table.hasDocker && table.family == .ipv4 && table.entrances.contains { !$0.isInput && !$0.dropsByPolicy }
        }
        for table in open { try await table.closeForwarding() }
        return !open.isEmpty
    }

    private static func unique(_ texts: [String]) -> [String] {
        var seen: Set<String> = []
        return texts.filter { seen.insert($0).inserted }
    }
}
