/// A cluster's health during observation, and whether it is acceptable. Pure.
struct VitalSignsReport: Sendable {
    /// The maximum p99 latency of `livez`.
    static let livezLatencyMax = Duration.seconds(1)
    /// The soak's node is its cluster's only control plane, which renews its Lease every 30 s.
    static let renewalMax = Duration.seconds(35)

    /// The kubelet's counts of a healthy container's probes.
    struct Probes: Sendable {
        var all = 0
        var failed = 0
        /// The probes without a result, because the kubelet itself was delayed.
        var undecided = 0
    }

    /// The latencies of `livez`.
    var livez = Samples()
    var unanswered = 0
    /// The intervals between renewals of a node's Lease.
    var renewals = Samples()
    /// The number of nodes with a Lease.
    var leases = 0
    var probes = Probes()

    var lateRenewals: Int { self.renewals.values.count { $0 > Self.renewalMax } }

    /// The criteria that were not met.
    var failures: [String] {
        var failures: [String] = []
        if self.unanswered > 0 || self.livez.values.isEmpty || self.livez.percentile(0.99) > Self.livezLatencyMax {
            failures.append("livez did not answer within \(Self.livezLatencyMax.millisecondsText)")
        }
        if self.leases == 0 { failures.append("no node has a lease") }
        if self.lateRenewals > 0 { failures.append("node leases were renewed late") }
        if self.probes.failed > 0 { failures.append("probes of a healthy container failed") }
        return failures
    }

    /// The report as table rows.
    var rows: [(name: String, value: String)] {
        [
            ("livez, p50", self.livez.percentile(0.5).millisecondsText),
            ("livez, p99", self.livez.percentile(0.99).millisecondsText),
            ("livez, slowest", self.livez.percentile(1).millisecondsText),
            ("livez, not answered", "\(self.unanswered) of \(self.unanswered + self.livez.values.count)"),
            ("node leases, renewed late", "\(self.lateRenewals) of \(self.renewals.values.count)"),
            ("node leases, longest apart", self.renewals.percentile(1).millisecondsText),
            ("probes, failed", "\(self.probes.failed) of \(self.probes.all)"),
            ("probes, undecided", "\(self.probes.undecided) of \(self.probes.all)"),
        ]
    }
}
