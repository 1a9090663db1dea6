/// Applies commands to the keyspace, one after the other, within one write transaction of the storage below.
///
/// It is deterministic: members that apply the same commands hold the same state and give the same results.
package struct Applier<Space: KeyspaceWriter> {
    package let space: Space
    /// The leases after the commands applied so far.
    package internal(set) var leases: LeaseTable
    /// The users and roles after the commands applied so far.
    package var auth: AuthTable
    /// The alarms after the commands applied so far.
    package private(set) var alarms: AlarmSet
    /// The number of keys written.
    package internal(set) var putCount = 0
    /// The number of keys deleted.
    package internal(set) var deleteCount = 0
    /// True if there are watchers. Without them changes are only counted, and previous values are not read.
    let keepsChanges: Bool
    /// The changes since the last call of `takeChanges`, one list per revision.
    private var changes: [[ChangeEvent]] = []
    /// The changes of the transaction under way, if they are kept.
    var current: [ChangeEvent] = []
    /// The number of changes in the current transaction.
    var currentCount: Int32 = 0
    /// The error that prevents a full response to the current command, which is applied anyway: data needed only for
    /// reporting is damaged. It may be intact on other members, and their state must be the same.
    var untold: MVCCError?
    /// True if some watch events cannot be delivered because the data needed to report them is damaged, or because
    /// revisions were skipped.
    package internal(set) var hidesChanges = false

    /// Creates an applier for a keyspace and its leases.
    package init(
        space: Space,
        leases: LeaseTable,
        auth: AuthTable = AuthTable(),
        alarms: AlarmSet = AlarmSet(),
        keepsChanges: Bool = true
    ) {
        self.space = space
        self.keepsChanges = keepsChanges
        self.leases = leases
        self.auth = auth
        self.alarms = alarms
    }

    /// The changes made since the last call, in order; each list shares one revision.
    package mutating func takeChanges() -> [[ChangeEvent]] {
        defer { self.changes = [] }
        return self.changes
    }

    /// Applies one command. Throws only `.storage`, `.corrupt` and `.damaged`; the caller must then discard `space`,
    /// because the command may be partly applied.
    package mutating func apply(_ command: Command) throws(MVCCError) -> CommandResult {
        if self.isNobodys(command) { return .authRefused(.userEmpty) }
        do {
            let result = try self.evaluate(command)
            try self.finishTransaction()
            if let untold = self.untold.take() { return .refused(untold) }
            return result
        } catch {
            switch error.code {
            case .storage, .corrupt, .damaged: throw error
            case .compacted, .futureRevision, .keyNotFound, .leaseNotFound, .leaseExists, .noSpace, .corruptCluster:
                precondition(self.currentCount == 0, "refused as \(error.code) after \(self.currentCount) changes")
                return .refused(error)
            }
        }
    }

    private mutating func evaluate(_ command: Command) throws(MVCCError) -> CommandResult {
        if let rejection = self.alarms.rejection(of: command) { throw rejection }
        switch command {
        case .put(let operation):
            try self.check(operation)
            return .operation(try self.put(operation))
        case .delete(let operation):
            return .operation(try self.delete(operation))
        case .transaction(let transaction):
            let plan = try TransactionPlan(transaction, in: self.space)
            // Other commands share the write transaction, so this one cannot be rolled back alone. Every step must be
            // known to succeed before the first one runs.
            try self.check(plan)
            return .operation(try self.execute(plan))
        case .compact(let revision):
            return try self.compact(revision)
        case .bumpRevision(let revision):
            return try self.bump(to: revision)
        case .grantLease(let id, let timeToLive):
            guard !self.leases.contains(id) else { throw MVCCError(.leaseExists, "lease \(id)") }
            try self.space.setLease(id, timeToLive: timeToLive, remaining: 0)
            self.leases.grant(id, timeToLive: timeToLive)
            return .leaseGranted(id: id, timeToLive: timeToLive)
        case .revokeLease(let id):
            return try self.revoke(id)
        case .checkpointLeases(let checkpoints):
            return try self.checkpoint(checkpoints)
        case .setMember(let id, let record):
            try self.space.setMemberRecord(record, of: id)
            return .memberSet(id: id, record: record)
        case .alarm(let change):
            let named = self.alarms.apply(change)
            try self.space.setAlarms(self.alarms)
            return .alarmsChanged(named)
        case .setDowngrade(let target):
            try self.space.setDowngrade(target)
            return .downgradeSet(target)
        case .auth(let change):
            return try self.apply(change)
        case .authenticate(let stamp, let token):
            return self.authenticate(stamp, token: token)
        case .authorized(let stamp, let command):
            // Permissions may have changed since the command was proposed. Checked in log order, they give the same
            // verdict on all members.
            if let denial = self.denial(of: command, by: stamp) { return .authRefused(denial) }
            return try self.evaluate(command)
        }
    }

    private mutating func compact(_ revision: Int64) throws(MVCCError) -> CommandResult {
        guard revision > self.space.compactRevision else {
            throw MVCCError(.compacted, "compacted at \(self.space.compactRevision)")
        }
        guard revision <= self.space.currentRevision else {
            throw MVCCError(.futureRevision, "revision \(revision) of \(self.space.currentRevision)")
        }
        // Older revisions are unreadable from now on. That lets `Compaction` remove their records later, at a pace that
        // may differ between members.
        try self.space.setCompactRevision(revision)
        return .compacted(revision)
    }

    private mutating func bump(to target: Int64) throws(MVCCError) -> CommandResult {
        let revision = max(target, self.space.currentRevision + 1)
        try self.space.setCurrentRevision(revision)
        self.hidesChanges = true
        return try self.compact(revision)
    }

    // MARK: Transactions

    /// The revision of the transaction under way, or the newest one while it has changed nothing.
    var revision: Int64 {
        self.currentCount == 0 ? self.space.currentRevision : self.space.currentRevision + 1
    }

    /// The revision of the next change.
    var nextRevision: Revision {
        Revision(main: self.space.currentRevision + 1, sub: self.currentCount)
    }

    private mutating func finishTransaction() throws(MVCCError) {
        // As in etcd, a command that changes no key takes no revision.
        guard self.currentCount > 0 else { return }
        precondition(
            !self.keepsChanges || self.current.count == self.currentCount,
            "\(self.current.count) events for \(self.currentCount) changes"
        )
        try self.space.setCurrentRevision(self.space.currentRevision + 1)
        self.currentCount = 0
        guard self.keepsChanges else { return }
        self.changes.append(self.current)
        self.current = []
    }

    private func check(_ plan: TransactionPlan) throws(MVCCError) {
        for step in plan.steps {
            switch step {
            case .range(let query): _ = try self.space.check(query.revision)
            case .put(let operation): try self.check(operation)
            case .delete: break
            case .transaction(let nested): try self.check(nested)
            }
        }
    }

    private func check(_ operation: PutOperation) throws(MVCCError) {
        if operation.lease != 0, !self.leases.contains(operation.lease) {
            throw MVCCError(.leaseNotFound, "lease \(operation.lease)")
        }
        guard operation.ignoresValue || operation.ignoresLease else { return }
        guard let head = try self.space.head(of: operation.key), !head.isTombstone else {
            throw MVCCError(.keyNotFound, "the value or lease of a key that does not exist can not be kept")
        }
    }

    private mutating func execute(_ plan: TransactionPlan) throws(MVCCError) -> OperationResult {
        var results: [OperationResult] = []
        for step in plan.steps {
            switch step {
            case .range(let query):
                results.append(.range(try self.range(query)))
            case .put(let operation):
                results.append(try self.put(operation))
            case .delete(let operation):
                results.append(try self.delete(operation))
            case .transaction(let nested):
                results.append(try self.execute(nested))
            }
        }
        return .transaction(succeeded: plan.succeeded, results: results, revision: self.revision)
    }

    /// Evaluates a read within a transaction. It sees the transaction's changes so far.
    private mutating func range(_ query: RangeQuery) throws(MVCCError) -> RangeResult {
        var query = query
        // The transaction's own changes lie above the current revision, so a read at that one would miss them.
        if query.revision <= 0 { query.revision = .max }
        do throws(MVCCError) {
            var result = try self.space.range(checked: query)
            result.revision = self.revision
            return result
        } catch {
            guard error.code == .damaged else { throw error }
            self.untold = error
            return RangeResult(revision: self.revision)
        }
    }
}
