internal import Core
internal import DequeModule

/// The newest changes, kept in memory for watchers that are nearly up to date. Bounded by count and by weight.
package struct WatchWindow: Sendable {
    private struct Step: Sendable {
        var revision: Int64
        var events: [ChangeEvent]
        var weight: Int
    }

    private var steps: Deque<Step> = []
    private var weight = 0
    private let weightMax: Int
    private let countMax: Int
    /// The revision from which the window holds every change.
    package private(set) var firstRevision: Int64
    /// The store's newest revision, even if the window holds no change for it.
    package private(set) var currentRevision: Int64

    /// Creates an empty window for a store at `currentRevision`.
    package init(currentRevision: Int64, weightMax: Int, countMax: Int) {
        self.currentRevision = currentRevision
        self.firstRevision = currentRevision + 1
        self.weightMax = weightMax
        self.countMax = countMax
    }

    /// Adds the changes of the next revision that has any, and drops the oldest changes that no longer fit.
    package mutating func append(_ events: [ChangeEvent], revision: Int64) {
        precondition(revision > self.currentRevision, "revision \(revision) after \(self.currentRevision)")
        let weight = events.reduce(0) { $0 + $1.weight }
        self.steps.append(Step(revision: revision, events: events, weight: weight))
        self.weight += weight
        self.currentRevision = revision
        while self.weight > self.weightMax || self.steps.count > self.countMax, let oldest = self.steps.popFirst() {
            self.weight -= oldest.weight
            self.firstRevision = oldest.revision + 1
        }
        precondition(!self.steps.isEmpty || self.weight == 0, "no events weigh \(self.weight) at \(revision)")
    }

    /// Drops all changes.
    package mutating func removeAll() {
        self.steps.removeAll(keepingCapacity: true)
        self.weight = 0
        self.firstRevision = self.currentRevision + 1
    }

    /// Records that nothing changed up to a revision.
    package mutating func advance(to revision: Int64) {
        self.currentRevision = max(self.currentRevision, revision)
    }

    /// Returns the changes in `range` from `start` on, up to `weightMax` but always whole revisions; nil if `start` is
    /// before the window. `next` is the revision to resume from.
    package func changes(
        from start: Int64,
        in range: KeyRange,
        weightMax: Int
    ) -> (events: [ChangeEvent], next: Int64)? {
        guard start >= self.firstRevision else { return nil }
        guard start <= self.currentRevision else { return ([], start) }
        var events: [ChangeEvent] = []
        var weight = 0
        for step in self.steps[self.steps.partitionPoint { $0.revision < start }...] {
            if weight >= weightMax { return (events, step.revision) }
            for event in step.events where range.contains(event.current.key) {
                events.append(event)
                weight += event.weight
            }
        }
        return (events, self.currentRevision + 1)
    }
}
