internal import Core
internal import Synchronization

/// The volumes whose deletion was refused because they were mounted. A claim is gone seconds before a pod that was
/// deleted by force has let go of its volume, and the kubelet must not evict others for room that is about to be free.
///
/// State: `Mutex`.
final class RefusedDeletions: Sendable {
    /// The time after its first rejection for which a deletion is expected to succeed. A mount may also stay for ever.
    /// The reclaimer's backoff leads to a try after 10.2 seconds, which this includes.
    private static let timeout = Duration.seconds(12)

    private let deadlines = Mutex<[String: Instant]>([:])

    func add(_ id: String, now: Instant) { self.deadlines.withLock { $0[id] = $0[id] ?? now + Self.timeout } }

    func remove(_ id: String) { self.deadlines.withLock { $0[id] = nil } }

    /// Waits until those that are known now have succeeded, or are no longer expected to.
    func awaitAll(on clock: any WallClock) async throws {
        for (id, deadline) in self.deadlines.withLock({ $0 }) {
            while clock.steady() < deadline, self.deadlines.withLock({ $0[id] != nil }) {
                try await clock.sleep(for: .milliseconds(100))
            }
        }
    }
}
