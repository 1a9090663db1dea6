internal import Core
internal import Logging
internal import Logs
internal import Store

/// Compacts the store: revisions older than one to two intervals can no longer be read or watched from.
struct Compactor: Sendable {
    private static let interval = Duration.seconds(300)

    let store: any KeyValueStore
    let clock: any WallClock
    let logger: Logger

    /// Compacts until the task is cancelled.
    func run() async {
        var previous: Int64?
        while (try? await self.clock.sleep(for: Self.interval)) != nil {
            do {
                let current = try await self.store.currentRevision()
                if let previous { try await self.store.compact(at: previous) }
                previous = current
                self.logger.succeeded(to: "compact the store")
            } catch {
                self.logger.failed(to: "compact the store", cause: error, patience: .zero)
            }
        }
    }
}
