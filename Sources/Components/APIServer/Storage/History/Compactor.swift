internal import Core
internal import Logging
internal import Logs
internal import Store
internal import Synchronization

/// Compacts the store. As in Kubernetes, revisions older than one to two intervals can no longer be listed or watched
/// from. They stay in the store for as long as the history retains them, or has room for them: its
/// archive then gets copies of some. An interval ends early when much is written.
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
        while true {
            await self.history.growth.awaitNextCompaction(atMost: Self.interval)
            if Task.isCancelled { return }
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
        guard self.store.writeBlocker == nil else { return try await self.dropHistory(before: horizon) }
        let timeline = try await self.history.timeline()
        let end = max(timeline.archived.upperBound, min(horizon, timeline.affordableRevision))
        do {
            let complete = try await self.clock.withTimeout(Self.archivingTimeout, throwing: Self.timeout) {
                try await self.archive(timeline, upTo: end)
            }
            try await self.compact(at: min(horizon, complete))
        } catch is VersionArchive.Conflict {
            return
        } catch let error as StoreError where error.code == .noSpace {
            // An external etcd has no other way to say that it is full.
            return try await self.dropHistory(before: horizon)
        } catch {
            // An archive that cannot be written must not let the store fill up.
            let isExcessive = timeline.bytes / Self.excessMax > self.history.retention.bytesMax
            try await self.compact(at: min(horizon, isExcessive ? end : timeline.archived.upperBound))
            try await self.history.deleteExpired(of: timeline)
            throw error
        }
        try await self.history.deleteExpired(of: timeline)
    }

    /// Frees the space of the history, since the present needs that of a full store more than the past does.
    private func dropHistory(before horizon: Int64) async throws {
        try await self.compact(at: horizon)
        try await self.history.archive.delete()
        try await self.history.deleteExpired(of: self.history.timeline())
    }

    /// Copies the versions that a compaction at `end` must not drop, and returns the revision to compact at.
    private func archive(_ timeline: HistoryTimeline, upTo end: Int64) async throws -> Int64 {
        let archive = self.history.archive
        let index = try await archive.index(at: timeline.newest.revision)
        let complete = timeline.archived.upperBound
        // A pass that ran while the encryption keys changed may have left copies under the former ones.
        if self.history.isOn, index.hasCopy(replacedBy: timeline.beginning) {
            try await self.history.beginAnew()
            return complete
        }
        let revisions = timeline.oldest.revision..<end
        let bytesMax = self.history.retention.archiveBytesMax
        self.history.count(
            bytes: try await archive.update(index, to: revisions, complete: complete, bytesMax: bytesMax)
        )
        return end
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
            do {
                try await step()
            } catch let error as StoreError where error.code == .compacted {
                // A full store, or another API server, has compacted what the step was reading.
                try await step()
            }
            self.logger.succeeded(to: "compact the store")
        } catch {
            self.logger.failed(to: "compact the store", cause: error, logAfter: .zero, holdsUpLoop: true)
        }
    }
}
