internal import Linux
internal import NodeConfiguration
package import NodeState
internal import Proxy
internal import StateFiles

/// The kernel settings from before a cluster was set up on the machine, so that a reset can restore them.
///
/// The record is in the state directory, so a reboot removes it, and also resets the kernel's settings.
package struct KernelSettingsRecord {
    private static let noForwarding = KernelSetting(path: "/proc/sys/net/ipv4/ip_forward", value: "0")

    private let file: NodeStateFile<[KernelSetting]>

    package init(_ layout: ClusterLayout) { self.file = layout.kernelSettings }

    /// Notes the settings as they are, unless an earlier start of the cluster did.
    package func note(withIPv6: Bool) throws {
        guard !Files.exists(self.file.path) else { return }
        let paths = KernelSettings.paths + (withIPv6 ? IPv6Settings.paths : [])
        try self.file.write(paths.compactMap { path in Files.line(path).map { KernelSetting(path: path, value: $0) } })
    }

    /// True if the machine did not forward IPv4 before the cluster made it.
    var hadNoForwarding: Bool { self.file.readOrEmpty().contains(Self.noForwarding) }

    /// Notes that IPv4 forwarding is no longer the cluster's alone.
    func forgetForwarding() throws { try self.file.write(self.file.readOrEmpty().filter { $0 != Self.noForwarding }) }

    /// Restores the settings that have changed, unless another cluster on the machine or Docker still needs them.
    package func restore() async throws {
        guard Files.exists(self.file.path), try await !Self.hasOtherCluster() else { return }
        let snapshot = try FirewallSnapshot.read()
        // A Docker that started after the cluster has found these set, and sets them only when it starts.
        let dockers =
            (snapshot.hasDocker(.ipv4) ? ["/ip_forward", "-call-iptables"] : [])
            + (snapshot.hasDocker(.ipv6) ? ["/ipv6/", "-call-ip6tables"] : [])
        for setting in self.file.readOrEmpty() where !dockers.contains(where: { setting.path.contains($0) }) {
            // The setting of a link no longer exists if the link was deleted.
            guard let value = Files.line(setting.path), value != setting.value else { continue }
            try Files.write(Array(setting.value.utf8), to: setting.path)
        }
    }

    /// True if a service proxy's nftables table exists. That of the cluster being reset is already gone.
    private static func hasOtherCluster() async throws -> Bool {
        try await NftClient().tables().contains { $0.hasPrefix("martlet") }
    }
}
