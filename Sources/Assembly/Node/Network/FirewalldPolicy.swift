internal import Core
internal import Linux
internal import NodeConfiguration
internal import Proxy
internal import Systemd

/// The cluster's policy in firewalld's permanent configuration. With it, traffic between pods passes from the moment
/// that firewalld has loaded its rules, even while Martlet is down. It goes by addresses alone, and so cannot cover
/// egress without letting pods into the machine's other bridges.
///
/// Martlet never reloads firewalld, since that would discard the administrator's runtime rules. Until the next reload,
/// the rule that `FirewallReconciler` adds does the same work. A zone would conflict with any other that names the
/// bridge.
struct FirewalldPolicy {
    private static let directory = "/etc/firewalld/policies"

    let options: ClusterOptions

    /// A policy's name has 18 bytes at most, and must differ from those of the zones.
    private var name: String { self.options.suffix.isEmpty ? "martlet-pods" : "pods" + self.options.suffix }

    var path: String { "\(Self.directory)/\(self.name).xml" }

    /// The file's content. A positive priority puts the policy after the zones' own rules.
    var text: String {
        let rules = zip(self.options.podRanges, self.options.nodePodRanges).flatMap { all, own in
            let ways = [(own, all)] + (self.options.isMultiNode ? [(all, own)] : [])
            return ways.map { source, destination in
                "  <rule family=\"\(own.family == .ipv4 ? "ipv4" : "ipv6")\"><source address=\"\(source.masked)\"/>"
                    + "<destination address=\"\(destination.masked)\"/><accept/></rule>\n"
            }
        }
        return """
            <?xml version="1.0" encoding="utf-8"?>
            <policy target="CONTINUE" priority="30000">
              <description>Forwards traffic between Martlet's pods. Martlet writes and removes this file.</description>
              <ingress-zone name="ANY"/>
              <egress-zone name="ANY"/>
            \(rules.joined())</policy>

            """
    }

    /// Writes the file, and returns false if there was nothing to do.
    func write() throws -> Bool {
        let bytes = Array(self.text.utf8)
        guard !self.options.hasExternalNetwork, Files.exists(Self.directory), (try? Files.read(self.path)) != bytes
        else { return false }
        try Files.replace(self.path, with: bytes)
        return true
    }

    /// Removes the file, and takes the policy out of force if firewalld has loaded it.
    func remove(from snapshot: FirewallSnapshot) async throws {
        if Files.exists(self.path) { try Files.remove(self.path) }
        guard snapshot.hasChain(containing: "_" + self.name) else { return }
        try await FirewalldClient.deactivate(policy: self.name)
    }
}
