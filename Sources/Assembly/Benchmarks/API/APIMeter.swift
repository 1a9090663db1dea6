/// Measures a row's elapsed time and the server's resource usage, from the meter's creation on.
struct APIMeter {
    private let target: APITarget
    private let start = ContinuousClock.now
    private let used: Duration

    init(_ target: APITarget) {
        self.target = target
        target.meter?.resetPeak()
        self.used = target.meter?.processorTime() ?? .zero
    }

    /// - Parameter operations: the number of requests, or of delivered events.
    func readings(operations: Int, _ latencies: [Duration]) -> [Reading] {
        var readings = [Reading(measure: Reading.rate, value: Double(operations) / (.now - self.start).seconds)]
        if let meter = self.target.meter {
            readings.append(.time("CPU", (meter.processorTime() - self.used) / max(operations, 1)))
            readings.append(.memory("peak RSS", bytes: meter.peakResidentBytes()))
        }
        return latencies.isEmpty ? readings : readings + Reading.percentiles(Samples(latencies))
    }
}
