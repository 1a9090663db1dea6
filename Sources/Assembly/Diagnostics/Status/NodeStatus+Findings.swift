internal import ClusterPKI
internal import Core
internal import KubernetesClient
internal import Lifecycle
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision

// The judgement of a status. It does no I/O.
extension NodeStatus {
    /// A crash needs attention for this long.
    private static let crashSeconds: Int64 = 3600
    /// The time that a backup may take after it has become due.
    private static let backupGraceSeconds: Int64 = 900
    private static let expiryWarningSeconds: Int64 = 30 * 86_400
    /// The time that a kubelet's request for a serving certificate may take.
    private static let approvalSeconds: Int64 = 30
    /// The time after a start in which a silent node still counts as ready.
    private static let nodeGraceSeconds: Int64 = 60
    private static let setClock = "timedatectl set-ntp true"

    /// Returns all that needs attention, with causes before their effects.
    /// - Parameter reported: the components' own findings, which may explain why pods are stuck.
    func findings(including reported: [Finding] = []) -> [Finding] {
        self.host.findings + self.unheardFindings + self.clockFindings + self.certificateFindings + self.diskFindings
            + self.storeFindings + self.supervisorFindings + self.componentFindings + self.nodeFindings + reported
            + self.podFindings + self.loopFindings + (self.checks ?? []).flatMap(\.findings) + self.recordFindings
    }

    /// True if the API says that this node is ready.
    var isReady: Bool { self.nodes.contains { $0.name == self.name && $0.isReady } }

    /// One finding for the loops that wait for the same thing. Without the API, nearly all of them do.
    private var loopFindings: [Finding] {
        guard self.apiFailure == nil else { return [] }
        let restart = "run \(command: .stop()) and \(command: .up(.detach)), which leaves the pods running"
        let groups = Dictionary(grouping: (self.loops ?? []).filter(\.isStuck), by: \.blocker).values
        return groups.sorted { $0[0].name < $1[0].name }.map { loops in
            let names = loops.map(\.name).abridged
            let age = TextColumns.age(max(0, self.time &- (loops.compactMap(\.stuckSince).min() ?? self.time)))
            return Finding(
                .loopStuck,
                "\(names) \(loops.count == 1 ? "has" : "have") made no progress for \(age)",
                cause: loops[0].blocker,
                steps: [.wait("fix any other findings first, and see \(command: .logs()); if it lasts, " + restart)]
            )
        }
    }

    private var supervisorFindings: [Finding] {
        if let pid = self.process, self.isSupervisorStopped == true {
            let what = "the supervisor is stopped, so nothing is restarted and no stuck loop is reported"
            return [Finding(.componentUnhealthy, what, steps: [.run("kill -CONT \(pid)")])]
        }
        guard let path = self.damagedLoopRecord else { return [] }
        let step = RemedyStep.run("rm \(path)")
        return [Finding(.checkFailed, "the loops cannot be checked", cause: "their record is damaged", steps: [step])]
    }

    private var diskFindings: [Finding] {
        guard let path = self.hungDirectory else { return [] }
        let cause = "its disk has not answered for \(HungDisk.timeout.components.seconds) s; `dmesg` may say why"
        let step = RemedyStep(action: .restoreDisk, path: path)
        return [Finding(.diskHung, "nothing can be written in \(path)", cause: cause, steps: [step])]
    }

