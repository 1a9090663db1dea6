internal import Glibc

/// Read-only access to files that another program wrote.
package enum ForeignFile {
    /// Opens a file for reading. A failure is thrown with the system's error text.
    package static func open(_ path: String) throws(StorageError) -> any DiskFile {
        let descriptor = Glibc.open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            let reason = String(cString: strerror(errno))
            throw StorageError(.inputOutput, "open \(path): \(reason.prefix(1).lowercased())\(reason.dropFirst())")
        }
        return PosixFile(takingOwnershipOf: descriptor, path: path)
    }
}
