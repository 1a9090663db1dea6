internal import Core
internal import Synchronization

/// Counts this server's writes since the last compaction began. Much growth starts the next compaction early, and twice
/// as much holds up large writes.
///
/// That makes it rare for old versions to fill the store, which costs the built-in one all its history, and makes an
/// external etcd refuse writes. It is no guarantee, since other servers write too.
///
/// State: `Atomic`.
final class StoreGrowth: Sendable {
    /// The size from which a write waits for the compactor. Smaller ones, such as Leases and statuses, never do.
    private static let largeBytes = 16 << 10
    private static let waitMax = Duration.seconds(10)
    private static let waitInterval = Duration.milliseconds(20)

    private let bytesMax: Int64
    private let clock: any WallClock
    private let bytes = Atomic<Int64>(0)
    private let excess = WakeupSignal()

    /// - Parameter bytesMax: the growth after which a compaction is due.
    init(bytesMax: Int64, clock: any WallClock) {
        self.bytesMax = bytesMax
        self.clock = clock
    }

    /// Counts a write that the store has acknowledged.
    func add(bytes: Int64) {
        let sum = self.bytes.wrappingAdd(bytes, ordering: .relaxed)
        if (sum.oldValue..<sum.newValue).contains(self.bytesMax) { self.excess.signal() }
    }

    /// Waits until a compaction is due, and begins the count anew. Only the compactor calls it.
    func awaitNextCompaction(atMost interval: Duration) async {
        await self.excess.wait(atMost: interval, on: self.clock)
        self.bytes.store(0, ordering: .relaxed)
    }

    /// Holds up a large write while the compactor is far behind. Otherwise a quick writer would fill the store with old
    /// versions during a single pass.
    func awaitCompactor(beforeWriting bytes: Int) async throws {
        guard bytes >= Self.largeBytes, self.isCompactorBehind else { return }
        _ = try await becomesTrue(within: Self.waitMax, every: Self.waitInterval, clock: self.clock) {
            !self.isCompactorBehind
        }
    }

    private var isCompactorBehind: Bool { self.bytes.load(ordering: .relaxed) / 2 > self.bytesMax }
}
