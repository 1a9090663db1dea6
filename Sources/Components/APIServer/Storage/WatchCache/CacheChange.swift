internal import KubernetesAPI
internal import Wire

/// The next change that means something to the server's own rules, after a revision of the store.
struct CacheChange: Sendable {
    let watchCache: WatchCache
    let interest: WatchInterest
    let cursor: Int64

    /// Returns when something else than a status has changed, when that can no longer be told, or when the task is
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

    /// An object without what its status, and who wrote that, says.
    private static func withoutStatus(_ object: Message) -> Message {
        var object = object
        object.objectMeta.resourceVersion = ""
        object.objectMeta.managedFields = []
        object[json: "status"] = nil
        return object
    }
}
