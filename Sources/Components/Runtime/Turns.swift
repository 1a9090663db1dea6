/// A lock for each key. Waiters check afterwards whether the work is still needed, so that work that many callers want
/// at once is done only once.
actor Turns {
    private var waiting: [String: [CheckedContinuation<Void, Never>]] = [:]

    /// Runs `body` while holding the lock for `key`. Throws if the caller is cancelled before `body` starts.
    func run<Result: Sendable>(_ key: String, _ body: @Sendable () async throws -> Result) async throws -> Result {
        while self.waiting[key] != nil {
            await withCheckedContinuation { self.waiting[key, default: []].append($0) }
        }
        try Task.checkCancellation()
        self.waiting[key] = []
        defer { for waiter in self.waiting.removeValue(forKey: key) ?? [] { waiter.resume() } }
        return try await body()
    }
}
