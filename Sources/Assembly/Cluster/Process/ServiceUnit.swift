internal import Linux
internal import Logging
internal import Settings
internal import Systemd

/// The package's `martlet.service`, which runs the node in the default directories.
struct ServiceUnit {
    private static let name = "martlet.service"
    /// The unit's `TimeoutStartSec`.
    private static let startTimeout = Duration.seconds(300)

    private let manager: UnitManager
    private let options: ClusterOptions

    /// Returns nil unless the unit is installed, and would run this program for this node.
    init?(_ options: ClusterOptions) {
        let program = Files.linkTarget(Program.ownPath)
        guard options.stateDirectory == NodeSettings.defaults.stateDirectory,
            options.dataDirectory == NodeSettings.defaults.dataDirectory,
            let prefix = ["/usr", "/usr/local"].first(where: { program == "\($0)/bin/martlet" }),
            Files.exists("\(prefix)/lib/systemd/system/\(Self.name)"), let manager = UnitManager.system
        else { return nil }
        self.manager = manager
        self.options = options
    }

    /// Enables the unit, and has it take over from the node that runs in the background. A failure is only a warning
    /// while the node runs, because it has been set up by then.
    func takeOver(console: Console, logger: Logger) async throws {
        do {
            try await console.step(Self.name) {
                try await self.manager.setEnabled(true, Self.name)
                try await self.manager.start(Self.name, timeout: Self.startTimeout)
                guard let process = ProcessLock.holder(path: ClusterLayout(self.options).pidFile) else { return }
                _ = try await RunningCluster(
                    options: self.options,
                    process: process,
                    logger: logger,
                    timeout: .seconds(120)
                )
                .becomesReady(changed: [])
            }
        } catch {
            guard ProcessLock.holder(path: ClusterLayout(self.options).pidFile) != nil else {
                throw BootstrapError(
                    .process,
                    "the node is set up, but \(Self.name) cannot run it. Mend what `martlet logs` names, which may be "
                        + "in /etc/default/martlet, and run `systemctl restart martlet`"
                )
            }
            console.line("Warning: see `systemctl status martlet`. `systemctl enable --now martlet` tries again.")
        }
    }

    /// Begins to stop the unit. Ending the node's process is not enough, because the unit retries a failed start.
    func stop() async throws { try await self.manager.stop(Self.name) }

    /// Stops and disables the unit, which would make a new cluster at the next boot.
    func disable(console: Console) async throws {
        try await self.stop()
        guard Files.exists("/etc/systemd/system/multi-user.target.wants/\(Self.name)") else { return }
        try await console.step("\(Self.name) disabled") { try await self.manager.setEnabled(false, Self.name) }
    }
}
