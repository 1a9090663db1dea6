/// An error from reading or restoring a snapshot. Nothing is left behind when it is thrown.
package struct SnapshotError: Error, Sendable {
    /// The kind of failure.
    package enum Code: String, Sendable, CaseIterable {
        /// The file cannot be opened or read, or the restored data cannot be written.
        case inputOutput
        /// The file has no trailing hash, and the hash check is not skipped.
        case missingHash
        /// The file does not match its trailing hash.
        case wrongHash
        /// The file is not an etcd database, or is damaged.
        case damaged
        /// The directory to restore into is there already.
        case directoryTaken
        /// The options are inconsistent.
        case invalidOption
        /// The file holds data that cannot be restored.
        case unsupported
    }

    /// The kind of failure.
    package var code: Code
    /// The human-readable message; etcd's own text where it has one.
    package var message: String

    /// A failure, described.
    package init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }

    /// The error for a file without a trailing hash, worded as in etcd's tool.
    static let missingHash = SnapshotError(.missingHash, "snapshot missing hash but --skip-hash-check=false")

    /// A failure of the layers below.
    init(_ error: any Error) {
        switch error {
        case let error as SnapshotError:
            self = error
        default:
            let failure = StoreError(storage: error)
            let cause = (failure.cause as? any CustomStringConvertible)?.description
            let isDamage = failure.code == .corrupt || failure.code == .damaged
            self.init(isDamage ? .damaged : .inputOutput, cause ?? failure.message)
        }
    }
}

extension SnapshotError: CustomStringConvertible {
    package var description: String { self.message }
}
