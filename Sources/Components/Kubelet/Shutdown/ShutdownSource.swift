/// A source of node shutdown notifications, which inhibits the shutdown in the meantime.
protocol ShutdownSource: Sendable {
    /// Follows until cancelled. `handle` is called with true when a shutdown begins, and the shutdown waits for its
    /// return; with false when it was called off.
    /// - Throws: when it cannot follow any longer.
    func follow(_ handle: @escaping @Sendable (Bool) async -> Void) async throws
}
