internal import NodeState
internal import Reporting

/// An operation as the `OperationJournal` has it. It does no I/O.
package struct OperationEntry: Codable, Equatable, Sendable {
    /// The commands that need a node for themselves.
    package enum Kind: String, Codable, CaseIterable, Sendable {
        case restore, volumeRestore, recovery, upgrade, clusterUpgrade, upgradeStep, storeMove
        case caRotation, storeCARotation, accountKeyRotation, encryptionKeyRotation
        case reset, stop, initialization, join, migration
        /// An operation whose entry cannot be read.
        case unknown
    }

    /// The state in which a node is left if an operation ends at a step.
    package enum Outcome: String, Codable, Sendable {
        /// There is nothing to resume.
        case settled
        /// The operator has to resume the operation, or to abandon it.
        case unfinished
        /// The same, but a part of the data may have been replaced. Without a store, it cannot be abandoned.
        case halfway
        /// The nodes of a cluster of `--nodes` must not be started, so the operation cannot be abandoned.
        case unstartable
    }

    /// The state of a node whose restore is `halfway`.
    package static let mixture = "the store and each volume may be either the backup's or the node's former one"

    package var kind: Kind
    /// The shell command that resumes it; nil if it is never left unfinished, or is unknown.
    var command: String?
    var process: Int32?
    /// The start time of `process`, which tells it from a later one with that PID.
    var processStart: UInt64?
    /// The last step that it has begun. For a damaged journal, it is the error.
    var step: String?
    var outcome = Outcome.settled

    /// Returns the finding for the time in which this operation owns its node.
    func runningFinding(in dataDirectory: String) -> Finding {
        let details = [self.process.map { "process \($0)" }, self.step.map { "step \"\($0)\"" }].compactMap(\.self)
        let place = details.isEmpty ? "" : " (\(details.joined(separator: ", ")))"
        let wait = self.kind == .upgradeStep ? "wait until it has passed or gone back by itself" : "wait for its end"
        var abandon = "to abandon it, end its process"
        if self.kind.isResumable { abandon += ", and run `\(Self.abandon(in: dataDirectory).command ?? "")`" }
        return Finding(.operationRunning, "\(self.kind.name) is running\(place)", steps: [.wait("\(wait); \(abandon)")])
    }

    /// Returns the reason why this unfinished operation cannot be abandoned; nil if it can.
    func reasonNotToAbandon(hasStore: Bool) -> String? {
        switch self.outcome {
        case .settled, .unfinished: nil
        case .halfway: hasStore ? nil : "the node has no store"
        case .unstartable: "the nodes may have the stores of two clusters"
        }
    }

    /// Returns the finding for this operation after it has ended without being finished.
    func unfinishedFinding(in dataDirectory: String, hasStore: Bool) -> Finding {
        let abandon = Self.abandon(in: dataDirectory).only(if: .noLongerWanted)
        guard let command = self.command else {
            let what = "an operation may be unfinished, since the journal cannot be read"
            return Finding(.operationUnfinished, what, cause: self.step, steps: [abandon])
        }
        var finding = Finding(
            .operationUnfinished,
            "\(self.kind.name) is unfinished",
            cause: "it failed or was interrupted at the step \"\(self.step ?? "")\"",
            steps: [RemedyStep.run(command).only(if: .stillWanted), abandon]
        )
        if let blocker = self.reasonNotToAbandon(hasStore: hasStore) {
            let text = "it cannot be abandoned, since \(blocker)"
            finding.steps = [.run(command)]
            finding.cause?.append("; \(text), but a restore of another backup or a reset ends it, too")
        } else if self.outcome == .halfway {
            finding.cause?.append("; \(Self.mixture)")
        }
        return finding
    }

    private static func abandon(in dataDirectory: String) -> RemedyStep { .martlet(.abandon, in: dataDirectory) }
}

extension OperationEntry.Kind {
    /// The name in a sentence.
    package var name: String {
        switch self {
        case .restore: "a restore"
        case .volumeRestore: "a restore of volumes"
        case .recovery: "a recovery"
        case .upgrade: "an upgrade"
        case .clusterUpgrade: "an upgrade of all nodes"
        case .upgradeStep: "a step of an upgrade of all nodes"
        case .storeMove: "a move of the store"
        case .caRotation: "a rotation of the CA"
        case .storeCARotation: "a rotation of the store's CA"
        case .accountKeyRotation: "a rotation of the service account key"
        case .encryptionKeyRotation: "a rotation of the encryption key"
        case .reset: "a reset"
        case .stop: "a stop"
        case .initialization: "an initialization"
        case .join: "a join"
        case .migration: "a migration"
        case .unknown: "an operation"
        }
    }

    /// False if an interruption leaves nothing that other findings do not show. The entries of those kinds count only
    /// while they run, and have no command line, which for a join holds secrets.
    var isResumable: Bool { ![.stop, .upgradeStep, .initialization, .join, .migration, .unknown].contains(self) }

    /// False for the operations that must work on a disk that is full, read-only or hung.
    var needsJournal: Bool { ![.stop, .reset].contains(self) }

    /// True if this operation may begin although another one is unfinished. The ways out of trouble always may, so that
    /// the operator is never locked out. Planned work needs a node in a known state.
    func mayFollow(_ unfinished: Self) -> Bool {
        switch self {
        case .stop, .reset, .restore, .volumeRestore, .initialization, .join, .migration: true
        case .recovery: ![.restore, .storeMove, .reset, .unknown].contains(unfinished)
        case .upgradeStep: unfinished == .clusterUpgrade
        case .upgrade, .clusterUpgrade, .storeMove, .unknown: unfinished == self
        case .caRotation, .storeCARotation, .accountKeyRotation, .encryptionKeyRotation: unfinished == self
        }
    }

    /// True if it replaces or removes what an unfinished operation has worked on, so that nothing is left to resume.
    func supersedes(_ unfinished: Self) -> Bool {
        switch self {
        case .restore, .reset: true
        // These keep the volumes as they are.
        case .join, .migration: unfinished != .volumeRestore
        default: false
        }
    }
}