    private var componentFindings: [Finding] {
        guard self.process != nil else {
            return [Finding(.stopped, "Martlet is not running", steps: [self.remedies.start])]
        }
        let restart = "Martlet restarts it when it ends, or has hung for \(Watchdog.timeoutSeconds) s"
        var findings = self.components.compactMap { component in
            component.failure.map {
                Finding(
                    .componentUnhealthy,
                    "\(component.name) is unhealthy",
                    cause: $0,
                    steps: [.wait("see \(command: .logs()); " + restart)]
                )
            }
        }
        if self.host.uplink == nil {
            findings.append(
                Finding(
                    .addressLost,
                    "no link has the node's address \(self.address)",
                    cause: "the machine has lost it, or has got another",
                    steps: self.host.lostAddressRemedy.map { [.manual($0)] } ?? []
                )
            )
        }
        guard let failure = self.apiFailure else { return findings + self.servingFindings + self.deletionFindings }
        // A full store fails the API's readiness check, although reads and deletions work.
        let isFull = self.store.contains { $0.spaceAlarm != nil }
        if isFull, failure.contains(MemberReport.spaceAlarmName) { return findings }
        let what = "the API does not serve"
        guard self.role == NodeRole.worker.rawValue else {
            return findings + [
                Finding(
                    .apiUnavailable,
                    what,
                    cause: failure,
                    steps: [.wait("fix the other findings first; then see \(command: .logs())")]
                )
            ]
        }
        // A worker's components wait for the API, so that they are the effect here.
        guard !self.distrustsServer else {
            let cause = "the cluster was restored from a backup with another CA, or rotated it while this node was away"
            let steps = self.remedies.rejoinAsWorker(trustsNewCA: true)
            return [Finding(.credentialsInvalid, "this node does not know the API's CA", cause: cause, steps: steps)]
        }
        let remedy = "run \(command: .status) on a control plane, and check that its firewall lets this machine in"
        return [Finding(.apiUnavailable, what, cause: failure, steps: [.wait(remedy)])] + findings
    }

    private var deletionFindings: [Finding] {
        guard self.isNodeDeleted else { return [] }
        let removal = self.remedies.removal
        let cause = "it was deleted, or is not in a restored backup. If it is to stay away, run \(command: removal)"
        return [
            Finding(.nodeDeleted, "the cluster has no Node \(self.name)", cause: cause, steps: self.remedies.restart)
        ]
    }

    private var servingFindings: [Finding] {
        guard self.awaitsServingCertificate, let start = self.startedAt, self.time &- start > Self.approvalSeconds
        else { return [] }
        return [
            Finding(
                .servingCertificateMissing,
                "the kubelet has no serving certificate, so that logs, exec and metrics fail for this node",
                cause:
                    "its request was denied or is pending, as it is for a name or address that another node has, "
                    + "or its file was lost in the last minute",
                remedy:
                    "\(command: .logs("kubelet")) or `kubectl describe csr` says which; "
                    + "--node-ip chooses other addresses"
            )
        ]
    }

    private var nodeFindings: [Finding] {
        self.nodes.flatMap { node in
            let pressures = node.pressures.map {
                Finding(
                    .nodePressure,
                    "the node \(node.name) has \($0)",
                    remedy: "see `kubectl describe node \(node.name)`"
                )
            }
            guard !node.isReady else { return pressures }
            let steps = node.name == self.name ? [.wait("see \(command: .logs("kubelet"))")] : Self.bringBack(node.name)
            return [
                Finding(.nodeNotReady, "the node \(node.name) is not ready", cause: node.message.nonEmpty, steps: steps)
            ]
        }
    }

    private var podFindings: [Finding] {
        guard let pods = self.stuckPods, let first = pods.max(by: { $0.seconds < $1.seconds }) else { return [] }
        let names = pods.map(\.name).joined(separator: ", ")
        return [
            Finding(
                .podStuck,
                pods.count == 1 ? "the pod \(names) is stuck" : "\(pods.count) pods are stuck: \(names)",
                cause: "a share or disk does not answer: \(first.name) has waited \(TextColumns.age(first.seconds)) "
                    + "to \(first.activity)",
                remedy: "bring its server or disk back; `findmnt` lists the mounts, and other pods are not affected"
            )
        ]
    }

    /// Returns the seconds by which the Lease of another node, which counts as ready, is too new or (below 0) too old.
    /// Such a node renews its Lease every half minute at least.
    private func leaseSkew(of node: Node) -> Int64? {
        guard node.isReady, node.name != self.name, let skew = node.renewedAt.map({ $0 &- self.time }) else {
            return nil
        }
        return skew.magnitude > ServerGreeting.clockSkewSecondsMax ? skew : nil
    }

    /// True if a node's Lease is old, and this node has started too recently to tell why.
    private func isUnheardOf(_ node: Node) -> Bool {
        guard let skew = self.leaseSkew(of: node), let start = self.startedAt else { return false }
        return skew < 0 && self.time &- start < Self.nodeGraceSeconds
    }

    private var unheardFindings: [Finding] {
        self.nodes.filter(self.isUnheardOf).map { node in
            Finding(
                .nodeNotReady,
                "the node \(node.name) has not reported since this one started",
                cause: "the store has its state from before a restore or an outage",
                steps: [.wait("wait a minute, after which it has reported or counts as not ready")]
            )
        }
    }

