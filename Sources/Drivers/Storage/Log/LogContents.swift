package import Raft

/// The contents of the write-ahead log.
package struct LogContents: Sendable {
    /// The entry before the first one.
    package var base: (index: LogIndex, term: Term) = (.zero, Term(0))
    /// The entries, following each other.
    package var entries: [LogEntry] = []
    /// The newest hard state.
    package var hardState = HardState()
    /// The number of bytes discarded from a torn write.
    package var tornBytes = 0

    /// An empty log.
    package init() {}

    /// The index of the last entry.
    package var lastIndex: LogIndex { self.entries.last?.index ?? self.base.index }

    /// The term of the entry at an index, which may be the base; nil outside of the log.
    package func term(at index: LogIndex) -> Term? {
        guard index != self.base.index else { return self.base.term }
        let offset = index.distance(from: self.base.index) - 1
        return self.entries.indices.contains(offset) ? self.entries[offset].term : nil
    }

    /// Applies the next record of the log. Returns false if its entry would leave a gap.
    mutating func take(_ record: LogRecord) -> Bool {
        switch record {
        case .hardState(let state):
            self.hardState = state
        case .entry(let entry):
            let offset = entry.index.distance(from: self.base.index) - 1
            if offset < 0 {
                // The entry overwrites the base: an older leader's entries that were released with their segment.
                self.base = (entry.index, entry.term)
                self.entries = []
                return true
            }
            // An entry at an index that is there already replaces it and all after it: the leader changed.
            guard offset <= self.entries.count else { return false }
            self.entries.removeSubrange(offset...)
            self.entries.append(entry)
        }
        return true
    }
}
