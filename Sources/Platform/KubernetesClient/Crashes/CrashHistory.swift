/// The objects that have crashed a component, and how often. Pure.
package struct CrashHistory: Hashable, Sendable {
    /// The crashes of one component on one object.
    package struct Entry: Hashable, Sendable {
        /// The object as it was at the last crash.
        package var suspect: CrashSuspect
        package var count: Int
        /// The time of the last crash.
        package var time: Instant

        package init(suspect: CrashSuspect, count: Int, time: Instant) {
            self.suspect = suspect
            self.count = count
            self.time = time
        }
    }

    /// The number of crashes after which an object is skipped. A single one may have had another cause.
    package static let crashesMax = 2
    /// The number of entries beyond which the oldest are dropped.
    package static let entriesMax = 1000

    /// The entries, the oldest first.
    package private(set) var entries: [Entry]

    package init(entries: [Entry] = []) {
        self.entries = entries
    }

    /// Counts a crash against a suspect.
    package mutating func record(_ suspect: CrashSuspect, now: Instant) {
        let place = self.entries.firstIndex {
            $0.suspect.component == suspect.component && $0.suspect.identity == suspect.identity
        }
        let count = place.map { self.entries.remove(at: $0).count } ?? 0
        self.entries.append(Entry(suspect: suspect, count: min(count, Self.crashesMax - 1) + 1, time: now))
        self.entries = self.entries.suffix(Self.entriesMax)
    }
}
