package import Core
package import Logging

extension StoreError {
    /// The pause before a request is repeated.
    private static let retryPause = Duration.milliseconds(250)

    /// Runs `body` again for as long as the store times out, has no leader or is overloaded, and logs each failure.
    ///
    /// It is for startup steps, which have no client that could retry. A request that timed out may have taken effect,
    /// so `body` must be safe to repeat. Other errors are thrown, and so is cancellation.
    package static func retrying<Value>(
        clock: any WallClock,
        logger: Logger,
        _ body: () async throws -> Value
    ) async throws -> Value {
        while true {
            do {
                return try await body()
            } catch let error as StoreError where [.unavailable, .notLeader, .tooManyRequests].contains(error.code) {
                logger.warning("store request failed, retrying", metadata: [LogKey.error: "\(error)"])
                try await clock.sleep(for: Self.retryPause)
            }
        }
    }
}
