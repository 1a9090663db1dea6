/// Lets one caller at a time work on the same thing. The others wait and then see whether it is still to be done, so
/// that what many want at once is made once.
actor Turns {
    private var waiting: [String: [CheckedContinuation<Void, Never>]] = [:]

    /// Runs the body when nobody else's is at work on the key. Throws when the caller is cancelled before.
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
