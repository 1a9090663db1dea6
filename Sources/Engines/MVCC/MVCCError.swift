/// An error from evaluating a request. Nothing has been changed when it is thrown, except for `.storage`,
/// `.corrupt` and `.damaged`.
package struct MVCCError: Error, Sendable {
    /// The kind of error.
    package enum Code: String, Sendable, CaseIterable {
        /// The revision is compacted away.
        case compacted
        /// The revision has not happened yet.
        case futureRevision
        /// `ignoreValue` or `ignoreLease` on a key that does not exist.
        case keyNotFound
        /// The lease does not exist.
        case leaseNotFound
        /// A lease with that ID already exists.
        case leaseExists
        /// A NOSPACE alarm is active: the store is full.
        case noSpace
        /// A CORRUPT alarm is active: the members' states differ.
        case corruptCluster
        /// The stored data is corrupt.
        case corrupt
        /// The stored data of one key is corrupt; everything else is readable.
        case damaged
        /// The storage below failed; see `cause`.
        case storage
    }

    /// The kind of error.
    package var code: Code
    /// A description of the rejected request.
    package var message: String
    /// The underlying error, for example that of the storage for `.storage`.
    package var cause: (any Error)?

    /// Creates an error.
    package init(_ code: Code, _ message: String, cause: (any Error)? = nil) {
        self.code = code
        self.message = message
        self.cause = cause
    }
}
