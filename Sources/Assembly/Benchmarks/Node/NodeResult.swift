/// The measurements of one container runtime.
struct NodeResult {
    let name: String
    var sandbox = Samples()
    var container = Samples()
    var exec = Samples()
    var removal = Samples()
    var pull = Samples()
    /// The machine's CPU time, summed over all measured pod lifecycles.
    var processor = Duration.zero
    var lives = 0
    var together: (count: Int, duration: Duration) = (0, .zero)
    /// The mean proportional memory of a shim while the pods of `together` run.
    var shimBytes = 0
    var residentBytes = 0
    var anonymousBytes = 0

    init(name: String) { self.name = name }

    mutating func add(_ life: NodePod.Life, processor: Duration) {
        self.sandbox.append(life.sandbox)
        self.container.append(life.container)
        self.exec.append(life.exec)
        self.removal.append(life.removal)
        self.processor += processor
        self.lives += 1
    }

    /// Prints each runtime's results, and the ratios of the last runtime to the first.
    static func compare(_ results: [NodeResult], _ report: (String) -> Void) {
        let rows: [(title: String, samples: KeyPath<NodeResult, Samples>)] = [
            ("RunPodSandbox", \.sandbox), ("CreateContainer and StartContainer", \.container), ("ExecSync", \.exec),
            ("stop and remove", \.removal), ("PullImage of 32 MiB", \.pull),
        ]
        for row in rows {
            report(row.title)
            for result in results { report("  \(result.name): \(result[keyPath: row.samples].summary)") }
            for share in [0.5, 0.99] {
                self.ratio(results, title: "p\(Int(share * 100))", report: report) {
                    $0[keyPath: row.samples].percentile(share).seconds
                }
            }
        }
        report("processor time of a pod's life")
        for result in results { report("  \(result.name): \(result.processorOfLife.millisecondsText)") }
        self.ratio(results, title: "time", report: report) { $0.processorOfLife.seconds }
        report("\(results.last?.together.count ?? 0) pods at once, CRI alone")
        for result in results {
            report(
                "  \(result.name): \(result.together.duration.millisecondsText), "
                    + "\(result.shimBytes.mebibytesText) PSS a shim, "
                    + "runtime \(result.residentBytes.mebibytesText) resident, "
                    + "\(result.anonymousBytes.mebibytesText) anonymous"
            )
        }
        self.ratio(results, title: "time", report: report) { $0.together.duration.seconds }
        self.ratio(results, title: "shim", report: report) { Double($0.shimBytes) }
        self.ratio(results, title: "runtime", report: report) { Double($0.residentBytes) }
    }

    private var processorOfLife: Duration { self.processor / max(self.lives, 1) }

    private static func ratio(
        _ results: [NodeResult],
        title what: String,
        report: (String) -> Void,
        value: (NodeResult) -> Double
    ) {
        guard results.count == 2, value(results[0]) > 0 else { return }
        let ratio = value(results[1]) / value(results[0])
        report("  \(results[1].name) to \(results[0].name): \(what) x\(ratio, decimals: 2)")
    }
}
