internal import CArchive

/// An error reading or writing an archive.
package struct ArchiveError: Error, Sendable, CustomStringConvertible {
    /// The failed operation and libarchive's error message.
    package var message: String
    /// The error of the archive's destination, if that has refused the bytes.
    package var cause: (any Error)?

    init(_ message: String, cause: (any Error)? = nil) {
        self.message = message
        self.cause = cause
    }

    /// Creates an error from libarchive's last failure.
    init(_ archive: OpaquePointer, _ attempt: String) {
        self.init("cannot \(attempt): \(archive_error_string(archive).map { String(cString: $0) } ?? "unknown")")
    }

    package var description: String { self.message }
}
