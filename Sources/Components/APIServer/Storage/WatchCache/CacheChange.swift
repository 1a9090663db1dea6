internal import KubernetesAPI

/// A wait for the next relevant change to a resource after a revision of the store.
struct CacheChange: Sendable {
    let watchCache: WatchCache
    let interest: WatchInterest
    let cursor: Int64

    /// Returns when something other than a status has changed, when the cache cannot tell any more, or when the task is
    /// cancelled.
    func wait() async {
        var cursor = self.cursor
        while let batch = try? await self.watchCache.next(after: cursor, self.interest) {
            guard !batch.events.contains(where: self.concerns) else { return }
            cursor = batch.revision
        }
    }

    private func concerns(_ event: WatchCacheEvent) -> Bool {
        if case .key(let key) = self.interest, event.key != key { return false }
        guard let object = try? event.current(), let old = try? event.previous() else { return true }
        return Self.withoutStatus(object) != Self.withoutStatus(old)
    }

    /// Returns the object without its status, resource version and managed fields.
    private static func withoutStatus(_ object: Message) -> Message {
        var object = object
        object.objectMeta.resourceVersion = ""
        object.objectMeta.managedFields = []
        object[json: "status"] = nil
        return object
    }
}
