/// The implementation behind a `StoreWatch`. Cancels itself when its last reference is released.
package protocol StoreWatchSource: AnyObject, Sendable {
    /// The next batch, or nil after `cancel()`. Throws `StoreError`, or `CancellationError` with its task.
    func next() async throws -> StoreWatchBatch?
    /// Makes a progress batch come soon.
    func requestProgress()
    /// Ends the watch.
    func cancel()
}
