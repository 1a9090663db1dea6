internal import Linux
internal import Logging
package import Reporting
internal import Settings
package import Systemd

/// The installed `martlet.service`, which runs the machine's own node.
package struct ServiceUnit {
    package static let name = "martlet.service"
    /// The unit's `TimeoutStartSec`.
    package static let startTimeout = Duration.seconds(300)
    /// The file that makes the unit start a program on trial. Being in /run, it does not survive a reboot.
    private static let provisionalPath = "/run/systemd/system/\(Self.name).d/zz-upgrade.conf"

    package let manager: UnitManager
    package let options: ClusterOptions

    /// Returns nil unless the unit is installed, and would run this program for this node.
    package init?(_ options: ClusterOptions) {
        guard options.isMachinesOwn, Files.linkTarget(Program.ownPath).map(Self.isInstalled) == true,
            let manager = UnitManager.system
        else { return nil }
        self.init(manager: manager, options: options)
    }

    package init(manager: UnitManager, options: ClusterOptions) {
        self.manager = manager
        self.options = options
    }

    /// True if the unit has come with this program.
    package static func isInstalled(for program: String) -> Bool {
        // On Fedora CoreOS, /usr/local is a link.
        ["/usr", "/usr/local"].contains {
            program == Files.realPath("\($0)/bin/martlet") && Files.exists("\($0)/lib/systemd/system/\(Self.name)")
        }
    }

    /// Makes the unit start another program until the next boot, or its own again for nil. systemd must then reload.
    package static func setProvisionalProgram(_ program: String?) throws {
        guard let program else { return try Files.remove(Self.provisionalPath) }
        let quoted = program.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"").replacing("%", with: "%%")
        let text = "[Service]\nExecStart=\nExecStart=\"\(quoted)\" up $MARTLET_FLAGS\n"
        try Files.makeDirectories(Files.parent(Self.provisionalPath))
        try Files.replace(Self.provisionalPath, with: Array(text.utf8), mode: 0o644)
    }

    /// True if the unit starts at each boot.
    package var isEnabled: Bool { Files.exists("/etc/systemd/system/multi-user.target.wants/\(Self.name)") }

    /// Begins to stop the unit. Ending the node's process is not enough, because the unit retries a failed start.
    package func stop() async throws { try await self.manager.stop(Self.name) }

    /// Stops and disables the unit, which would make a new cluster at the next boot.
    package func disable(console: Console) async throws {
        try await self.stop()
        try Self.setProvisionalProgram(nil)
        guard self.isEnabled else { return }
        try await console.step("\(Self.name) disabled") { try await self.manager.setEnabled(false, Self.name) }
    }
}
