internal import Core
internal import MVCC
internal import Raft
internal import Storage

/// Makes a member's data directory from an etcd's database.
package struct StoreRestore: Sendable {
    /// A summary of the restored data.
    package struct Summary: Hashable, Sendable {
        /// The store's revision.
        package var revision: Int64
        /// The oldest revision that can be read; 0 if nothing was ever compacted.
        package var compactRevision: Int64
        /// The number of key revisions.
        package var records: Int
        /// The number of leases.
        package var leases: Int
    }

    /// The path of the file to restore from.
    package var path: String
    /// The directory to make.
    package var dataDirectory: String
    /// True to skip the integrity check: the trailing hash may be missing or wrong.
    package var skipsHashCheck = false
    /// True to drop users and roles and leave authentication disabled.
    package var dropsAuthentication = false
    /// The highest known revision of the stores that the restored one replaces, or 0 if none is known. The store then
    /// begins at a `SuccessorRevision` with all before it compacted, so that former clients list again (etcdutl's
    /// `--bump-revision` with `--mark-compacted`). Nil keeps the snapshot's revision.
    package var replacedRevision: Int64?
    /// The identity of the restored member.
    package var identity = RestoredIdentity()

    /// A restore of a file into a directory, with the usual options.
    package init(path: String, dataDirectory: String) {
        self.path = path
        self.dataDirectory = dataDirectory
    }

    /// The entry after which the log starts. A member that joins later thus gets a snapshot instead of replaying the
    /// log.
    private static let base = (index: LogIndex(1), term: Term(1))

    /// Restores the data, blocking until it is done. The directory is created atomically.
    package func run() throws -> Summary {
        do {
            guard !StagedDirectory.isTaken(self.dataDirectory) else {
                let text = "data-dir \"\(self.dataDirectory)\" not empty or could not be read"
                throw SnapshotError(.directoryTaken, text)
            }
            let findings = try self.identity.findings()
            let isState = try StateFile.isState(at: self.path)
            // Our own state files have no hash.
            guard !isState || self.skipsHashCheck else { throw SnapshotError.missingHash }
            let staged = try StagedDirectory(for: self.dataDirectory)
            let restored = try isState ? self.takeOver(in: staged.path, findings) : self.load(in: staged.path, findings)
            let disk = try PosixDisk(path: staged.path)
            try findings.identity.store(in: disk)
            try WriteAheadLog.begin(
                PosixDisk(path: "\(staged.path)/log"),
                base: Self.base,
                hardState: HardState(term: Self.base.term, commitIndex: Self.base.index)
            )
            try disk.sync()
            try staged.publish()
            return restored
        } catch {
            throw SnapshotError(error)
        }
    }

    /// Creates the state from an etcd's database.
    private func load(in directory: String, _ findings: ClusterDirectory.Findings) throws -> Summary {
        guard self.skipsHashCheck else {
            return try EtcdDatabase.verifying(path: self.path) {
                try self.fill(directory, from: $0, findings: findings)
            }
        }
        return try self.fill(directory, from: EtcdDatabase(path: self.path, skipsHashCheck: true), findings: findings)
    }

    /// Creates the state from the state file of a stopped member.
    private func takeOver(in directory: String, _ findings: ClusterDirectory.Findings) throws -> Summary {
        let owner = try self.lockOwner()
        defer { owner?.unlock() }
        let state = try self.copyState(to: PosixDisk(path: "\(directory)/state"))
        let change = try state.change()
        try change.beginAnew(applied: Self.base, dropsAuthentication: self.dropsAuthentication)
        try self.finish(change, as: findings)
        try state.makeCheckpoint().persist()
        let view = try state.view()
        return Summary(
            revision: view.currentRevision,
            compactRevision: view.compactRevision,
            records: try view.recordCount(),
            leases: try view.leases().ids.count
        )
    }

    private func copyState(to disk: PosixDisk) throws -> StateFile {
        do {
            return try StateFile(copyOf: self.path, to: disk)
        } catch {
            guard error.isDamage else { throw error }
            throw SnapshotError(.damaged, error.message.replacing("\(disk.path)/state.mdb", with: self.path))
        }
    }

    /// Locks the data directory that contains the state file, if any, so that its member cannot run. A file that
    /// changes while it is copied would be inconsistent.
    private func lockOwner() throws -> PosixDisk? {
        let directory = self.path.lastIndex(of: "/").map { String(self.path[...$0]) } ?? "./"
        let owner = try PosixDisk(path: directory + "..")
        guard try MemberIdentity.isThere(in: owner) else { return nil }
        do {
            try owner.lock()
        } catch {
            throw SnapshotError(
                .inputOutput,
                "\(self.path) is in use: stop its member, or take `etcdctl snapshot save`"
            )
        }
        return owner
    }

    private func fill(
        _ directory: String,
        from database: EtcdDatabase,
        findings: ClusterDirectory.Findings
    ) throws -> Summary {
        let summary = try database.summary()
        let state = try StateFile(disk: PosixDisk(path: "\(directory)/state"))
        let load = try EtcdLoad(database, summary, into: state, dropsAuthentication: self.dropsAuthentication)
        try load.run(applied: Self.base)
        try self.finish(state.change(), as: findings)
        try state.makeCheckpoint().persist()
        let view = try state.view()
        return Summary(
            revision: view.currentRevision,
            compactRevision: view.compactRevision,
            records: load.records,
            leases: load.leases
        )
    }

    /// Gives the restored state its members and its first revision, and commits it.
    private func finish(_ change: KeyspaceChange, as findings: ClusterDirectory.Findings) throws {
        try findings.note(in: change)
        if let replacedRevision {
            let known = max(replacedRevision, change.currentRevision)
            let revision = SuccessorRevision.first(after: known, now: SystemWallClock().now())
            change.setCurrentRevision(revision)
            change.setCompactRevision(revision)
        }
        guard change.currentRevision <= Revision.startMax else {
            throw SnapshotError(.damaged, "\(self.path): revision \(change.currentRevision) is too large")
        }
        try change.commit()
    }
}
