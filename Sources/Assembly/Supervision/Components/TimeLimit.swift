internal import Blocking
internal import Core
internal import Reporting

/// The time after which a server counts as silent for `martlet status`.
package let probeTimeLimit = Duration.seconds(4)

/// Runs `body`. After the limit, cancels it and throws an error with the message.
package func withTimeLimit<Result: Sendable>(
    _ limit: Duration = probeTimeLimit,
    message: String? = nil,
    _ body: @escaping @Sendable () async throws -> Result
) async throws -> Result {
    let error = BootstrapError(.notReady, message ?? "no answer within \(limit.components.seconds) s")
    return try await SystemWallClock().withTimeout(limit, throwing: error, body)
}

/// Runs a blocking call that may never return, as on a share whose server is away. A cancelled caller leaves it behind.
package func abandonable<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
    let (answers, answer) = AsyncThrowingStream.makeStream(of: Value.self)
    Task {
        do {
            answer.yield(try await BlockingWork.run(.common, body))
        } catch {
            answer.finish(throwing: error)
        }
    }
    for try await value in answers { return value }
    throw CancellationError()
}
