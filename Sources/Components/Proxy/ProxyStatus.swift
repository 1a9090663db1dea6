internal import Core
internal import Transport

/// The proxy's health and metrics, in kube-proxy's terms. Pure.
struct ProxyStatus: Sendable {
    /// The time that a change may wait for the kernel before the proxy is unhealthy.
    private static let syncTimeout = Duration.seconds(60)
    private static let bounds = Histogram.bounds(from: 0.001, factor: 2, count: 15)
    private static let programmingBounds: [Double] = {
        let seconds = Array(1..<60) + Array(stride(from: 60, to: 120, by: 5)) + stride(from: 120, through: 300, by: 30)
        return [0.25, 0.5] + seconds.map { Double($0) }
    }()

    /// The changes to objects of one kind.
    struct Changes {
        var total = 0
        var pending = 0
    }

    /// The IP families that are served. One table has the rules of both, so each reports the same syncs.
    var families = [IPFamily.ipv4]
    var services = Changes()
    var endpoints = Changes()
    var failures = 0
    var deletedConnections: [IPFamily: Int] = [:]
    /// The durations of the searches for stale conntrack entries.
    var sweeps = Histogram(bounds: Self.bounds)
    /// False while the node is being deleted: load balancers then drain it.
    var isNodeEligible = true
    /// The answers of `/healthz` and `/livez`, counted by their status.
    private var answers: [String: [Int: Int]] = [:]
    private var lastQueued: Instant?
    private var lastSynced: Instant?
    /// The steady time since which a change has been waiting to be synced.
    private var waitingSince: Instant?
    private var durations = (
        all: Histogram(bounds: Self.bounds), full: Histogram(bounds: Self.bounds),
        partial: Histogram(bounds: Self.bounds)
    )
    private var programming = Histogram(bounds: Self.programmingBounds)

    /// Records that a change is waiting to be synced to the kernel.
    mutating func didQueue(now: Instant, steady: Instant) {
        self.lastQueued = now
        if self.waitingSince == nil { self.waitingSince = steady }
    }

    /// Records a completed sync.
    mutating func didSync(in duration: Duration, isFull: Bool, now: Instant) {
        self.lastSynced = now
        self.waitingSince = nil
        self.services.pending = 0
        self.endpoints.pending = 0
        let seconds = duration / .seconds(1)
        self.durations.all.record(seconds)
        if isFull { self.durations.full.record(seconds) } else { self.durations.partial.record(seconds) }
    }

    /// Records that the changes of pods and Services that were made at these times have reached the kernel.
    mutating func didProgram(changesAt times: some Sequence<Instant>, now: Instant) {
        for time in times { self.programming.record(now - time) }
    }

    /// Records that no sync was needed after all.
    mutating func didFindNoChange() {
        self.waitingSince = nil
    }

    func isHealthy(at steady: Instant) -> Bool {
        self.waitingSince.map { steady - $0 < Self.syncTimeout } ?? true
    }

    /// The answer of the health port; only `/healthz`, not `/livez`, fails for a node that is being deleted.
    mutating func answer(_ path: String, now: Instant, steady: Instant) -> PageServer.Page {
        guard path == "/healthz" || path == "/livez" else { return .notFound }
        let isForBalancers = path == "/healthz"
        let isHealthy = self.isHealthy(at: steady)
        let status = isHealthy && (self.isNodeEligible || !isForBalancers) ? 200 : 503
        self.answers[path, default: [:]][status, default: 0] += 1
        let updated = #""lastUpdated":"\#(Self.text(self.lastSynced))""#
        let health = #""healthy":\#(isHealthy)"#
        let families = self.families.map { #""\#($0.rawValue)":{\#(updated),\#(health)}"# }.sorted()
        var members = [updated, #""currentTime":"\#(Self.text(now))""#]
        if isForBalancers { members.append(#""nodeEligible":\#(self.isNodeEligible)"#) }
        members += [health, #""status":{\#(families.joined(separator: ","))}"#]
        let text = "{\(members.joined(separator: ","))}"
        return .init(status: status, contentType: "application/json", text: text)
    }

    func writeMetrics(to writer: inout MetricsWriter) {
        let prefix = "kubeproxy_sync_proxy_rules"
        for (name, kind, histogram) in [
            ("", "any", self.durations.all), ("_full", "a full", self.durations.full),
            ("_partial", "a partial", self.durations.partial),
        ] {
            let help = "Latency of \(kind) sync of the rules, in seconds."
            writer.add("kubeproxy_sync\(name)_proxy_rules_duration_seconds", help, self.byFamily { _ in histogram })
        }
        writer.add(
            "kubeproxy_network_programming_duration_seconds",
            "Time from a change of a pod or a Service to its rules.",
            self.byFamily { _ in self.programming }
        )
        for (name, event, instant) in [("", "done", self.lastSynced), ("_queued", "queued", self.lastQueued)] {
            let seconds = Double(instant?.nanosecondsSinceEpoch ?? 0) / 1e9
            let values = self.byFamily { _ in seconds }
            writer.add("\(prefix)_last\(name)_timestamp_seconds", .gauge, "Time of the last sync \(event).", values)
        }
        for (name, changes) in [("service", self.services), ("endpoint", self.endpoints)] {
            writer.add("\(prefix)_\(name)_changes_total", .counter, "Changes of \(name)s.", changes.total)
            writer.add("\(prefix)_\(name)_changes_pending", .gauge, "Changes of \(name)s not synced.", changes.pending)
        }
        let failures = self.byFamily { _ in self.failures }
        writer.add("\(prefix)_nftables_sync_failures_total", .counter, "Failed syncs.", failures)
        writer.add(
            "kubeproxy_conntrack_reconciler_sync_duration_seconds",
            "Latency of a search for stale conntrack entries, in seconds.",
            self.byFamily { _ in self.sweeps }
        )
        writer.add(
            "kubeproxy_conntrack_reconciler_deleted_entries_total",
            .counter,
            "Stale conntrack entries deleted.",
            self.byFamily { self.deletedConnections[$0] ?? 0 }
        )
        for name in ["healthz", "livez"] {
            let counts = (self.answers["/\(name)"] ?? [:]).sorted { $0.key < $1.key }
                .map { (MetricsWriter.label("code", "\($0.key)"), $0.value) }
            writer.add("kubeproxy_proxy_\(name)_total", .counter, "Answers of /\(name) by HTTP status.", counts)
        }
    }

    private func byFamily<Value>(_ value: (IPFamily) -> Value) -> [(labels: String, Value)] {
        self.families.map { (MetricsWriter.label("ip_family", $0.rawValue), value($0)) }
    }

    /// A time in RFC 3339, to the second.
    private static func text(_ instant: Instant?) -> String {
        TimeText.encode(seconds: instant?.secondsSinceEpoch ?? TimeText.range.lowerBound)
    }
}
