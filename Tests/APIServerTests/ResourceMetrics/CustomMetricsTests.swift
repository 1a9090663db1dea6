import Core
import KubernetesAPI
import Testing
import Wire

@testable import APIServer

/// The parts of the adapter for `custom.metrics.k8s.io`; the transcript `Autoscaling/custom-metrics` scrapes pods.
struct CustomMetricsTests {
    private static let text = """
        # TYPE hits_total counter
        hits_total{code="200",path="a} \\"b"} 1e3 1700000000000
        hits_total{code="500"} 5\r
        hits_total_size 7
        hits_total{broken 9
        queue -2.5
        odd NaN
        own_total 1
        own_per_second 4
        """

    @Test(
        arguments: [
            ("hits_per_second", "", .counter(1005)), ("hits_per_second", "code=500", .counter(5)),
            ("hits_total", "", .value(1005)), ("queue", "", .value(-2.5)), ("own_per_second", "", .value(4)),
            ("hits", "", nil), ("queue", "code=500", nil), ("odd", "", nil), ("_per_second", "", nil),
        ] as [(String, String, MetricTally.Reading?)]
    )
    func seriesAreSummedHoweverTheTextIsCut(name: String, selector: String, expected: MetricTally.Reading?) throws {
        let bytes = Array(Self.text.utf8)
        for size in [1, 7, bytes.count] {
            var tally = MetricTally(name: name, selector: try LabelSelector(selector))
            for start in stride(from: 0, to: bytes.count, by: size) {
                try tally.read(Array(bytes[start...].prefix(size)))
            }
            #expect(tally.finish() == expected)
        }
    }

    @Test(arguments: [("x", 17 << 10), ("m 1\n", 10_002), ("#\n", 5 << 20)])
    func endlessAnswersAreRefused(piece: String, count: Int) throws {
        var tally = MetricTally(name: "m", selector: try LabelSelector(""))
        #expect(throws: MetricTally.TooLarge.self) {
            try tally.read(Array(String(repeating: piece, count: count).utf8))
        }
    }

    @Test func ratesAreOfRecentWindowsWithoutARestart() {
        var rates = CounterRates()
        let readings: [(second: Int, value: Double, rate: Double?)] = [
            (0, 100, nil), (0, 100, nil), (2, 110, 5), (15, 130, 2), (30, 280, 10),
            // Somebody else who asks a moment later has the same window, not one of that moment.
            (31, 290, 10),
            // The counter begins anew, and later nobody asks for long.
            (45, 3, nil), (46, 4, 1), (600, 9000, nil), (601, 9000, 0),
        ]
        for (second, value, rate) in readings {
            let now = Instant(nanosecondsSinceEpoch: 0) + .seconds(second)
            #expect(rates.rate(of: "counter", at: value, now: now)?.perSecond == rate, "at \(second)")
        }
    }

    private func target(_ change: (inout CoreV1.Pod) -> Void) -> String? {
        var pod = CoreV1.Pod {
            $0.metadata.annotations = ["prometheus.io/scrape": "true"]
            $0.spec.containers = [CoreV1.Container { $0.ports = [CoreV1.ContainerPort { $0.containerPort = 80 }] }]
            $0.status.phase = "Running"
            $0.status.podIP = "10.244.0.7"
        }
        change(&pod)
        return ScrapeTarget(pod).map { "\($0.address):\($0.port)\($0.path)" }
    }

    @Test func onlyThePodItselfIsScraped() {
        #expect(self.target { _ in } == "10.244.0.7:80/metrics")
        #expect(self.target { $0.metadata.annotations["prometheus.io/port"] = "9090" } == "10.244.0.7:9090/metrics")
        #expect(self.target { $0.metadata.annotations["prometheus.io/path"] = "/m?a=b" } == "10.244.0.7:80/m?a=b")
        #expect(self.target { $0.spec.hostNetwork = true } == nil)
        #expect(self.target { $0.status.phase = "Succeeded" } == nil)
        for address in ["127.0.0.1", "169.254.169.254", "example.org", ""] {
            #expect(self.target { $0.status.podIP = address } == nil)
        }
        for (name, value) in [
            ("scrape", "false"), ("port", "80@example.org"), ("port", "0"), ("port", "65536"), ("scheme", "file"),
            ("path", "http://example.org/"), ("path", "/ HTTP/1.1\r\nHost: other"),
        ] {
            #expect(self.target { $0.metadata.annotations["prometheus.io/\(name)"] = value } == nil, "\(value)")
        }
    }
}
