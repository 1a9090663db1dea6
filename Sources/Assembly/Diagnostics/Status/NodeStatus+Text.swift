internal import ClusterPKI
internal import Core
internal import KubernetesClient
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision

// The screen of `martlet status`. It does no I/O.
extension NodeStatus {
    /// The number of nodes that are listed. Those that need attention are named in any case.
    private static let nodesMax = 10
    /// The number of sleeping workloads that are listed.
    private static let sleepingMax = 5

    var lines: [String] {
        let uptime = self.startedAt.map { " for \(TextColumns.age(max(0, self.time &- $0)))" } ?? ""
        let state = self.process.map { "running\(uptime) (process \($0))" } ?? "stopped"
        let rows = self.sections.flatMap { title, lines in
            lines.enumerated().map { [$0.offset == 0 ? title : "", $0.element] }
        }
        let ending =
            self.attention.isEmpty
            ? ["Nothing needs attention."] : ["Needs attention:"] + self.attention.flatMap(\.lines)
        return ["\(self.name) (\(self.address)), \(self.role), \(self.version): \(state)", ""]
            + TextColumns(rows: rows).lines + [""] + ending
    }

    private var sections: [(title: String, lines: [String])] {
        let components = self.components.map { "\($0.failure == nil ? "✓" : "✗") \($0.name)" }
        let grid = stride(from: 0, to: components.count, by: 4).map { Array(components[$0...].prefix(4)) }
        let privileges = self.components.compactMap { process in process.privileges.map { [process.name, $0.summary] } }
        let memory = self.components.compactMap { process in
            process.anonymousBytes.map { "\(process.name) \($0 >> 20) MiB" }
        }
        let nodes = self.nodes.prefix(Self.nodesMax).map {
            [$0.name, ([$0.isReady ? "Ready" : "NotReady"] + $0.pressures).joined(separator: ","), $0.version]
        }
        let total = "\(self.nodes.count(where: \.isReady)) of all \(self.nodes.count) are ready"
        let manifests = (self.manifests ?? [:]).sorted { $0.key < $1.key }.map { file, count in
            [file, count == 1 ? "1 object" : "\(count) objects"]
        }
        let ports = (self.publishedPorts ?? []).map {
            ["\($0.failure == nil ? "✓" : "✗") \($0.mapping.place)", "to the nodes' port \($0.mapping.nodePort)"]
        }
        let backups = [self.text(self.lastBackup), self.lastBackup?.summary].compactMap(\.self)
        let isWorker = self.role == NodeRole.worker.rawValue
        return [
            ("components", TextColumns(rows: grid).lines),
            (
                "without root",
                self.host.userDirectory.map { ["has users and PIDs of its own, and /var in \($0)"] } ?? []
            ),
            ("privileges", TextColumns(rows: privileges).lines),
            ("memory", memory.isEmpty ? [] : ["anonymous: " + memory.joined(separator: ", ")]),
            ("API", self.process == nil ? [] : [self.apiFailure == nil ? "ready" : "does not serve"]),
            ("store", TextColumns(rows: self.store.map(Self.row)).lines),
            ("history", self.history.map { [self.text($0)] } ?? []),
            ("volumes", self.volumes?.lines ?? []),
            ("dashboard", self.dashboard.map { [$0] } ?? []),
            ("OCI runtime", self.ociRuntime.map { [$0] } ?? []),
            ("bundle", self.host.bundle.map { [$0] } ?? []),
            ("nodes", TextColumns(rows: nodes).lines + (self.nodes.count > Self.nodesMax ? [total] : [])),
            ("sleeping", (self.sleeping ?? []).abridged(to: Self.sleepingMax)),
            ("published", TextColumns(rows: ports).lines),
            ("certificates", [false, true].compactMap(self.firstExpiry)),
            ("manifests", TextColumns(rows: manifests).lines),
            ("last backup", isWorker && self.lastBackup == nil ? [] : backups),
            ("last crash", [self.text(self.lastCrash)]),
            ("disks", self.host.disks.map { "\($0.freeBytes >> 20) MiB free at \($0.path)" }),
            ("firewall", [self.host.firewalls.joined(separator: ", ").nonEmpty ?? "none"]),
            ("HTTP proxy", [self.host.httpProxy ?? "none"]),
            ("checked", TextColumns(rows: self.checkedRows).lines),
            ("pods", self.pods.map { $0.isEmpty ? ["none"] : TextColumns(rows: $0.map(Self.row)).lines } ?? []),
        ]
    }

    private var checkedRows: [[String]] {
        let checks = (self.loops.map { [Self.check(of: $0)] } ?? []) + (self.checks ?? [])
        return checks.map { ["\($0.outcome.symbol) \($0.name)", $0.outcome == .failed ? "" : $0.detail] }
    }

    private static func check(of loops: [LoopHealth]) -> CheckResult {
        guard !loops.isEmpty else { return CheckResult("loops", skipped: "none has reported yet") }
        var check = CheckResult("loops", "none of \(loops.count) is stuck", finding: nil)
        if loops.contains(where: \.isStuck) { check.outcome = .failed }
        return check
    }

    private static func row(_ member: MemberReport) -> [String] {
        let part = member.isLeader ? "leader" : member.isLearner ? "learner" : "follower"
        let tenths = member.sizeBytes.map { $0 / ((1 << 20) / 10) }
        return [member.name, member.failure == nil ? part : "silent", tenths.map { "\($0 / 10).\($0 % 10) MiB" } ?? ""]
    }

    private static func row(_ pod: Pod) -> [String] {
        let containers = pod.containers.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
        return ["\(pod.namespace)/\(pod.name)", containers.joined(separator: ", ").nonEmpty ?? "no containers"]
    }

    private func firstExpiry(ofAuthorities: Bool) -> String? {
        let certificates = self.certificates.filter { $0.isAuthority == ofAuthorities }
        guard let first = certificates.min(by: { $0.notAfter < $1.notAfter }) else { return nil }
        let rest = first.notAfter &- self.time
        return
            "the first \(ofAuthorities ? "CA " : "")\(rest < 0 ? "has expired" : "expires in \(TextColumns.age(rest))")"
            + " (\(first.name))"
    }

    private func text(_ history: History) -> String {
        guard history.retentionSeconds > 0 else { return "off" }
        let reach = TextColumns.age(max(0, self.time &- history.begin))
        let limits = "\(TextColumns.age(history.retentionSeconds)) and \(history.maxBytes >> 20) MiB"
        return "reaches back \(reach) and takes \(history.bytes >> 20) MiB; its limits are \(limits)"
    }

    private func text(_ record: FileRecord?) -> String {
        guard let record else { return "none" }
        let note = record.isGone == true ? ", which is no longer there" : ""
        return "\(TextColumns.age(max(0, self.time &- record.time))) ago: \(record.path)\(note)"
    }
}
