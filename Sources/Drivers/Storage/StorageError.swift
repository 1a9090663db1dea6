internal import Glibc

/// An error from writing to or reading from storage.
package struct StorageError: Error, Sendable {
    /// The kind of failure.
    package enum Code: String, Sendable, CaseIterable {
        /// The operating system refused or failed a call.
        case inputOutput
        /// The data on disk is corrupt.
        case corrupt
        /// Another process uses the directory.
        case locked
        /// The disk or the state's reserved space is full. Nothing was written, and the write may be retried.
        case full
    }

    /// The kind of failure.
    package var code: Code
    /// The failed operation and its file, with the system's error if there is one.
    package var message: String
    /// The system's error number, or 0.
    package var errno: Int32

    /// Creates an error. The text for `errno` is appended to the message.
    package init(_ code: Code, _ message: String, errno: Int32 = 0) {
        self.code = code
        self.message = errno > 0 ? "\(message): \(String(cString: strerror(errno)))" : message
        self.errno = errno
    }

    /// True if written data cannot be read back: detected corruption, or `EIO` from the disk.
    package var isDamage: Bool { self.code == .corrupt || self.errno == EIO }

    /// True if there is a directory in the place of a file, or the other way round.
    package var isOfWrongFileType: Bool { self.errno == EISDIR || self.errno == ENOTDIR }

    /// Returns the error for a failed system call: `.full` if space ran out, otherwise `.inputOutput`.
    static func refused(_ call: String, _ number: Int32 = Glibc.errno) -> StorageError {
        StorageError(number == ENOSPC || number == EDQUOT ? .full : .inputOutput, call, errno: number)
    }

    /// Damage found in a file.
    static func corrupt(_ file: String, at offset: Int, _ reason: String) -> StorageError {
        StorageError(.corrupt, "\(file) at offset \(offset): \(reason)")
    }
}

extension StorageError: CustomStringConvertible {
    package var description: String { self.message }
}
