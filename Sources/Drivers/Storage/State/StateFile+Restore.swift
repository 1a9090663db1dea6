internal import Glibc
package import Raft

// A state that goes on as that of another member.
extension StateFile {
    private static let chunkBytes = 1 << 20

    /// True if the file at the path is a member's state file.
    package static func isState(at path: String) throws(StorageError) -> Bool {
        try LMDBMeta.begins(ForeignFile.open(path))
    }

    /// Opens a copy of a state file in another directory, as it was when its process ended or the power was cut.
    ///
    /// No process may have the file open. Its checkpoint is taken along if it lies beside it.
    package convenience init(copyOf path: String, to disk: PosixDisk) throws(StorageError) {
        try Self.copy(path, to: Self.dataName, in: disk)
        let directory = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        for name in Checkpoint.names where path.hasSuffix(Self.dataName) && access(directory + name, F_OK) == 0 {
            try Self.copy(directory + name, to: name, in: disk)
        }
        try self.init(disk: disk, trustsFile: true)
    }

    private static func copy(_ path: String, to name: String, in disk: PosixDisk) throws(StorageError) {
        let source = try ForeignFile.open(path)
        let target = try disk.open(name)
        var offset = 0
        while true {
            let chunk = try source.read(at: offset, count: Self.chunkBytes)
            if chunk.isEmpty { break }
            try target.write(chunk, at: offset)
            offset += chunk.count
        }
        try target.sync()
    }
}

extension KeyspaceChange {
    /// Forgets all that belongs to the member and the cluster it comes from: it is what the log led to up to `applied`
    /// of another one, whose members are to be noted next. Alarms stay behind, and users and roles if told so.
    package func beginAnew(
        applied: (index: LogIndex, term: Term),
        dropsAuthentication: Bool
    ) throws(StorageError) {
        try self.transaction.clear(self.trees.members)
        for key in [Self.membershipKey, Self.snapshotKey, Self.alarmsKey, Self.downgradeKey] {
            try self.transaction.remove(key, from: self.trees.numbers)
        }
        if dropsAuthentication {
            try self.transaction.clear(self.trees.users)
            try self.transaction.clear(self.trees.roles)
            try self.transaction.remove(Self.authKey, from: self.trees.numbers)
        }
        self.setApplied(index: applied.index, term: applied.term)
    }
}
