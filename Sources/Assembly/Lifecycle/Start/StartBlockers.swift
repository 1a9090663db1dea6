internal import ClusterPKI
internal import Core
internal import HighAvailability
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting

/// The reasons why a node's own files keep it from starting, for `martlet status` and `martlet check`. It changes
/// nothing: those that only a start can find are taken from the record of the last one.
package struct StartBlockers: Sendable {
    let options: ClusterOptions
    let logger: Logger

    package init(options: ClusterOptions, logger: Logger) {
        self.options = options
        self.logger = logger
    }

    /// Returns the first blocker, since the later ones are mostly its effects.
    /// - Parameter isRunning: true for a node that has been started, whose store or credentials may still be refused.
    package func findings(isRunning: Bool) async -> [Finding] {
        let layout = ClusterLayout(self.options)
        let blocker = self.blocker {
            if !isRunning { try self.checkDirectories() }
            // A worker that runs needs these files too, as soon as one of its components restarts.
            if self.options.isWorker { try self.checkCredentials() }
        }
        if let blocker { return [blocker] }
        let store = StoreRecord(layout)
        guard let failure = (isRunning ? nil : store.failure(of: self.options)) ?? store.lastFailure else {
            return FindingRecord(layout, .start).findings
        }
        return [await failure.finding(self.options, logger: self.logger)]
    }

    /// The blockers of a directory that is not meant to have a store or a worker's credentials.
    package var findingsWithoutStore: [Finding] {
        if let blocker = self.blocker(foundBy: self.checkDirectories) { return [blocker] }
        return FindingRecord(ClusterLayout(self.options), .start).findings
    }

    /// Runs one of a start's checks, and returns its error as a finding; nil if it passes.
    package func blocker(foundBy check: () throws -> Void) -> Finding? {
        do {
            try check()
            return nil
        } catch {
            return Remedies(self.options).finding(forStartError: error)
        }
    }

    private func checkDirectories() throws {
        try ClusterLayout(self.options).settings.check()
        try self.options.checkIsSameNode()
        for directory in OwnedDirectory.all(self.options) { try directory.checkCanClaim() }
    }

    private func checkCredentials() throws {
        _ = try WorkerIdentity(options: self.options, logger: self.logger).checkedAuthority(
            now: SystemWallClock().now()
        )
    }
}

extension ClusterOptions {
    /// Throws if a start with these options would not go on with the node that has run on this machine.
    package func checkIsSameNode() throws {
        try DataDiskRecord(dataDirectory: self.dataDirectory).check()
        try self.checkCanRestart()
        try self.checkKeepsMemberAddress()
    }
}
