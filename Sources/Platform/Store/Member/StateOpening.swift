internal import Logging
internal import MVCC
internal import Raft
internal import Storage

/// Opens a member's state, recovering from damage if possible.
///
/// It uses the newest intact version of the file, which the log then brings up to date: the file as it was left, its
/// checkpoint, or an empty file for a sole member whose log is still complete. Only a directory that has never been
/// used gets an empty file otherwise.
struct StateOpening {
    let configuration: StoreMemberConfiguration
    let directory: PosixDisk
    let logDisk: any Disk
    let logSettings: WriteAheadLog.Settings
    let logger: Logger

    func open(trustsMemory: Bool) throws -> StateFile {
        let disk = try PosixDisk(path: "\(self.configuration.dataDirectory)/state")
        guard try self.wasUsed(disk) else { return try self.create(disk) }
        do {
            return try self.open(disk, trustsMemory: trustsMemory)
        } catch {
            guard error.isDamage else { throw error }
            if trustsMemory, let older = try self.openCheckpoint(disk) {
                self.warn("database is damaged: restoring its checkpoint", error)
                return older
            }
            guard try self.logHasEverything() else {
                let intact = StateFile.revisionWithoutCheckpoint(in: disk.path)
                throw RecoveryAdvice(configuration: self.configuration, intactRevision: intact).explaining(error)
            }
            self.warn("database is damaged: rebuilding it from the WAL", error)
            try StateFile.setAside(in: disk)
            return try StateFile(disk: disk)
        }
    }

    /// True if anything shows that the state was complete once. The log and the identity are made only after it.
    private func wasUsed(_ disk: PosixDisk) throws(StorageError) -> Bool {
        if try MemberIdentity.isThere(in: self.directory) { return true }
        if try WriteAheadLog.exists(on: self.logDisk) { return true }
        return StateFile.peekRevision(in: disk.path) ?? 1 > 1
    }

    private func create(_ disk: PosixDisk) throws(StorageError) -> StateFile {
        let state = try StateFile(disk: disk)
        // A power cut must not leave a log without the directory of its state.
        try self.directory.sync()
        return state
    }

    private func open(_ disk: PosixDisk, trustsMemory: Bool) throws(StorageError) -> StateFile {
        let trustsFile = self.configuration.forcesNewCluster
        try StateFile.checkIsComplete(in: disk, trustsFile: trustsFile)
        return try StateFile(disk: disk, trustsMemory: trustsMemory, trustsFile: trustsFile)
    }

    /// Opens the state at its checkpoint. Returns nil if that is damaged too.
    private func openCheckpoint(_ disk: PosixDisk) throws(StorageError) -> StateFile? {
        do {
            return try self.open(disk, trustsMemory: false)
        } catch {
            guard error.isDamage else { throw error }
            return nil
        }
    }

    /// True if the log is intact and belongs to a cluster that had a single member from its first entry on.
    private func logHasEverything() throws(StorageError) -> Bool {
        guard self.configuration.cluster == nil else { return false }
        do {
            let log = try WriteAheadLog.open(self.logDisk, settings: self.logSettings, mayBegin: false).contents
            return log.base.index == .zero && !log.entries.isEmpty && Self.isOfOneMember(log.entries)
        } catch {
            guard error.isDamage else { throw error }
            return false
        }
    }

    /// True if no member was added or removed, and no two have published their names.
    private static func isOfOneMember(_ entries: [LogEntry]) -> Bool {
        var members: Set<UInt64> = []
        for entry in entries where entry.kind == .command {
            if case .setMember(let id, _)? = try? Proposal.command(in: entry.data) { members.insert(id) }
        }
        return members.count <= 1 && !entries.contains { $0.kind == .membership }
    }

    private func warn(_ message: Logger.Message, _ error: StorageError) {
        self.logger.error(message, metadata: ["error": "\(error)"])
    }
}
