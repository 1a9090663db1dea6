internal import Core
internal import Glibc
internal import Linux
internal import NodeConfiguration
package import NodeState
package import Reporting
internal import Settings
internal import StateFiles

/// A node's one lock, and the journal of the operation that holds it and of those that are unfinished. Its calls block.
///
/// The lock is flock(2) on the data directory itself. It needs no free space, leaves no file behind, and ends with its
/// process. No child inherits it, so an operation can start the node.
package struct OperationJournal: Sendable {
    private struct Content: StateValue, Codable {
        static let version = 1

        var entries: [OperationEntry]
    }

    /// The name in the data directory. As a variant of the marker's, it is Martlet's own for earlier versions, too.
    package static let fileName = "\(ClusterLayout.markerName).operations"
    /// The wait for a lock that is held, which outlasts a probe or a command that is exiting.
    private static let lockTimeout = Duration.seconds(2)

    private let layout: ClusterLayout

    package init(dataDirectory: String) {
        self.layout = ClusterLayout(dataDirectory: dataDirectory, stateDirectory: ClusterLayout.defaultStateDirectory)
    }

    private var directory: String { self.layout.dataDirectory }
    private var file: NodeStateFile<Content> { NodeStateFile(path: "\(self.directory)/\(Self.fileName)") }

    /// The path of the backup whose restore of a cluster of `--nodes` a version without a journal has not ended.
    private var restoreMark: String { "\(self.directory)/nodes.restoring" }

    /// The journals of the nodes of a cluster of `--nodes`.
    private var localNodes: [OperationJournal] {
        ((try? self.layout.localNodes()) ?? []).map { OperationJournal(dataDirectory: $0.dataDirectory) }
    }

    /// All entries. A journal that cannot be read has one unfinished operation of an unknown kind.
    private var entries: [OperationEntry] {
        do {
            return try self.file.read()?.entries ?? []
        } catch {
            return [OperationEntry(kind: .unknown, step: "\(error)", outcome: .unfinished)]
        }
    }

    /// The operations that are unfinished, provided that none is running.
    var unfinished: [OperationEntry] {
        let entries = self.entries.filter { $0.outcome != .settled }
        guard Files.exists(self.restoreMark), !entries.contains(where: { $0.kind == .restore }) else {
            return entries
        }
        let backup = Files.line(self.restoreMark)?.nonEmpty ?? "BACKUP"
        let command = RemedyStep.martlet(.restore(backup: backup), in: self.directory).command
        return entries + [OperationEntry(kind: .restore, command: command, step: "restore", outcome: .unstartable)]
    }

    /// Replaces the entries durably. The caller has the lock.
    func write(_ entries: [OperationEntry]) throws {
        if !entries.contains(where: { $0.outcome == .unstartable }) { try Files.remove(self.restoreMark) }
        if entries.isEmpty { try self.file.remove() } else { try self.file.write(Content(entries: entries)) }
    }

    // MARK: The lock

    /// The operation that is running; nil if there is none.
    var owner: OperationEntry? {
        guard let probe = try? self.openDirectory(), flock(probe.number, LOCK_SH | LOCK_NB) != 0 else {
            return self.upgradeStep
        }
        let living = self.entries.last { entry in
            entry.processStart != nil && entry.process.flatMap(ProcessHandle.startTime) == entry.processStart
        }
        return living ?? self.upgradeStep ?? OperationEntry(kind: .unknown)
    }

    /// A step of an upgrade in another process. It owns the node even without the lock: it may have outlived the
    /// command whose lock it shared, or be of a version that knows no lock.
    private var upgradeStep: OperationEntry? {
        let process = UpgradeDirectory(self.layout).stepProcesses.first { $0 != getpid() }
        return process.map { OperationEntry(kind: .upgradeStep, process: $0) }
    }

    /// Takes the lock; nil if there is no data directory, and so no node to own.
    /// - Throws: `BootstrapError` if an operation is running, here or on a local node.
    func lock() async throws -> Descriptor? {
        guard let lock = try self.openDirectory() else { return nil }
        var isLocked = false
        let isFree = try await becomesTrue(within: Self.lockTimeout, every: .milliseconds(20)) {
            isLocked = try lock.lock()
            return isLocked && self.upgradeStep == nil
        }
        guard isFree else {
            let owner = (isLocked ? self.upgradeStep : self.owner) ?? OperationEntry(kind: .unknown)
            throw Self.error(owner.runningFinding(in: self.directory))
        }
        for node in self.localNodes {
            guard let finding = node.owner?.runningFinding(in: node.directory) else { continue }
            throw Self.error(finding.on(node.directory.parts("/").last ?? ""))
        }
        return lock
    }

    private func openDirectory() throws -> Descriptor? {
        // Other checks say what is wrong with a path that is no directory.
        guard Files.kind(of: self.directory + "/.") == .directory else { return nil }
        return try Descriptor(path: self.directory, [.readOnly, .directory])
    }

    // MARK: Checks

    /// Prints what an operation has to do without.
    func warnOfDamage() {
        let state = DirectoryMarker.read(in: self.directory)?.settings[\.$stateDirectory] ?? self.directory
        ClusterLayout(dataDirectory: self.directory, stateDirectory: state).warnOfDamage(on: Console())
    }

    /// The finding of the operation that is running, or else those of the unfinished ones.
    package var findings: [Finding] {
        if let owner = self.owner { return [owner.runningFinding(in: self.directory)] }
        return self.unfinished.map { self.finding(forUnfinished: $0) }
    }

    private func finding(forUnfinished entry: OperationEntry) -> Finding {
        entry.unfinishedFinding(in: self.directory, hasStore: self.layout.hasStore)
    }

    /// True if an unfinished restore may have replaced a part of the data.
    package var isHalfway: Bool { self.unfinished.contains { $0.outcome == .halfway } }

    /// True if the node is not to be started before its operation has ended, which starts it by itself.
    package var precludesStart: Bool { self.owner != nil || self.unfinished.contains { $0.outcome == .unstartable } }

    /// True while a restore is running or unfinished.
    var isRestoring: Bool {
        // The entry of one that was killed before it changed anything stays until the next operation.
        self.entries.contains { entry in
            [.restore, .volumeRestore].contains(entry.kind) && (entry.outcome != .settled || self.owner != nil)
        }
    }

    /// Throws if an operation is running. It is for commands that start or end the node without being operations.
    package func checkIsIdle() throws {
        if let owner = self.owner { throw Self.error(owner.runningFinding(in: self.directory)) }
    }

    /// Throws if an operation is running, or if the nodes of a cluster of `--nodes` may have two clusters' stores.
    package func checkMayStartLocalNodes() throws {
        try self.checkIsIdle()
        try self.checkNone { $0.outcome == .unstartable || $0.kind == .unknown }
    }

    /// Throws if an unfinished operation keeps one of this kind from beginning.
    func checkAdmits(_ kind: OperationEntry.Kind) throws { try self.checkNone { !kind.mayFollow($0.kind) } }

    /// The reason why no step of an upgrade could begin; nil if there is none, apart from that upgrade itself.
    var upgradeBlocker: Finding? {
        guard let owner = self.owner else {
            let entry = self.unfinished.first { !OperationEntry.Kind.upgradeStep.mayFollow($0.kind) }
            return entry.map(self.finding(forUnfinished:))
        }
        return [.clusterUpgrade, .upgradeStep].contains(owner.kind) ? nil : owner.runningFinding(in: self.directory)
    }

    private func checkNone(where isBlocking: (OperationEntry) -> Bool) throws {
        guard let entry = self.unfinished.first(where: isBlocking) else { return }
        throw Self.error(self.finding(forUnfinished: entry))
    }

    private static func error(_ finding: Finding) -> BootstrapError {
        BootstrapError(.notReady, "nothing was changed, because \(finding.message)")
    }

    /// Forgets an unfinished operation that has failed as a part of another, which reports that.
    package func withdraw(_ kind: OperationEntry.Kind) async throws {
        guard let lock = try await self.lock() else { return }
        try withExtendedLifetime(lock) { try self.write(self.unfinished.filter { $0.kind != kind }) }
    }

    /// Forgets the unfinished operations, also those of local nodes, and undoes nothing (`martlet abandon`).
    /// - Parameter tidy: called for each node while its lock is held.
    /// - Returns: their kinds.
    /// - Throws: `BootstrapError` if an operation is running, or cannot be abandoned.
    package func abandon(tidy: (ClusterLayout) throws -> Void = { _ in }) async throws -> [OperationEntry.Kind] {
        guard let lock = try await self.lock() else { return [] }
        defer { withExtendedLifetime(lock) {} }
        try self.checkNone { $0.reasonNotToAbandon(hasStore: self.layout.hasStore) != nil }
        var kinds = self.unfinished.map(\.kind)
        for node in self.localNodes { kinds += try await node.abandon(tidy: tidy) }
        try tidy(self.layout)
        try self.write([])
        return OperationEntry.Kind.allCases.filter(kinds.contains)
    }
}
