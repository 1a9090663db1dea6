internal import Core
internal import Linux
internal import Synchronization

/// The memory that an API server may spend on its caches. It follows the machine's memory.
///
/// Whatever does not fit is made again from the store, so the budget decides the cost of an answer, not its content.
struct CacheBudget: Sendable {
    /// The part of the budget that one kind of cache has. State: `Mutex`.
    final class Share: Sendable {
        let bytesMax: Int
        private let used = Mutex(0)

        init(bytesMax: Int) { self.bytesMax = bytesMax }

        var usedBytes: Int { self.used.withLock { $0 } }
        /// Negative if the share is overdrawn.
        var freeBytes: Int { self.bytesMax - self.usedBytes }

        /// Counts bytes if they fit, and returns whether they did.
        func take(_ bytes: Int) -> Bool {
            self.used.withLock { used in
                guard used + bytes <= self.bytesMax else { return false }
                used += bytes
                return true
            }
        }

        /// Counts bytes whether or not they fit.
        func overdraw(_ bytes: Int) { self.used.withLock { $0 += bytes } }

        func give(_ bytes: Int) { self.used.withLock { $0 -= bytes } }
    }

    /// The share of `ListCache`.
    let lists: Share
    /// The share of the stored objects in the windows of all watch caches.
    let watches: Share
    /// The share of the compressed OpenAPI documents.
    let openAPI: Share

    init(bytesMax: Int = MachineMemory.fit(128 << 20)) {
        self.lists = Share(bytesMax: bytesMax / 2)
        self.watches = Share(bytesMax: bytesMax / 4)
        self.openAPI = Share(bytesMax: bytesMax / 4)
    }

    func write(to writer: inout MetricsWriter) {
        let shares = [("list", self.lists), ("openapi", self.openAPI), ("watch", self.watches)]
            .map { name, share in (labels: MetricsWriter.label("cache", name), share: share) }
        let used = shares.map { ($0.labels, $0.share.usedBytes) }
        let limits = shares.map { ($0.labels, $0.share.bytesMax) }
        writer.add("martlet_apiserver_cache_bytes", .gauge, "The approximate size of a cache.", used)
        writer.add("martlet_apiserver_cache_limit_bytes", .gauge, "The size up to which a cache grows.", limits)
    }
}
