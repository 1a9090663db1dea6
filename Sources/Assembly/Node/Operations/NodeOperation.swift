internal import Core
internal import Linux
internal import NodeConfiguration
internal import Reporting
internal import Settings
internal import Supervision

/// An operation that owns its node: it holds the lock of the `OperationJournal`, and writes each step there before it
/// takes it. State: that of the one task which runs it.
package final class NodeOperation {
    /// A command that resumes an operation asks again, since the node may have gone on meanwhile.
    private static let confirmationFlags = ["-f", "--force", "-y", "--yes"]

    private let journal: OperationJournal
    private var entry: OperationEntry
    private var lock: Descriptor?
    /// The operations that were unfinished when this one began, and still are.
    private var earlier: [OperationEntry] = []
    /// True for a step on the node of its own `upgrade apply --all-nodes`, which has the lock and keeps the journal.
    private let isPartOfOwner: Bool
    /// False once a write has failed that the operation can do without.
    private var isWritable = true

    private init(_ kind: OperationEntry.Kind, in dataDirectory: String) {
        let process = CurrentProcess.id
        self.journal = OperationJournal(dataDirectory: dataDirectory)
        self.entry = OperationEntry(
            kind: kind,
            command: kind.isResumable ? Self.command(resuming: CommandLine.arguments) : nil,
            process: process,
            processStart: ProcessHandle.startTime(ofPID: process)
        )
        self.isPartOfOwner = kind == .upgradeStep && self.journal.owner?.kind == .clusterUpgrade
    }

    /// Runs `body` as the only operation on a node. If it throws or the process ends, the operation has the outcome of
    /// its last step.
    /// - Throws: `BootstrapError`, before `body` runs, if another operation is running or has to be finished first.
    package static func run<Result>(
        _ kind: OperationEntry.Kind,
        in dataDirectory: String,
        _ body: (NodeOperation) async throws -> Result
    ) async throws -> Result {
        let operation = NodeOperation(kind, in: dataDirectory)
        defer { operation.lock = nil }
        let settings = SavedSettings(dataDirectory: dataDirectory)
        let known = settings.record.text
        try await operation.takeNode()
        do {
            // The caller has read them before, and the lock may have been another operation's since.
            guard settings.record.text == known else {
                let cause = "another operation has just changed the node's settings"
                throw BootstrapError(.notReady, "nothing was changed, because \(cause); run this command again")
            }
            operation.journal.warnOfDamage()
            let result = try await body(operation)
            operation.settle()
            try await operation.save(isRunning: false)
            return result
        } catch {
            // The first error matters more, and the journal still has the last step.
            try? await operation.save(isRunning: false)
            throw error
        }
    }

    /// Takes the lock, unless the operation has it. One that makes the data directory calls this afterwards.
    package func takeNode() async throws {
        guard self.lock == nil, !self.isPartOfOwner, let lock = try await self.journal.lock() else { return }
        try self.journal.checkAdmits(self.entry.kind)
        self.lock = lock
        self.earlier = self.journal.unfinished
        try await self.save()
    }

    /// Records a step durably, before it is taken.
    /// - Parameter outcome: the state of the node if the operation ends before its next step.
    package func begin(_ step: String, leaving outcome: OperationEntry.Outcome = .unfinished) async throws {
        try await self.takeNode()
        self.entry.step = step
        self.entry.outcome = self.entry.kind.isResumable ? outcome : .settled
        try await self.save()
    }

    /// Records that the work is done, or has been undone, so that only a start of the node may be left.
    package func finish() async throws {
        self.settle()
        try await self.save()
    }

    /// Notes that the steps so far have changed nothing that lasts. The caller throws next.
    package func withdraw() { self.entry.outcome = .settled }

    /// Notes that the unfinished operation of a kind, if there is one, must not be resumed any more.
    package func supersede(_ kind: OperationEntry.Kind) { self.earlier.removeAll { $0.kind == kind } }

    /// True if an earlier operation of this kind is unfinished.
    package var isResuming: Bool { self.earlier.contains { $0.kind == self.entry.kind } }

    /// True if an earlier operation has left the nodes of a cluster of `--nodes` unfit to be started.
    package var followsUnstartable: Bool { self.earlier.contains { $0.outcome == .unstartable } }

    private func settle() {
        let own = self.entry
        self.earlier.removeAll { $0.kind == own.kind || own.step != nil && own.kind.supersedes($0.kind) }
        self.entry.outcome = .settled
    }

    /// The journal's entries. An unfinished one replaces that of its kind, so there is one of each kind at most.
    private func entries(isRunning: Bool) -> [OperationEntry] {
        var own = self.entry
        guard own.outcome != .settled else { return self.earlier + (isRunning ? [own] : []) }
        // An attempt that has come less far has not repaired what an earlier one left.
        let left = self.earlier.filter { $0.kind == own.kind }.map(\.outcome) + [own.outcome]
        own.outcome = [.unstartable, .halfway].first(where: left.contains) ?? own.outcome
        return self.earlier.filter { $0.kind != own.kind } + [own]
    }

    private func save(isRunning: Bool = true) async throws {
        guard self.lock != nil else { return }
        let entries = self.entries(isRunning: isRunning)
        guard !self.entry.kind.needsJournal else { return try self.journal.write(entries) }
        // A reset frees the disk, and its last write is a removal.
        guard self.isWritable || entries.isEmpty && self.entry.kind == .reset else { return }
        do {
            try await withTimeLimit { [journal] in try await abandonable { try journal.write(entries) } }
        } catch {
            self.isWritable = false
        }
    }

    /// Returns a command line as a shell command that works in any directory. Blocks.
    static func command(resuming words: [String]) -> String {
        var arguments = words.dropFirst().filter { !Self.confirmationFlags.contains($0) }
        let namesNode = arguments.contains { ["--cluster", "--data-dir"].contains($0.cut(at: "=").head) }
        if let cluster = ChosenCluster.name, !namesNode { arguments = SuggestedCommand.naming(cluster, in: arguments) }
        let command = ([words.first ?? "martlet"] + arguments).map(SuggestedCommand.quoted).joined(separator: " ")
        let values = words.map { $0.hasPrefix("--") ? $0.cut(at: "=").tail ?? "" : $0 }
        guard values.contains(where: { !$0.hasPrefix("/") && Files.exists($0) }), let place = CurrentProcess.directory
        else { return command }
        return "cd \(SuggestedCommand.quoted(place)) && \(command)"
    }
}
