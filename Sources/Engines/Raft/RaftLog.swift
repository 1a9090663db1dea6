internal import DequeModule

/// One member's log: the entries after the last snapshot, and the durable, committed and applied indexes.
struct RaftLog: Sendable {
    /// The entry before the first one held: the end of the snapshot, or (0, 0).
    private(set) var base: (index: LogIndex, term: Term)
    private var entries: Deque<LogEntry>
    /// The index up to which the log is on disk. Later entries are persisted with the next `Ready`.
    private(set) var durableIndex: LogIndex
    private(set) var commitIndex: LogIndex
    /// The index up to which committed entries have been returned to the caller to be applied.
    private(set) var handedOutIndex: LogIndex
    /// The size of the entries after the commit index.
    private(set) var uncommittedBytes = 0

    init(base: (index: LogIndex, term: Term), entries: [LogEntry], appliedIndex: LogIndex) throws(RaftError) {
        var expected = base.index.next
        for entry in entries {
            guard entry.index == expected else {
                throw RaftError(.logBroken, "entry \(entry.index.rawValue) where \(expected.rawValue) must be")
            }
            guard entry.kind != .membership || entry.membershipChange != nil else {
                throw RaftError(.logBroken, "entry \(entry.index.rawValue) is no membership")
            }
            expected = expected.next
        }
        guard appliedIndex >= base.index, appliedIndex < expected else {
            throw RaftError(.logBroken, "applied \(appliedIndex.rawValue) outside of the log")
        }
        self.base = base
        self.entries = Deque(entries)
        self.durableIndex = expected.previous
        // What was applied was committed, even if the hard state that said so was never synced.
        self.commitIndex = appliedIndex
        self.handedOutIndex = appliedIndex
        self.uncommittedBytes = self.weight(from: appliedIndex.next, through: expected.previous)
    }

    var lastIndex: LogIndex { self.entries.last?.index ?? self.base.index }

    var lastTerm: Term { self.entries.last?.term ?? self.base.term }

    /// Returns the term at `index`; nil if the entry is compacted or beyond the end of the log.
    func term(at index: LogIndex) -> Term? {
        if index == self.base.index { return self.base.term }
        guard index > self.base.index, index <= self.lastIndex else { return nil }
        return self.entries[self.offset(of: index)].term
    }

    /// True if a log with this last index and term is at least as up-to-date as this one (Raft §5.4.1).
    func isUpToDate(lastIndex: LogIndex, lastTerm: Term) -> Bool {
        lastTerm > self.lastTerm || (lastTerm == self.lastTerm && lastIndex >= self.lastIndex)
    }

    /// Entries from `start` on, as many as fit, but at least one.
    func slice(from start: LogIndex, through end: LogIndex, bytesMax: Int) -> [LogEntry] {
        guard start <= end else { return [] }
        let range = self.offset(of: start)...self.offset(of: end)
        var bytes = 0
        var count = 0
        for offset in range {
            bytes += self.entries[offset].weight
            if bytes > bytesMax && count > 0 { break }
            count += 1
        }
        return Array(self.entries[range.lowerBound..<(range.lowerBound + count)])
    }

    /// Appends an entry that this member created as the leader.
    mutating func append(_ entry: LogEntry) {
        precondition(entry.index == self.lastIndex.next, "entry \(entry.index) appended after \(self.lastIndex)")
        self.entries.append(entry)
        self.uncommittedBytes += entry.weight
    }

