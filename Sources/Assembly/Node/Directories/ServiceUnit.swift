internal import Linux
internal import Logging
internal import Settings
package import Systemd

/// The installed `martlet.service`, which runs the machine's own node.
package struct ServiceUnit {
    package static let name = "martlet.service"
    /// The unit's `TimeoutStartSec`.
    package static let startTimeout = Duration.seconds(300)

    package let manager: UnitManager
    package let options: ClusterOptions

    /// Returns nil unless the unit is installed, and would run this program for this node.
    package init?(_ options: ClusterOptions) {
        // On Fedora CoreOS, /usr/local is a link.
        guard options.isMachinesOwn, let program = Files.linkTarget(Program.ownPath),
            let prefix = ["/usr", "/usr/local"].first(where: { program == Files.realPath("\($0)/bin/martlet") }),
            Files.exists("\(prefix)/lib/systemd/system/\(Self.name)"), let manager = UnitManager.system
        else { return nil }
        self.init(manager: manager, options: options)
    }

    package init(manager: UnitManager, options: ClusterOptions) {
        self.manager = manager
        self.options = options
    }

    /// True if the unit starts at each boot.
    package var isEnabled: Bool { Files.exists("/etc/systemd/system/multi-user.target.wants/\(Self.name)") }

    /// Begins to stop the unit. Ending the node's process is not enough, because the unit retries a failed start.
    package func stop() async throws { try await self.manager.stop(Self.name) }

    /// Stops and disables the unit, which would make a new cluster at the next boot.
    package func disable(console: Console) async throws {
        try await self.stop()
        guard self.isEnabled else { return }
        try await console.step("\(Self.name) disabled") { try await self.manager.setEnabled(false, Self.name) }
    }
}
