/// Finds numbers that are taken though nothing holds them: who asked for them gave up, or its server died. Pure.
struct LeakedNumbers: Sendable {
    /// Looks in a row that must find a number so, as in Kubernetes (`numRepairsBeforeLeakCleanup`): until then it may
    /// be that of a service that is being made.
    static let looksMin = 3

    private var looks: [Int: Int] = [:]

    /// Takes note of one look; returns the numbers that may be given out again.
    mutating func observe(taken: Set<Int>, held: Set<Int>) -> Set<Int> {
        let known = self.looks
        self.looks = Dictionary(uniqueKeysWithValues: taken.subtracting(held).map { ($0, (known[$0] ?? 0) + 1) })
        let lost = self.looks.filter { $0.value >= Self.looksMin }.keys
        for number in lost { self.looks[number] = nil }
        return Set(lost)
    }
}