    /// Appends a leader's entries that follow a matching entry, dropping any conflicting entries (Raft §5.3). Returns
    /// the entries that were new.
    mutating func merge(_ incoming: [LogEntry]) throws(RaftError) -> ArraySlice<LogEntry> {
        // Only a conflict truncates the log. A late or repeated message must not remove the entries that followed it.
        guard let firstNew = incoming.firstIndex(where: { self.term(at: $0.index) != $0.term }) else { return [] }
        let start = incoming[firstNew].index
        precondition(start <= self.lastIndex.next, "entry \(start) merged after \(self.lastIndex)")
        if start <= self.lastIndex {
            guard start > self.commitIndex else {
                throw RaftError(.committedEntryReplaced, "at \(start.rawValue), committed \(self.commitIndex.rawValue)")
            }
            self.uncommittedBytes -= self.weight(from: start, through: self.lastIndex)
            self.entries.removeSubrange(self.offset(of: start)...)
            // The disk still has the replaced entries, so the next `Ready` must write the log from here on.
            self.durableIndex = min(self.durableIndex, start.previous)
        }
        self.entries.append(contentsOf: incoming[firstNew...])
        self.uncommittedBytes += self.weight(from: start, through: self.lastIndex)
        return incoming[firstNew...]
    }

    /// Moves the commit index forward; it never moves back nor beyond the log.
    mutating func commit(to index: LogIndex) -> Bool {
        let target = min(index, self.lastIndex)
        guard target > self.commitIndex else { return false }
        self.uncommittedBytes -= self.weight(from: self.commitIndex.next, through: target)
        self.commitIndex = target
        return true
    }

    var unstable: [LogEntry] {
        self.slice(from: self.durableIndex.next, through: self.lastIndex, bytesMax: .max)
    }

    mutating func didPersist(through index: LogIndex) {
        precondition(index <= self.lastIndex, "persisted \(index) of a log that ends at \(self.lastIndex)")
        self.durableIndex = max(self.durableIndex, index)
    }

    /// Committed entries to apply next. They are durable here, so that applied state is never ahead of the log.
    mutating func takeCommitted(bytesMax: Int) -> [LogEntry] {
        let end = min(self.commitIndex, self.durableIndex)
        let result = self.slice(from: self.handedOutIndex.next, through: end, bytesMax: bytesMax)
        if let last = result.last { self.handedOutIndex = last.index }
        return result
    }

    /// Discards the entries up to `index`, but none that have yet to be returned for applying.
    mutating func compact(through index: LogIndex) {
        let end = min(index, self.handedOutIndex)
        guard end > self.base.index, let term = self.term(at: end) else { return }
        self.entries.removeFirst(self.offset(of: end) + 1)
        self.base = (end, term)
    }

    /// Replaces the log with a snapshot.
    mutating func restore(_ snapshot: LogSnapshot) {
        precondition(snapshot.index > self.commitIndex, "snapshot at \(snapshot.index), committed \(self.commitIndex)")
        self.base = (snapshot.index, snapshot.term)
        self.entries = []
        self.durableIndex = snapshot.index
        self.commitIndex = snapshot.index
        self.handedOutIndex = snapshot.index
        self.uncommittedBytes = 0
    }

    /// Traps unless base ≤ handed out ≤ committed, durable ≤ last.
    func checkInvariants() {
        let applied = self.handedOutIndex
        let committed = self.commitIndex
        let durable = self.durableIndex
        let last = self.lastIndex
        precondition(self.base.index <= applied, "compacted \(self.base.index), but handed out \(applied)")
        precondition(applied <= committed, "handed out \(applied), but committed \(committed)")
        precondition(applied <= durable, "handed out \(applied), but persisted \(durable)")
        precondition(committed <= last, "committed \(committed) of a log that ends at \(last)")
        precondition(durable <= last, "persisted \(durable) of a log that ends at \(last)")
        precondition(
            (self.uncommittedBytes == 0) == (committed == last),
            "\(self.uncommittedBytes) uncommitted bytes in (\(committed), \(last)]"
        )
    }

    private func weight(from start: LogIndex, through end: LogIndex) -> Int {
        guard start <= end else { return 0 }
        return (self.offset(of: start)...self.offset(of: end)).reduce(0) { $0 + self.entries[$1].weight }
    }

    private func offset(of index: LogIndex) -> Int {
        let offset = index.distance(from: self.base.index) - 1
        precondition(
            self.entries.indices.contains(offset),
            "entry \(index) is outside of the log (\(self.base.index), \(self.lastIndex)]"
        )
        return offset
    }
}
