package import Core
package import Linux
internal import Synchronization

/// The disk usage of directories that pods fill, such as writable layers and emptyDirs.
///
/// Such a directory may hold any number of files. So it is walked in the background, and only when it is asked for. A
/// query that cannot wait for the walk gets the last result, since the same answer has the figures of all other pods.
///
/// State: `Mutex`; children of `run` do the walks.
package final class DirectorySizes: Sendable {
    /// A directory, with the pod that fills it.
    package struct Directory: Sendable {
        package let path: String
        /// The directories of one pod take turns, so that it cannot occupy all threads.
        package let pod: BlockingWork.Pod

        package init(_ path: String, of pod: BlockingWork.Pod) {
            self.path = path
            self.pod = pod
        }
    }

    /// The result of a walk.
    package struct Measure: Sendable {
        package let usage: DirectoryUsage
        /// The end of the walk by the wall clock, for stats.
        package let time: Instant
        /// The same by the steady clock, for the age.
        fileprivate let steadyTime: Instant
    }

    private struct Request {
        let directories: [Directory]
        /// The steady time after which a walk must have ended.
        let oldest: Instant
        let done = WakeupSignal()
    }

    /// The time after which a directory that nobody asks for is forgotten, as those of removed pods must be.
    private static let retention = Duration.seconds(600)

    private let clock: any WallClock
    private let ageMax: Duration
    private let timeout: Duration
    private let walk: @Sendable (Directory) async -> DirectoryUsage?
    private let measures = Mutex<[String: Measure]>([:])
    private let turns = KeyedLock()
    private let requests = AsyncStream<Request>.makeStream()

    /// - Parameters:
    ///   - ageMax: the age from which a result is measured anew.
    ///   - timeout: the time for which a query waits for walks.
    ///   - walk: measures a directory, or returns nil if it does not answer.
    package init(
        clock: any WallClock,
        ageMax: Duration,
        timeout: Duration = .seconds(5),
        walk: @escaping @Sendable (Directory) async -> DirectoryUsage?
    ) {
        self.clock = clock
        self.ageMax = ageMax
        self.timeout = timeout
        self.walk = walk
    }

    /// The last result for a directory; nil before the first, and if it does not answer.
    package subscript(path: String) -> Measure? { self.measures.withLock { $0[path] } }

    /// Has the directories walked whose results are old, and waits a while for that.
    package func refresh(_ directories: [Directory]) async {
        let oldest = self.clock.steady() - self.ageMax
        let request = Request(directories: directories.filter { self.isDue($0, oldest: oldest) }, oldest: oldest)
        guard !request.directories.isEmpty else { return }
        self.requests.continuation.yield(request)
        await request.done.wait(atMost: self.timeout, on: self.clock)
    }

    /// Does the walks until cancelled.
    package func run() async {
        var nextSweep = self.clock.steady() + Self.retention
        await withDiscardingTaskGroup { group in
            for await request in self.requests.stream {
                group.addTask { await self.serve(request) }
                let now = self.clock.steady()
                guard now >= nextSweep else { continue }
                self.measures.withLock { $0 = $0.filter { $0.value.steadyTime > now - Self.retention } }
                nextSweep = now + Self.retention
            }
        }
    }

    private func serve(_ request: Request) async {
        _ = await request.directories.mapAtOnce { directory in
            await self.turns.with(directory.pod.uid) { await self.measure(directory, oldest: request.oldest) }
        }
        request.done.signal()
    }

    private func isDue(_ directory: Directory, oldest: Instant) -> Bool {
        self[directory.path].map { $0.steadyTime <= oldest } ?? true
    }

    private func measure(_ directory: Directory, oldest: Instant) async {
        // The walk of an earlier query may have ended meanwhile.
        guard self.isDue(directory, oldest: oldest) else { return }
        let usage = await self.walk(directory)
        let measure = usage.map { Measure(usage: $0, time: self.clock.now(), steadyTime: self.clock.steady()) }
        self.measures.withLock { $0[directory.path] = measure }
    }
}
