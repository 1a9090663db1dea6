/// Runs two tasks until one of them ends, cancels the other, and waits for that to end too.
/// - Returns: the result of the task that ended first.
/// - Throws: the error of the task that ended first. That of the other is dropped.
package func race<Value: Sendable>(
    _ first: @escaping @Sendable () async throws -> Value,
    against second: @escaping @Sendable () async throws -> Value
) async throws -> Value {
    try await withThrowingTaskGroup(of: Value.self) { group in
        group.addTask { try await first() }
        group.addTask { try await second() }
        defer { group.cancelAll() }
        guard let value = try await group.next() else { throw CancellationError() }
        return value
    }
}

/// Runs two tasks that cannot fail until one of them ends, cancels the other, and waits for that to end too.
package func race(_ first: @escaping @Sendable () async -> Void, against second: @escaping @Sendable () async -> Void)
    async
{
    await withTaskGroup(of: Void.self) { group in
        group.addTask { await first() }
        group.addTask { await second() }
        await group.next()
        group.cancelAll()
    }
}
