internal import Blocking
internal import Core

/// The time after which a server counts as silent for `martlet status`.
let probeTimeLimit = Duration.seconds(4)

/// Runs `body`. After the limit, cancels it and throws an error with the complaint.
package func withTimeLimit<Result: Sendable>(
    _ limit: Duration = probeTimeLimit,
    complaint: String? = nil,
    _ body: @escaping @Sendable () async throws -> Result
) async throws -> Result {
    try await withThrowingTaskGroup(of: Result.self) { group in
        group.addTask { try await body() }
        group.addTask {
            try await SystemWallClock().sleep(for: limit)
            throw BootstrapError(.notReady, complaint ?? "no answer within \(limit.components.seconds) s")
        }
        defer { group.cancelAll() }
        guard let result = try await group.next() else { throw CancellationError() }
        return result
    }
}

/// Runs a blocking call that may never return, as on a share whose server is away. A cancelled caller leaves it behind.
func abandonable<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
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
