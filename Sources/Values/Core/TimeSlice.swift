/// Cooperative time slicing for a long loop whose `await`s may never suspend.
///
/// The cooperative pool has one thread per core and never preempts a task, so such a loop would hold up every other
/// task, and would not notice that its own was cancelled.
package struct TimeSlice: Sendable {
    private static let length = Duration.milliseconds(2)

    private var end = ContinuousClock.now + Self.length

    /// Begins the first slice.
    package init() {}

    /// Lets the waiting tasks run if the slice is used up, and then begins the next one. Otherwise it only reads the
    /// clock, so it can be called for each step of the loop.
    /// - Throws: `CancellationError` at the end of a slice, if the task was cancelled.
    package mutating func yieldIfUsedUp() async throws {
        guard ContinuousClock.now >= self.end else { return }
        await Task.yield()
        try Task.checkCancellation()
        self.end = ContinuousClock.now + Self.length
    }
}
