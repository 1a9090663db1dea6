/// Finds leaked numbers: allocated but held by no Service, because a request was abandoned or its server died. Pure.
struct LeakedNumbers: Sendable {
    /// The number of consecutive checks that must find a number unused, as in Kubernetes
    /// (`numRepairsBeforeLeakCleanup`). Until then it may belong to a Service that is being created.
    static let looksMin = 3

    private var looks: [Int: Int] = [:]

    /// Records one check, and returns the numbers that may be released.
    mutating func observe(taken: Set<Int>, held: Set<Int>) -> Set<Int> {
        let known = self.looks
        self.looks = Dictionary(uniqueKeysWithValues: taken.subtracting(held).map { ($0, (known[$0] ?? 0) + 1) })
        let lost = self.looks.filter { $0.value >= Self.looksMin }.keys
        for number in lost { self.looks[number] = nil }
        return Set(lost)
    }
}
