package import Core
package import Logging
internal import Logs

extension StoreError {
    /// The pause before a request is repeated.
    private static let retryPause = Duration.milliseconds(250)

    /// Runs `body` again for as long as the store times out, has no leader or is overloaded, and logs that.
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
                let value = try await body()
                logger.succeeded(to: "send a request to the store")
                return value
            } catch let error as StoreError where [.unavailable, .notLeader, .tooManyRequests].contains(error.code) {
                logger.failed(to: "send a request to the store", cause: error, logAfter: .zero)
                try await clock.sleep(for: Self.retryPause)
            }
        }
    }
}
