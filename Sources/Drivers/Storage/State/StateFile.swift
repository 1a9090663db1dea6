internal import CLinux
internal import MVCC

/// The applied state on disk: an LMDB file that trails the log.
///
/// Commits are not synced. The file is intact after the process is killed, because the kernel has the data. After a
/// power cut it is not, so it is rolled back to the newest `Checkpoint`. Either way the log brings it up to date.
package final class StateFile: Sendable {
    static let dataName = "state.mdb"
    /// The name of a state file that is set aside because it has no checkpoint.
    static let unfinishedName = "state.mdb.unfinished"
    static let treesMax = 16

    let environment: LMDBEnvironment
    let trees: StateTrees
    /// The corruption found during reads.
    package let damage: DamageReport
    private let history = CountsHistory()
    private let disk: PosixDisk
    private let checkpointOrder = CheckpointOrder()

    /// Opens the state in a directory, or creates one there. The first checkpoint is taken at once.
    ///
    /// `sizeMax` is the address space reserved for the file, and thus its maximum size. If `trustsMemory` is false, the
    /// file is rolled back to the checkpoint, as after a reboot. With `trustsFile`, a file that has lost its
    /// checkpoint, such as a copy, is accepted as it is. Throws `.corrupt`, naming file and offset, if a page is
    /// invalid.
    package init(
        disk: PosixDisk,
        sizeMax: Int = 64 << 30,
        readersMax: Int = 1024,
        trustsMemory: Bool = true,
        trustsFile: Bool = false
    ) throws(StorageError) {
        self.disk = disk
        self.damage = DamageReport(path: "\(disk.path)/\(Self.dataName)")
        try Checkpoint.recover(in: disk, trustsMemory: trustsMemory, trustsFile: trustsFile)
        self.environment = try LMDBEnvironment(
            path: "\(disk.path)/\(Self.dataName)",
            sizeMax: sizeMax,
            readersMax: readersMax,
            treesMax: Self.treesMax
        )
        self.trees = try StateTrees(self.environment)
        // A checkpoint of an earlier process is no longer protected from being overwritten.
        let checkpoint = try self.makeCheckpoint()
        try checkpoint.persist()
        try self.countKeysOrRebuild()
        withExtendedLifetime(checkpoint) {}
    }

    /// Throws `.corrupt` if the state of a member that has run lacks a file, for which opening would make a new state.
    /// - Parameter trustsFile: true if the checkpoint may be missing.
    package static func checkIsComplete(in disk: PosixDisk, trustsFile: Bool) throws(StorageError) {
        let names = try disk.names()
        guard names.contains(Self.dataName) else {
            throw StorageError(.corrupt, "\(disk.path)/\(Self.dataName) is missing")
        }
        guard trustsFile || Checkpoint.names.contains(where: names.contains) else {
            throw StorageError(.corrupt, "\(disk.path)/\(Checkpoint.names[0]) is missing")
        }
    }

    /// Renames a damaged state file, if there is one, so that the next open creates a new one.
    package static func setAside(in disk: PosixDisk) throws(StorageError) {
        guard try disk.names().contains(Self.dataName) else { return }
        try disk.rename(Self.dataName, to: Self.dataName + ".damaged")
        try disk.sync()
    }

    /// Begins a view of what is applied by now. It keeps old pages from being reused: do not hold it for long.
    package func view() throws(StorageError) -> KeyspaceView {
        try KeyspaceView(
            transaction: self.environment.read(),
            trees: self.trees,
            history: self.history,
            damage: self.damage
        )
    }

    /// Begins a change. Only the single writer thread may call it.
    package func change() throws(StorageError) -> KeyspaceChange {
        try KeyspaceChange(
            transaction: self.environment.write(),
            trees: self.trees,
            history: self.history,
            damage: self.damage
        )
    }

    /// Counts the keys. The writer thread calls it when it does not know the counts.
    func countKeys() throws(StorageError) {
        let view = try self.view()
        do throws(MVCCError) {
            self.history.note(try KeyCounts(of: view), of: view.transaction.id)
        } catch {
            throw StorageError(error)
        }
    }

    /// Creates a checkpoint of the committed state. Call it on the writer thread between two changes. Any thread may
    /// then call `persist` while changes go on.
    package func makeCheckpoint() throws(StorageError) -> Checkpoint {
        try Checkpoint(of: self.environment, view: self.view(), disk: self.disk, order: self.checkpointOrder)
    }

    /// Has the kernel begin to write what is committed, so that the next checkpoint has less to wait for.
    package func startWriteback() throws(StorageError) { martlet_start_writeback(try self.environment.descriptor()) }

    /// The file's path.
    package var path: String { self.environment.path }

    /// True if the file has been deleted since it was opened.
    package var isRemoved: Bool {
        guard let descriptor = try? self.environment.descriptor() else { return false }
        return PosixFile.isRemoved(descriptor, from: self.path)
    }

    /// The file size in bytes.
    package func size() throws(StorageError) -> Int {
        try self.environment.size()
    }

    /// The number of bytes in use.
    package func sizeInUse() throws(StorageError) -> Int {
        try self.environment.size() - self.environment.read().freeSize()
    }

    /// Makes a file beside the state that has no name: it is gone once nobody has it open.
    package func makeTemporaryFile() throws(StorageError) -> any DiskFile {
        let name = "temporary-\(UInt64.random(in: 0 ... .max))"
        let file = try self.disk.open(name)
        try self.disk.remove(name)
        return file
    }
}
