internal import Core
internal import Linux
internal import Synchronization

/// The disk usage of containers' writable layers. A layer may hold any number of files, so it is walked at most once in
/// ten seconds, however often it is queried.
///
/// State: `Mutex`.
final class WritableLayers: Sendable {
    private struct Measure {
        var at: Instant
        var usage: DirectoryUsage
    }

    private static let ageMax = Duration.seconds(10)

    private let measures = Mutex<[String: Measure]>([:])

    /// The usage of a directory. Blocking.
    func usage(of directory: String, now: Instant) -> DirectoryUsage {
        let known = self.measures.withLock { measures in
            // Those of containers that are gone go with the rest.
            measures = measures.filter { now - $0.value.at < Self.ageMax }
            return measures[directory]?.usage
        }
        if let known { return known }
        let usage = DirectoryUsage.of(directory)
        self.measures.withLock { $0[directory] = Measure(at: now, usage: usage) }
        return usage
    }
}
