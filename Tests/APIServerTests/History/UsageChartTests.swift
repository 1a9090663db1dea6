import Core
import Testing

@testable import APIServer

struct UsageChartTests {
    private static func time(_ minute: Int) -> Instant { Instant(nanosecondsSinceEpoch: 0) + .seconds(60 * minute) }

    /// A container that has used a fourth of a core since the minute 0.
    private static func reading(_ minute: Int) -> UsagePoint {
        UsagePoint(
            start: Self.time(0),
            time: Self.time(minute),
            processorNanoseconds: UInt64(minute) * 15_000_000_000,
            workingSetBytes: 3 << 20
        )
    }

    @Test func anHourOfSumsIsKept() {
        var chart = UsageChart()
        for minute in 1...200 {
            chart.add(["app": Self.reading(minute), "side": Self.reading(minute)], at: Self.time(minute))
        }
        #expect(chart.points.count == 60)
        #expect(
            chart.points.first == UsageChart.Point(secondsSinceEpoch: 141 * 60, millicores: 500, kibibytes: 6 << 10)
        )
        // A hundred pods may cost 2 MiB.
        #expect(chart.points.capacity * MemoryLayout<UsageChart.Point>.stride < 2048)
    }

    @Test func thePointsOfAPodThatIsGoneExpire() {
        var chart = UsageChart()
        for minute in 1...3 { chart.add(["app": Self.reading(minute)], at: Self.time(minute)) }
        chart.add([:], at: Self.time(62))
        #expect(chart.points.map(\.secondsSinceEpoch) == [180])
    }
}
