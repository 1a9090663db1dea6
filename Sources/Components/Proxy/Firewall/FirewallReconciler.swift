internal import CLinux
package import Core
internal import Glibc
internal import Linux
package import Logging

/// Keeps a cluster's rule in each of the machine's firewalls, and the table that marks its traffic. Where there is no
/// firewall, it writes nothing. Confined to the task that owns it.
package struct FirewallReconciler {
    /// The number of passes after which a failed one is repeated though nothing has changed, and links are read anew.
    private static let passesPerRetry = 15
    /// Moving a rule takes two rounds of edits, and another program may get in between.
    private static let roundsMax = 4

    private let cluster: String
    private let families: [IPFamily]
    private let logger: Logger
    private let channel: Netlink.Channel
    private var kernel: KernelTable
    /// The tables of nftables, and the generation of the ruleset before they were read.
    private var nftables: (generation: UInt32, tables: [FilterTable])?
    /// The state that the last pass has left or failed on, and the number of passes since.
    private var settled: (snapshot: FirewallSnapshot, traffic: FirewallTraffic?, age: Int)?
    /// The error of the last pass that did any work.
    private var failure: (any Error)?
    private var uplinks: Set<String> = []
    private var reported: [String] = []
    private var served: Set<String> = []

    /// Creates a reconciler for the cluster whose service table has this name.
    package init(cluster: String, families: [IPFamily], logger: Logger) throws {
        self.cluster = cluster
        self.families = families
        self.logger = logger
        self.channel = try Netlink.Channel(.netfilter)
        self.kernel = KernelTable(try NftClient())
    }

    private var table: NftTable { NftTable(name: self.cluster + "-firewall", family: .inet) }

    /// Returns the present firewalls. While no table changes, that takes one request and a look at two files.
    package mutating func snapshot() throws -> FirewallSnapshot {
        let generation = try NftRequest.generation(on: self.channel)
        if generation != self.nftables?.generation {
            let families = self.families
            self.nftables = (
                generation, try FilterTable.readNftables().filter { $0.family.map(families.contains) ?? true }
            )
        }
        return FirewallSnapshot(
            tables: try (self.nftables?.tables ?? []) + self.families.compactMap(FilterTable.readLegacy)
        )
    }

    /// Makes the firewalls accept the traffic, and logs what it changes.
    /// - Parameters:
    ///   - traffic: nil to remove the cluster's rules.
    ///   - addresses: the node's addresses, whose links count as uplinks.
    package mutating func keep(_ traffic: FirewallTraffic?, addresses: [IPAddress] = []) async throws {
        let snapshot = try self.snapshot()
        var traffic = snapshot.names.isEmpty ? nil : traffic
        let isDue = self.settled.map { $0.snapshot != snapshot || $0.age >= Self.passesPerRetry } ?? true
        if isDue, traffic != nil { self.uplinks = try Self.uplinks(with: addresses) }
        traffic?.uplinks.formUnion(self.uplinks)
        self.settled?.age += 1
        if !isDue, traffic == self.settled?.traffic {
            if let failure = self.failure { throw failure }
            guard traffic != nil, try self.kernel.look() != .whole else { return }
        }
        self.settled = (snapshot, traffic, 0)
        self.failure = nil
        do {
            try await self.write(traffic, into: snapshot)
        } catch {
            self.failure = error
            throw error
        }
    }

    private mutating func write(_ traffic: FirewallTraffic?, into snapshot: FirewallSnapshot) async throws {
        if let traffic {
            self.report(snapshot.names + snapshot.tables.filter(\.isOwned).map(\.title), of: snapshot)
            _ = try self.kernel.look()
            try await self.kernel.put(traffic.table(named: self.table.name))
        } else if try KernelTable.exists(self.table) {
            try await NftClient().remove(table: self.table.name, family: .inet)
        }
        try await self.edit(isWanted: traffic != nil)
        if traffic == nil { self.reported = [] }
    }

    private mutating func report(_ state: [String], of snapshot: FirewallSnapshot) {
        guard state != self.reported else { return }
        self.reported = state
        self.logger.notice("found a firewall", metadata: [LogKey.name: "\(snapshot.names.joined(separator: ", "))"])
        for gap in FirewallSnapshot(tables: snapshot.tables.filter(\.isOwned)).gaps(cluster: self.cluster) {
            self.logger.error("a firewall blocks the cluster's traffic", metadata: [LogKey.error: "\(gap)"])
        }
    }

    private mutating func edit(isWanted: Bool) async throws {
        let tag = FilterTable.tagPrefix + self.cluster
        var failure: (any Error)?
        for _ in 0..<Self.roundsMax {
            let snapshot = try self.snapshot()
            self.settled?.snapshot = snapshot
            failure = nil
            var isDone = true
            for table in snapshot.tables where !table.isOwned {
                for edit in table.edits(tag: tag, places: isWanted ? table.places : []) {
                    isDone = false
                    do {
                        try await table.apply(edit, tag: tag)
                        self.log(edit, in: table)
                    } catch {
                        // One table's failure must not leave the others closed.
                        failure = ProxyError(.programFailed, "change \(table.title): \(error)")
                    }
                }
            }
            if isDone { return }
        }
        if let failure { throw failure }
    }

    private mutating func log(_ edit: FilterTable.Edit, in table: FilterTable) {
        switch edit {
        case .insert(let chain, _):
            let name = "\(table.title) \(chain)"
            let verb = self.served.insert(name).inserted ? "added" : "restored"
            self.logger.notice("\(verb) the rule for the cluster's traffic", metadata: [LogKey.name: "\(name)"])
        case .remove(let chain, _):
            let name = "\(table.title) \(chain)"
            self.logger.notice("removed the rule for the cluster's traffic", metadata: [LogKey.name: "\(name)"])
        }
    }

    /// The links that have one of the addresses or a default route.
    private static func uplinks(with addresses: [IPAddress]) throws -> Set<String> {
        let size = MemoryLayout<rtmsg>.size
        var indices: Set<UInt32> = []
        try Netlink.scan(.route, type: RTM_GETROUTE, body: [UInt8](repeating: 0, count: size)) { route in
            // The second byte is the length of the destination's prefix.
            guard route.dropFirst().first == 0, let link = NetlinkAttributes(route.dropFirst(size)).value(RTA_OIF)
            else { return }
            indices.insert(Netlink.number(link))
        }
        let links = try HostLinks().links.filter { name, link in
            !link.addresses.isDisjoint(with: addresses.map(\.description))
                || !link.addresses.isEmpty && indices.contains(if_nametoindex(name))
        }
        // Such a name could not be written in a rule.
        return Set(links.keys.filter { !$0.contains("\"") })
    }
}
