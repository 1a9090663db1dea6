internal import Core
internal import Logging
internal import Logs
internal import Store
internal import Synchronization

/// Compacts the store. As in Kubernetes, revisions older than one to two intervals can no longer be listed or watched
/// from. They stay in the store for as long as the history retains them, or has room for them: its
/// archive then gets copies of some.
struct Compactor: Sendable {
    static let interval = Duration.seconds(300)
    private static let archivingTimeout = Duration.seconds(600)
    private static let timeout = StoreError(.unavailable, "archiving the history takes too long")
    /// The multiple of its limit of size at which the history is compacted even if it cannot be archived.
    private static let excessMax: Int64 = 2

    let history: StoreHistory
    let clock: any WallClock
    let logger: Logger

    private var store: any KeyValueStore { self.history.store }

    /// Compacts until the task is cancelled.
    func run() async {
        if self.history.isOn { await self.attempt { try await self.resume() } }
        var previous: Int64?
        while (try? await self.clock.sleep(for: Self.interval)) != nil {
            await self.attempt {
                let current = try await self.store.currentRevision()
                self.history.mark(current)
                if let previous { try await self.compact(horizon: previous) }
                previous = current
            }
        }
    }

    /// Takes up the history where the last run of the server left it.
    func resume() async throws {
        let timeline = try await self.history.timeline()
        let horizon = timeline.point(at: timeline.newest.time - Self.interval * 2)
        self.history.horizon.store(horizon?.revision ?? 0, ordering: .relaxed)
        self.history.mark(timeline.newest.revision)
    }

    /// Drops what lies before `horizon`, unless the history retains it.
    func compact(horizon: Int64) async throws {
        self.history.horizon.store(horizon, ordering: .relaxed)
        // The present needs the space of a store that is full more than the past does.
        guard self.store.writeObstacle == nil else { return try await self.compact(at: horizon) }
        let timeline = try await self.history.timeline()
        let end = max(timeline.archived.upperBound, min(horizon, timeline.affordableRevision))
        do {
            let complete = try await self.clock.withTimeout(Self.archivingTimeout, throwing: Self.timeout) {
                try await self.archive(timeline, upTo: end)
            }
            try await self.compact(at: min(horizon, complete))
        } catch is VersionArchive.Conflict {
            return
        } catch  where timeline.bytes / Self.excessMax > self.history.retention.bytesMax {
            // An archive that cannot be written must not let the store fill up.
            try await self.compact(at: min(horizon, end))
            throw error
        }
        try await self.history.deleteExpired(of: timeline)
    }

    /// Copies the versions that a compaction at `end` must not drop, and returns the revision to compact at.
    private func archive(_ timeline: HistoryTimeline, upTo end: Int64) async throws -> Int64 {
        let archive = self.history.archive
        let index = try await archive.index(at: timeline.newest.revision)
        let complete = timeline.archived.upperBound
        let hasFormerKeys = index.hasCopy(replacedBy: timeline.beginning)
        let revisions = hasFormerKeys ? complete..<complete : timeline.oldest.revision..<end
        let bytesMax = self.history.retention.archiveBytesMax
        self.history.count(
            bytes: try await archive.update(index, to: revisions, complete: complete, bytesMax: bytesMax)
        )
        // Otherwise the history would retain the deleted copies, which are under a former encryption key.
        if hasFormerKeys { try await self.history.beginAnew() }
        return revisions.upperBound
    }

    private func compact(at revision: Int64) async throws {
        do {
            try await self.store.compact(at: revision)
        } catch let error as StoreError where error.code == .compacted {
            // Nothing has expired since the last time, or another API server came first.
        }
    }

    private func attempt(_ step: () async throws -> Void) async {
        do {
            try await step()
            self.logger.succeeded(to: "compact the store")
        } catch {
            self.logger.failed(to: "compact the store", cause: error, logAfter: .zero)
        }
    }
}
