/// The published batches that receivers have yet to get. They must be delivered before anything else is published.
struct WatchDeliveries: Sendable {
    /// A batch and its receiver.
    struct Delivery: Sendable {
        var id: UInt64
        var receiver: any WatchReceiver
        var batch: WatchBatch
        /// The revision from which the watcher's task resumes if delivery fails.
        var cursor: Int64
    }

    var pending: [Delivery] = []
}
