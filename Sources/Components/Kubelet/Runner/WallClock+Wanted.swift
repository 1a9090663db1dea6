internal import Core

extension WallClock {
    /// Runs a step of a pod's set-up that may wait for ever, and cancels it within a second once it is not wanted.
    /// - Returns: nil if it was cancelled, for that reason or after `secondsMax`.
    func run<Value: Sendable>(
        while isWanted: @escaping @Sendable () -> Bool,
        secondsMax: Int = .max,
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value? {
        try await race { () -> Value? in
            try await body()
        } against: {
            for _ in 0..<secondsMax {
                guard isWanted() else { break }
                try await self.sleep(for: .seconds(1))
            }
            return nil
        }
    }
}
