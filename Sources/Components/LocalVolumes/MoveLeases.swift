internal import Core
internal import Synchronization

/// The volumes that a running `martlet volume move` has sealed. The command renews its lease, and once it has ended,
/// however that was, the volume's reconciler gives the volume back to its pods.
///
/// State: `Mutex`.
final class MoveLeases: Sendable {
    private static let duration = Duration.seconds(10)

    private let ends = Mutex<[String: Instant]>([:])

    func renew(_ id: String, now: Instant) {
        self.ends.withLock { ends in
            ends = ends.filter { $0.value > now }
            ends[id] = now + Self.duration
        }
    }

    func release(_ id: String) { self.ends.withLock { $0[id] = nil } }

    func isHeld(_ id: String, now: Instant) -> Bool { self.ends.withLock { $0[id].map { $0 > now } ?? false } }
}
