internal import Core
package import Logging
internal import Logs
internal import MVCC
internal import Synchronization

/// A watch cache for a key range of a remote store. An API server on an etcd cluster reads from it.
///
/// One watch keeps the cache up to date, and all local watches are served from it. For the newest state, the store is
/// asked only for its revision, provided that the cache has reached it. Reads that the cache cannot answer go to the
/// store.
package final class CachedStore: Sendable {
    private struct State {
        /// The cached data; nil while there is no watch on the store.
        var copy: StoreCopy?
        var watch: StoreWatch?
        /// The newest revision that was written through this cache.
        var written: Int64 = 0
    }

    private static let pauseAfterFailure = Duration.milliseconds(200)
    /// The interval at which an idle cache is advanced to the store's revision.
    private static let progressInterval = Duration.seconds(5)

    let base: any KeyValueStore
    private let range: (start: [UInt8], end: [UInt8])
    private let logger: Logger
    private let state = Mutex(State())

    /// A cache of the keys from `start` to before `end` in `base`; nothing is copied yet.
    package init(_ base: any KeyValueStore, start: [UInt8], end: [UInt8], logger: Logger) {
        self.base = base
        self.range = (start, end)
        self.logger = logger
    }

    /// Copies what the store holds, then keeps up with it while `body` runs.
    package func run(_ body: () async throws -> Void) async throws {
        let watch = try await self.fill()
        try await withThrowingTaskGroup(of: Void.self) { group in
            defer { group.cancelAll() }
            group.addTask { await self.follow(watch) }
            group.addTask {
                while true {
                    try await SystemWallClock().sleep(for: Self.progressInterval)
                    self.state.withLock { $0.watch }?.requestProgress()
                }
            }
            try await body()
        }
    }

    /// Copies everything as it is at one revision; returns the watch of what follows.
    private func fill() async throws -> StoreWatch {
        var values = SortedValues()
        let (start, end) = self.range
        let revision = try await self.base.visit(start: start, end: end) { values.set($0) }
        let watch = try await self.base.watch(start: start, end: end, from: revision + 1)
        let copy = StoreCopy(values, of: KeyRange(key: start, rangeEnd: end), at: revision)
        self.state.withLock { state in
            state.copy = copy
            state.watch = watch
        }
        return watch
    }

    private func follow(_ first: StoreWatch) async {
        var next: StoreWatch? = first
        while !Task.isCancelled {
            do {
                let watch = if let next { next } else { try await self.fill() }
                next = nil
                self.logger.succeeded(to: "watch etcd")
                defer { watch.cancel() }
                for try await batch in watch { try self.state.withLock { try $0.copy?.take(batch) } }
            } catch {
                if Task.isCancelled { break }
                self.logger.failed(to: "watch etcd", cause: error, logAfter: .zero)
            }
            self.drop()
            try? await SystemWallClock().sleep(for: Self.pauseAfterFailure)
        }
        self.drop()
    }

    /// Discards the cached data and ends its watches with an error, so that their clients restart them.
    private func drop() {
        let copy = self.state.withLock { state in
            defer {
                state.copy = nil
                state.watch = nil
            }
            return state.copy
        }
        copy?.hub.end(StoreError(.unavailable, "the etcd cache has lost its watch"))
    }

    /// Records a write's revision, which later reads must reflect.
    func note(written revision: Int64) {
        self.state.withLock { $0.written = max($0.written, revision) }
    }

    /// Records a compaction, after which older revisions are no longer served.
    func note(compacted revision: Int64) {
        self.state.withLock { $0.copy?.compact(at: revision) }
    }

    /// Calls `body` with the cached data, if there is any and it covers the range.
    /// - Parameter body: also receives the newest revision that was written through this cache.
    func withCopy<Result>(of range: KeyRange, _ body: (StoreCopy, _ written: Int64) -> Result?) -> Result? {
        self.state.withLock { state in
            guard let copy = state.copy, copy.range.contains(range.start), copy.range.reachesEnd(of: range) else {
                return nil
            }
            return body(copy, state.written)
        }
    }
}

extension KeyRange {
    /// True if a range that starts within this one also ends within it.
    fileprivate func reachesEnd(of range: KeyRange) -> Bool {
        switch (self.end, range.end) {
        case (.unbounded, _), (_, .single): true
        case (.before(let own), .before(let end)): !own.lexicographicallyPrecedes(end)
        case (.single, _), (.before, .unbounded): false
        }
    }
}
