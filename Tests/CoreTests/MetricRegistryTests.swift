import Core
import Testing

struct MetricRegistryTests {
    private let registry = MetricRegistry()

    private var lines: [String] {
        var writer = MetricsWriter()
        self.registry.write(to: &writer)
        return writer.text.split(separator: "\n").map { String($0) }
    }

    @Test func aFamilyThatIsDeclaredAgainGoesOnCounting() {
        for _ in 0..<2 { self.registry.counter("b_total", help: "B.", labels: ["x", "y"]).add(to: ["1", "\"\\\n"]) }
        _ = self.registry.gauge("a", help: "A.")
        _ = self.registry.gauge("without_series", help: "None.", labels: ["x"])
        #expect(
            self.lines == [
                "# HELP a A.", "# TYPE a gauge", "a 0", "# HELP b_total B.", "# TYPE b_total counter",
                #"b_total{x="1",y="\"\\\n"} 2"#,
            ]
        )
    }

    @Test func bucketsAreCumulativeAndSpelledAsInGo() {
        let histogram = self.registry.histogram("h", help: "H.", bounds: [0, 1e-8, 0.5, 604_800, 1e6, 2_592_000])
        histogram.record(Duration.milliseconds(500))
        histogram.record(Duration.seconds(-1))
        histogram.record(3e6)
        #expect(
            Array(self.lines.dropFirst(2)) == [
                #"h_bucket{le="0"} 1"#, #"h_bucket{le="1e-08"} 1"#, #"h_bucket{le="0.5"} 2"#,
                #"h_bucket{le="604800"} 2"#, #"h_bucket{le="1e+06"} 2"#, #"h_bucket{le="2.592e+06"} 2"#,
                #"h_bucket{le="+Inf"} 3"#, "h_sum 3000000.5", "h_count 3",
            ]
        )
    }

    @Test func seriesAndCollectorsCanBeRemoved() {
        let gauge = self.registry.gauge("g", help: "G.", labels: ["pod"])
        for pod in ["a", "b"] { gauge.set(7, for: [pod]) }
        self.registry.collect("c") { $0.add("c", .gauge, "C.", 1) }
        #expect(self.lines.filter { !$0.hasPrefix("#") } == ["c 1", #"g{pod="a"} 7"#, #"g{pod="b"} 7"#])
        gauge.removeAll { labels, _ in labels == ["a"] }
        self.registry.collect("c", nil)
        #expect(self.lines.filter { !$0.hasPrefix("#") } == [#"g{pod="b"} 7"#])
    }
}
