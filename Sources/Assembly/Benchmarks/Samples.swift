/// Measured durations and their statistics.
struct Samples {
    private(set) var values: [Duration] = []

    init() {}

    /// Creates samples from existing measurements, which it sorts.
    init(_ values: [Duration]) {
        self.values = values.sorted()
    }

    mutating func append(_ value: Duration) {
        self.values.append(value)
    }

    /// Returns the nearest-rank percentile for a share between 0 and 1; zero if there are no values.
    func percentile(_ share: Double) -> Duration {
        let sorted = self.values.sorted()
        guard !sorted.isEmpty else { return .zero }
        let rank = Int((share * Double(sorted.count)).rounded(.up))
        return sorted[min(max(rank, 1), sorted.count) - 1]
    }

    /// "p50 12.3 ms, p99 20.0 ms".
    var summary: String {
        "p50 \(self.percentile(0.5).millisecondsText), p99 \(self.percentile(0.99).millisecondsText)"
    }
}

extension Int {
    /// "12.3 MiB".
    var mebibytesText: String { "\(Double(self) / 1_048_576, decimals: 1) MiB" }
}

extension Duration {
    var seconds: Double {
        let (seconds, attoseconds) = self.components
        return Double(seconds) + Double(attoseconds) / 1e18
    }

    /// "12.3 ms".
    var millisecondsText: String { "\(self.seconds * 1_000, decimals: 1) ms" }
}

extension DefaultStringInterpolation {
    /// A number in fixed-point notation: `"\(0.5, decimals: 2)"` is `0.50`.
    mutating func appendInterpolation(_ value: Double, decimals: Int) {
        let scale = repeatElement(10, count: decimals).reduce(1, *)
        guard let scaled = Int(exactly: (abs(value) * Double(scale)).rounded()) else {
            return self.appendInterpolation(value)
        }
        self.appendLiteral("\(value < 0 ? "-" : "")\(scaled / scale)")
        if decimals > 0 { self.appendLiteral(".\(String(scale + scaled % scale).dropFirst())") }
    }
}

extension Samples {
    /// Repeats each step in a task of its own, and returns the durations of all repetitions.
    /// - Parameters:
    ///   - steps: each is given the number of its repetitions so far.
    ///   - goesOn: is given that number and the time, before each repetition.
    static func durations(
        of steps: [@Sendable (Int) async throws -> Void],
        while goesOn: @escaping @Sendable (Int, ContinuousClock.Instant) -> Bool
    ) async throws -> [Duration] {
        try await withThrowingTaskGroup(of: [Duration].self) { group in
            for step in steps {
                group.addTask {
                    var values: [Duration] = []
                    var began = ContinuousClock.now
                    while goesOn(values.count, began) {
                        try await step(values.count)
                        let now = ContinuousClock.now
                        values.append(now - began)
                        began = now
                    }
                    return values
                }
            }
            return try await group.reduce([], +)
        }
    }
}
