/// A watcher that gets changes directly on the publishing thread, without waking a task.
protocol WatchReceiver: AnyObject, Sendable {
    /// Accepts a batch of new changes. Returns false, having accepted nothing, if it cannot keep up; the watch's task
    /// then continues from its cursor.
    func receive(_ batch: WatchBatch) -> Bool
}
