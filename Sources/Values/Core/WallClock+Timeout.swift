extension WallClock {
    /// Runs `body`, and cancels it after a timeout; nil means no timeout. It always waits for `body` to end.
    /// - Returns: the result of `body`; nil if the timeout came first.
    /// - Throws: the error of `body`, or `CancellationError` if the caller is cancelled.
    @discardableResult
    package func withTimeout<Value: Sendable>(
        _ timeout: Duration?,
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value? {
        guard let timeout else { return try await body() }
        return try await race { () -> Value? in
            try await body()
        } against: {
            try await self.sleep(for: timeout)
            return nil
        }
    }

    /// Runs `body` as `withTimeout(_:_:)` does, but throws `error` if the timeout comes first.
    package func withTimeout<Value: Sendable>(
        _ timeout: Duration?,
        throwing error: any Error,
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        guard let value = try await self.withTimeout(timeout, body) else { throw error }
        return value
    }

    /// Calls `look` until it finds a value, with a pause of `interval` between the calls. It is called at least once,
    /// and is not cancelled by the timeout.
    /// - Throws: `error` if a call that ends after the timeout has found nothing, or the error of `look`.
    package func poll<Value>(
        every interval: Duration,
        timeout: Duration,
        throwing error: any Error,
        for look: () async throws -> Value?
    ) async throws -> Value {
        var found: Value?
        try await becomesTrue(within: timeout, every: interval, clock: self) {
            found = try await look()
            return found != nil
        }
        guard let found else { throw error }
        return found
    }

    /// Polls as `poll(every:timeout:throwing:for:)` does, until a condition holds.
    package func wait(
        every interval: Duration,
        timeout: Duration,
        throwing error: any Error,
        until condition: () async throws -> Bool
    ) async throws {
        guard try await becomesTrue(within: timeout, every: interval, clock: self, condition) else { throw error }
    }
}

/// Tests a condition until it holds, and at least once. Returns false if it still does not after the timeout.
/// - Throws: the error of `condition`, or `CancellationError`.
@discardableResult
package func becomesTrue(
    within timeout: Duration,
    every interval: Duration,
    clock: any WallClock = SystemWallClock(),
    _ condition: () async throws -> Bool
) async throws -> Bool {
    let deadline = clock.steady() + timeout
    while try await !condition() {
        guard clock.steady() < deadline else { return false }
        try await clock.sleep(for: interval)
    }
    return true
}