    private var clockFindings: [Finding] {
        func offset(_ seconds: Int64) -> String {
            "\(TextColumns.age(Int64(clamping: seconds.magnitude))) \(seconds > 0 ? "ahead of" : "behind")"
        }
        let cause = "one of the two has no time synchronization; certificates and tokens then seem invalid"
        var findings = self.nodes.compactMap { node -> Finding? in
            guard let skew = self.leaseSkew(of: node), !self.isUnheardOf(node) else { return nil }
            let what = "the clock of the node \(node.name) is \(offset(skew)) this machine's"
            return Finding(.clockWrong, what, cause: cause, steps: Self.setClocks(hereAndOn: node.name))
        }
        if let skew = self.clockSkewSeconds, skew.magnitude > ServerGreeting.clockSkewSecondsMax {
            let other = self.role == NodeRole.worker.rawValue ? "control plane's" : "other control planes'"
            let what = "this machine's clock is \(offset(skew)) the \(other)"
            findings.append(Finding(.clockWrong, what, cause: cause, steps: Self.setClocks(hereAndOn: nil)))
        }
        guard let early = self.certificates.first(where: { $0.notBefore > self.time }) else { return findings }
        let what = "this machine's clock is \(offset(self.time &- early.notBefore)) the certificate \(early.name)"
        let reason = "the clock is wrong now, or was when the certificate was issued"
        let steps = [RemedyStep(action: .setClock, text: Self.setClock)] + self.renewal.map { $0.only(if: .clockRight) }
        return findings + [Finding(.clockWrong, what, cause: reason, steps: steps)]
    }

    /// Returns the steps for two clocks that differ, since neither machine can tell which one is wrong.
    /// - Parameter node: the other machine; nil for the control planes.
    static func setClocks(hereAndOn node: String?) -> [RemedyStep] {
        var other = RemedyStep(action: .setClock, node: node, text: "do the same on \(node ?? "the control planes")")
        other.isOnControlPlane = node == nil ? true : nil
        return [RemedyStep(action: .setClock, text: "run `\(Self.setClock)` here"), other]
    }

    /// The steps that give this node new certificates.
    private var renewal: [RemedyStep] {
        self.role == NodeRole.worker.rawValue
            ? self.remedies.rejoinAsWorker() : [self.remedies.martlet(.renewCertificates)]
    }

    private var certificateFindings: [Finding] {
        self.certificates.compactMap { certificate in
            // Certificates are renewed with a third of their life left, or a tenth for a kubelet's.
            let rest = certificate.notAfter &- self.time
            guard rest < min((certificate.notAfter &- certificate.notBefore) / 15, Self.expiryWarningSeconds) else {
                return nil
            }
            let when = rest < 0 ? "expired \(TextColumns.age(0 &- rest)) ago" : "expires in \(TextColumns.age(rest))"
            return Finding(
                .certificateExpiring,
                "the certificate \(certificate.name) \(when)",
                cause: certificate.isAuthority ? nil : "the node was off when it was due, or the clock is wrong",
                steps: certificate.isAuthority ? [.manual("rotate it: see `martlet certs --help`")] : self.renewal
            )
        }
    }

    private var recordFindings: [Finding] {
        var findings: [Finding] = []
        if let crash = self.lastCrash, (0..<Self.crashSeconds).contains(self.time &- crash.time) {
            findings.append(
                Finding(
                    .crashed,
                    "a process crashed \(TextColumns.age(self.time - crash.time)) ago",
                    cause: crash.summary,
                    remedy: "see \(crash.path); unless it was killed, please report it with \(command: .supportBundle)"
                )
            )
        }
        guard let interval = self.backupIntervalSeconds, let start = self.startedAt else { return findings }
        let due = max(start, self.lastBackup.map { $0.time &+ interval } ?? 0)
        guard self.time &- due > Self.backupGraceSeconds else { return findings }
        let what = "the scheduled backup is \(TextColumns.age(self.time &- due)) overdue"
        let cause = "its directory is full or cannot be written, or its key cannot be read"
        return findings + [
            Finding(.backupOverdue, what, cause: cause, remedy: "\(command: .backup()) shows the error")
        ]
    }
}
