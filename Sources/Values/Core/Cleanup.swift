/// Runs `body`, and then `cleanup`, however `body` has ended. A `defer` cannot await.
/// - Throws: the error of `cleanup`, or else that of `body`.
package func withCleanup<Value>(
    _ cleanup: () async throws -> Void,
    after body: () async throws -> Value
) async rethrows -> Value {
    let value: Value
    do {
        value = try await body()
    } catch {
        try await cleanup()
        throw error
    }
    try await cleanup()
    return value
}
