internal import Linux
internal import NodeConfiguration
internal import Proxy

/// The kernel settings from before a cluster was set up on the machine, so that a reset can restore them.
///
/// Each line has a setting's path, a space and its value. The record is in the state directory, so a reboot removes it,
/// and also resets the kernel's settings.
package struct KernelSettingsRecord {
    private static let noForwarding = "/proc/sys/net/ipv4/ip_forward 0"

    let path: String

    package init(path: String) { self.path = path }

    /// Notes the settings as they are, unless an earlier start of the cluster did.
    package func note(withIPv6: Bool) throws {
        guard !Files.exists(self.path) else { return }
        let paths = KernelSettings.paths + (withIPv6 ? IPv6Settings.paths : [])
        let lines = paths.compactMap { path in Files.line(path).map { "\(path) \($0)\n" } }
        try Files.makeDirectories(Files.parent(self.path))
        try Files.replace(self.path, with: Array(lines.joined().utf8))
    }

    /// True if the machine did not forward IPv4 before the cluster made it.
    var hadNoForwarding: Bool { self.lines.contains(Self.noForwarding[...]) }

    /// Notes that IPv4 forwarding is no longer the cluster's alone.
    func forgetForwarding() throws {
        let lines = self.lines.filter { $0 != Self.noForwarding }.map { "\($0)\n" }
        try Files.replace(self.path, with: Array(lines.joined().utf8))
    }

    private var lines: [Substring] { Files.line(self.path)?.split(separator: "\n") ?? [] }

    /// Restores the settings that have changed, unless another cluster on the machine or Docker still needs them.
    package func restore() async throws {
        guard Files.exists(self.path), try await !Self.hasOtherCluster() else { return }
        let snapshot = try FirewallSnapshot.read()
        // A Docker that started after the cluster has found these set, and sets them only when it starts.
        let dockers =
            (snapshot.hasDocker(.ipv4) ? ["/ip_forward ", "-call-iptables "] : [])
            + (snapshot.hasDocker(.ipv6) ? ["/ipv6/", "-call-ip6tables "] : [])
        for line in self.lines where !dockers.contains(where: { line.contains($0) }) {
            let parts = line.split(separator: " ", maxSplits: 1).map(String.init)
            // The setting of a link no longer exists if the link was deleted.
            guard parts.count == 2, let value = Files.line(parts[0]), value != parts[1] else { continue }
            try Files.write(Array(parts[1].utf8), to: parts[0])
        }
    }

    /// True if a service proxy's nftables table exists. That of the cluster being reset is already gone.
    private static func hasOtherCluster() async throws -> Bool {
        try await NftClient().tables().contains { $0.hasPrefix("martlet") }
    }
}
