/// The error for a request that a member cannot serve at present.
package struct RaftRequestError: Error, Hashable, Sendable {
    /// The kind of reason.
    package enum Code: String, Sendable, CaseIterable {
        /// Only the leader can serve the request.
        case notLeader
        /// A membership change, or an entry from an earlier leader, has not been applied yet.
        case changeUnderway
        /// Leadership is being handed over.
        case transferUnderway
        /// The request is invalid: for example, no voter would remain, or the target cannot be the leader.
        case invalid
    }

    /// The kind of reason.
    package var code: Code

    /// An error of that kind.
    package init(_ code: Code) {
        self.code = code
    }
}
