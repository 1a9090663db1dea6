internal import Core
internal import Linux
internal import Synchronization

/// The disk usage of containers' writable layers, by their directories.
///
/// A layer may hold any number of files. So it is walked in the background, and only when it is asked for. A query that
/// cannot wait for the walk gets the last result, since the same answer has the figures by which the kubelet evicts for
/// memory.
///
/// State: `Mutex`; children of `run` do the walks.
final class WritableLayers: Sendable {
    struct Layer: Sendable {
        let directory: String
        /// The layers of one pod take turns, so that it cannot occupy all threads.
        let pod: String
    }

    struct Measure: Sendable {
        let usage: DirectoryUsage
        /// The end of the walk by the wall clock, for the stats.
        let time: Instant
        /// The same by the steady clock, for the age.
        fileprivate let steadyTime: Instant
    }

    /// This is a little less than the ten seconds between two checks of the kubelet.
    private static let ageMax = Duration.seconds(8)
    /// The time after which a layer that nobody asks for is forgotten, as those of removed containers must be.
    private static let retention = Duration.seconds(600)
    private static let threads = BlockingWork.Pool("writable layers", threadsMax: 8)

    private let clock: any WallClock
    private let timeout: Duration
    private let walk: @Sendable (String) -> DirectoryUsage
    private let measures = Mutex<[String: Measure]>([:])
    private let turns = KeyedLock()
    private let requests = AsyncStream<(layers: [Layer], done: WakeupSignal)>.makeStream()

    /// - Parameters:
    ///   - timeout: the time for which a query waits for walks.
    ///   - walk: measures a directory. Blocking.
    init(
        clock: any WallClock,
        timeout: Duration = .seconds(5),
        walk: @escaping @Sendable (String) -> DirectoryUsage = DirectoryUsage.of
    ) {
        self.clock = clock
        self.timeout = timeout
        self.walk = walk
    }

    /// The last result for a layer; nil before the first.
    subscript(layer: Layer) -> Measure? { self.measures.withLock { $0[layer.directory] } }

    /// Has the layers walked whose results are old, and waits a while for that.
    func refresh(_ layers: [Layer]) async {
        let due = layers.filter(self.isDue)
        guard !due.isEmpty else { return }
        let done = WakeupSignal()
        self.requests.continuation.yield((due, done))
        await done.wait(atMost: self.timeout, on: self.clock)
    }

    /// Does the walks until cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            for await (layers, done) in self.requests.stream {
                let oldest = self.clock.steady() - Self.retention
                self.measures.withLock { $0 = $0.filter { $0.value.steadyTime > oldest } }
                group.addTask {
                    _ = await layers.mapAtOnce { layer in await self.turns.with(layer.pod) { await self.measure(layer) }
                    }
                    done.signal()
                }
            }
        }
    }

    private func isDue(_ layer: Layer) -> Bool {
        self[layer].map { self.clock.steady() - $0.steadyTime >= Self.ageMax } ?? true
    }

    private func measure(_ layer: Layer) async {
        // The walk of an earlier query may have ended meanwhile.
        guard self.isDue(layer), let usage = try? await BlockingWork.run(Self.threads, { self.walk(layer.directory) })
        else { return }
        let measure = Measure(usage: usage, time: self.clock.now(), steadyTime: self.clock.steady())
        self.measures.withLock { $0[layer.directory] = measure }
    }
}
