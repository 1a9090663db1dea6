internal import Glibc
package import Raft

// Restoring a state file as the state of another member.
extension StateFile {
    private static let chunkBytes = 1 << 20

    /// True if the file at the path is a member's state file.
    package static func isState(at path: String) throws(StorageError) -> Bool {
        try LMDBMeta.begins(ForeignFile.open(path))
    }

    /// Copies a state file, as left by an exit or a power cut, to another directory and opens the copy.
    ///
    /// No process may have the file open. Its checkpoint is copied too if it is in the same directory.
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
    /// Detaches the state from its old member and cluster, and marks it as applied up to `applied` in a new log. The
    /// caller records the new members next. Alarms are dropped, and with `dropsAuthentication` so are users and roles.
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
