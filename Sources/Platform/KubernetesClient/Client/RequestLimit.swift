/// A time limit for work that has none of its own.
enum RequestLimit {
    /// Returns the result of `body`; nil if `limit` passes first, which cancels it.
    static func run<Result: Sendable>(within limit: Duration?, _ body: @escaping @Sendable () async throws -> Result)
        async throws -> Result?
    {
        guard let limit else { return try await body() }
        return try await withThrowingTaskGroup(of: Result?.self) { group in
            group.addTask { try await body() }
            group.addTask {
                try await SystemWallClock().sleep(for: limit)
                return nil
            }
            defer { group.cancelAll() }
            return try await group.next() ?? nil
        }
    }
}
