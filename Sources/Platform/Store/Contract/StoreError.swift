/// An error from the store: a rejected request or a failure.
package struct StoreError: Error, Sendable {
    /// The kind of failure, on which callers decide.
    package enum Code: String, Sendable, CaseIterable {
        /// The revision asked for is compacted away; `compactRevision` says from where history is kept.
        case compacted
        /// The revision asked for has not happened yet.
        case futureRevision
        /// No such lease, or it has lapsed.
        case leaseNotFound
        /// A lease of that identifier exists.
        case leaseExists
        /// The lease's time to live is beyond the maximum.
        case leaseTooLong
        /// The request breaks a rule of the API: no key, duplicate keys, conflicting options.
        case invalidRequest
        /// The key that the request relies on does not exist.
        case keyNotFound
        /// The request is larger than the store takes.
        case requestTooLarge
        /// A transaction has more operations than the store takes.
        case tooManyOperations
        /// The store has reached its space quota.
        case noSpace
        /// Too many requests are waiting.
        case tooManyRequests
        /// There is no leader, or it changed while the request was under way: its outcome may be unknown.
        case unavailable
        /// This member does not lead and cannot answer.
        case notLeader
        /// Leadership cannot go to that member.
        case badTransferee
        /// A current or removed member has that ID.
        case memberExists
        /// There is a member at that address.
        case peerURLExists
        /// No such member.
        case memberNotFound
        /// The member is not a learner, so it cannot be promoted.
        case memberNotLearner
        /// The learner is too far behind the leader.
        case learnerNotReady
        /// The cluster has the maximum number of learners.
        case tooManyLearners
        /// Too few members have started for the membership change.
        case notEnoughStarted
        /// Too few members are reachable for the membership change.
        case unhealthy
        /// The peer belongs to another cluster.
        case clusterMismatch
        /// The caller lacks permission.
        case permissionDenied
        /// The token is invalid or has expired.
        case unauthenticated
        /// The request conflicts with the current users, roles or auth settings.
        case authConflict
        /// Users or roles have changed since the request was authorized.
        case authChanged
        /// The store is shutting down.
        case stopped
        /// The data on disk is not what was written.
        case corrupt
        /// The stored data of one key is corrupt; everything else is readable.
        case damaged
        /// The disk failed.
        case inputOutput
        /// The remote store cannot be reached or answered out of protocol.
        case connection
    }

    /// The kind of failure.
    package var code: Code
    /// The human-readable message; for requests, etcd's own text.
    package var message: String
    /// With `.compacted`: the oldest revision that can still be read.
    package var compactRevision: Int64
    /// The underlying error, if any.
    package var cause: (any Error)?
    /// For a damaged store that does not open: the revision of its state, if that can still be read. A forced start
    /// (`StoreMemberConfiguration.forcesNewCluster`) saves at least that much. Nil if it could save nothing.
    package var intactRevision: Int64?
    /// A remedy in terms of etcd's flags and tools. Only `martlet store` shows it, since nothing else has those flags.
    var advice: String?

    /// An error with its text.
    package init(_ code: Code, _ message: String, compactRevision: Int64 = 0, cause: (any Error)? = nil) {
        self.code = code
        self.message = message
        self.compactRevision = compactRevision
        self.cause = cause
    }
}

extension StoreError: CustomStringConvertible {
    /// True if the member has stopped because its cluster removed it.
    package var isOfRemovedMember: Bool { self.message == EtcdText.memberRemoved }

    /// True if the member in this process does not open, or has stopped, because its files are damaged or incomplete.
    ///
    /// It is false for a full disk, a lock, missing permissions and a running member's failed write. It is also false
    /// where the member goes on: for a read of one damaged value, and for a write that a CORRUPT alarm refuses.
    package var isOfDamagedStore: Bool { self.code == .corrupt && self.message != EtcdText.corrupt && !self.isRemote }

    /// The error with its advice added to the message.
    var withAdvice: StoreError {
        guard let advice else { return self }
        var error = self
        error.message += "; \(advice)"
        error.advice = nil
        return error
    }

    package var description: String {
        let cause = self.cause.map { String(describing: $0) } ?? ""
        let reason = cause.isEmpty || cause.hasPrefix(self.message) || cause.hasSuffix(self.message) ? "" : ": \(cause)"
        return "\(self.code.rawValue): \(self.message)\(reason)"
    }
}
