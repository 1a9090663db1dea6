/// An inconsistency that a correct member cannot cause. The member must stop.
package struct RaftError: Error, Hashable, Sendable {
    /// The kind of contradiction.
    package enum Code: String, Sendable, CaseIterable {
        /// A leader wants to replace an entry that is committed here.
        case committedEntryReplaced
        /// The log on disk has a gap or does not follow its snapshot.
        case logBroken
    }

    /// The kind of contradiction.
    package var code: Code
    /// A description of the problem found.
    package var message: String

    /// Creates an error.
    package init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }
}
