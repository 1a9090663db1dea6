/// The course of a node's anonymous memory during a soak, and whether it is acceptable. Pure.
struct SoakMemory {
    /// The time after which a started node has returned what it needed only for its start.
    static let settlingTime = Duration.seconds(45)
    /// The time after the churn within which memory must come back.
    static let restTime = Duration.seconds(300)
    private static let hourlyGrowthBytesMax = 2 << 20
    private static let keptBytesMax = 15 << 20

    let idleBytes: Int
    /// One reading for each minute of the churn.
    var busyBytes: [Int] = []
    var restedBytes = 0

    /// The growth during the last hour; nil before the end of the second, because caches fill during the first.
    var hourlyGrowthBytes: Int? {
        guard self.busyBytes.count >= 120 else { return nil }
        return Self.level(atEndOf: self.busyBytes) - Self.level(atEndOf: self.busyBytes.dropLast(60))
    }

    /// The median of the last readings, since a single one depends on the pods of that moment.
    private static func level(atEndOf readings: [Int]) -> Int {
        let last = readings.suffix(11).sorted()
        return last[last.count / 2]
    }

    var summary: String {
        let growth = self.hourlyGrowthBytes.map { "; the last hour added \($0 >> 10) KiB" } ?? ""
        return "anonymous memory: \(self.idleBytes.mebibytesText) idle, \(self.restedBytes.mebibytesText) at rest"
            + growth
    }

    /// The criteria that were not met.
    var failures: [String] {
        var failures: [String] = []
        if self.hourlyGrowthBytes ?? 0 >= Self.hourlyGrowthBytesMax { failures.append("memory is still growing") }
        if self.restedBytes - self.idleBytes > Self.keptBytesMax { failures.append("memory has not come back") }
        return failures
    }
}
