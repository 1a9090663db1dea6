internal import Logging
internal import Raft
internal import Storage

/// Opens a member's state, recovering from damage if possible.
///
/// It uses the newest intact version of the file, which the log then brings up to date: the file as it was left, its
/// checkpoint, or an empty file for a sole member whose log is still complete.
struct StateOpening {
    let configuration: StoreMemberConfiguration
    let logDisk: any Disk
    let logSettings: WriteAheadLog.Settings
    let logger: Logger

    func open(trustsMemory: Bool) throws -> StateFile {
        let disk = try PosixDisk(path: "\(self.configuration.dataDirectory)/state")
        do {
            return try self.open(disk, trustsMemory: trustsMemory)
        } catch {
            guard error.isDamage else { throw error }
            if trustsMemory, let older = try self.openCheckpoint(disk) {
                self.warn("database is damaged: restoring its checkpoint", error)
                return older
            }
            guard try self.logHasEverything() else {
                return try RecoveryAdvice(configuration: self.configuration, state: nil).adding { throw error }
            }
            self.warn("database is damaged: rebuilding it from the WAL", error)
            try StateFile.setAside(in: disk)
            return try self.open(disk, trustsMemory: trustsMemory)
        }
    }

    private func open(_ disk: PosixDisk, trustsMemory: Bool) throws(StorageError) -> StateFile {
        try StateFile(disk: disk, trustsMemory: trustsMemory, trustsFile: self.configuration.forcesNewCluster)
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
            let log = try WriteAheadLog.open(self.logDisk, settings: self.logSettings).contents
            return log.base.index == .zero && !log.entries.isEmpty
        } catch {
            guard error.isDamage else { throw error }
            return false
        }
    }

    private func warn(_ message: Logger.Message, _ error: StorageError) {
        self.logger.error(message, metadata: ["error": "\(error)"])
    }
}
