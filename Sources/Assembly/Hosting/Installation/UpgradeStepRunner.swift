internal import Core
internal import Glibc
internal import Linux
package import Logging
package import Node
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision
internal import Upgrade

/// Carries out an `UpgradeStep` on this node, beside the node's own processes.
package struct UpgradeStepRunner {
    private static let pollInterval = Duration.milliseconds(100)

    private let options: ClusterOptions
    private let directory: UpgradeDirectory
    /// The path of the program on trial.
    private let program: String
    private let console = Console()
    private let logger: Logger

    /// - Parameter digest: that of a program which the node has received.
    package init(_ options: ClusterOptions, digest: String, logger: Logger) {
        self.options = options
        self.directory = UpgradeDirectory(ClusterLayout(options))
        self.program = self.directory.program(digest)
        self.logger = logger
    }

    /// Takes a step. After a failure, the node runs the program that it ran before.
    /// - Parameters:
    ///   - timeout: the time that a program has to become ready.
    ///   - confirmationTimeout: the time that the cluster then has to confirm it.
    package func take(_ step: UpgradeStep, timeout: Duration, confirmationTimeout: Duration) async throws {
        try await NodeOperation.run(.upgradeStep, in: self.options.dataDirectory) { operation in
            try await self.take(step, timeout: timeout, confirmationTimeout: confirmationTimeout, as: operation)
        }
    }

    private func take(
        _ step: UpgradeStep,
        timeout: Duration,
        confirmationTimeout: Duration,
        as operation: NodeOperation
    ) async throws {
        guard Files.exists(self.program) else {
            throw BootstrapError(.file, "the node has restarted since it got the program, and has deleted it")
        }
        let installed = self.directory.installedPath(of: self.program)
        switch step {
        case .try:
            let upgrade = try NodeUpgrade(self.options, to: self.program, logger: self.logger)
            var blockers = try await upgrade.plan().blockers
            // The node may have been started from another place since the upgrade was planned.
            if let blocker = UpgradeDirectory.blocker(toInstallingAt: installed) { blockers.append(blocker) }
            guard blockers.isEmpty else { throw BootstrapError(.badOption, blockers.joined(separator: "; ")) }
            try await upgrade.prepare(as: operation, console: self.console)
            try await upgrade.restart(timeout: timeout, as: operation, console: self.console) {
                try await self.awaitConfirmation(within: confirmationTimeout)
            }
        case .undo:
            try await NodeUpgrade(self.options, to: installed, logger: self.logger)
                .restart(timeout: timeout, as: operation, console: self.console)
        case .keep:
            try await operation.begin("install the new program")
            if InstalledFiles.areThere, installed == Files.realPath(InstalledFiles.program) {
                try await Program(path: self.program).run(["install", "--no-start"])
            } else {
                try InstalledFiles.copy(InstalledFiles.Item(source: self.program, target: installed))
            }
            try Descriptor(path: installed, .readOnly).syncFileSystem()
            try self.directory.noteKept(self.program)
            // Resuming an earlier upgrade from this node would take the cluster back to that one's program.
            operation.supersede(.clusterUpgrade)
        }
    }

    /// Only the cluster can tell whether it still reaches the node, and cannot say so if it does not. So silence is a
    /// refusal.
    private func awaitConfirmation(within timeout: Duration) async throws {
        let first = self.processes
        try Files.replace(self.directory.unconfirmedMarker, with: [])
        try await becomesTrue(within: timeout, every: Self.pollInterval) {
            !Files.exists(self.directory.unconfirmedMarker) || self.processes != first
        }
        if unlink(self.directory.unconfirmedMarker) != 0, errno == ENOENT { return }
        let cause = self.processes == first ? "the cluster has not confirmed it" : "one of its processes has ended"
        throw BootstrapError(.notReady, cause)
    }

    /// The node's processes, by name.
    private var processes: [String: Int32] {
        guard let supervisor = ProcessLock.holder(path: ClusterLayout(self.options).pidFile) else { return [:] }
        let names = self.options.processes.map(\.processName)
        let forks = ProcessTree.forks(of: supervisor).filter { names.contains($0.name) }
        return Dictionary(forks.map { ($0.name, $0.pid) }, uniquingKeysWith: min)
    }
}
