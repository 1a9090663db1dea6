internal import NodeConfiguration
internal import NodeState
internal import Reporting

// The judgement of the store's members. It does no I/O.
extension NodeStatus {
    var storeFindings: [Finding] {
        guard self.process != nil else { return [] }
        // The servers of an external etcd go by their URLs.
        guard !self.store.contains(where: { $0.name.contains("://") }) else {
            return self.store.compactMap { member in
                (member.failure ?? member.alarms.first).map {
                    let what = "the etcd at \(member.name) is not healthy"
                    return Finding(.etcdUnhealthy, what, cause: $0, remedy: "see that etcd's log")
                }
            }
        }
        let silence = self.silenceFindings
        // Members that lack a leader add nothing to the finding that names the silent ones.
        let errors = self.store.compactMap(self.finding(ofAnswering:)).filter {
            $0.kind != .quorumLost || silence.isEmpty
        }
        return silence + errors
    }

    private var silenceFindings: [Finding] {
        let silent = self.store.filter { $0.failure != nil && $0.name != self.name }
        let returns = silent.map { RemedyStep(action: .restoreMachine, node: $0.name) }
        let clocks = silent.lazy.map(Self.clockSteps).first { !$0.isEmpty } ?? []
        let names = silent.map(\.name)
        // This member serves no client until it has had a quorum, so its own silence does not count.
        let hasMajority = (self.store.count - silent.count) * 2 > self.store.count
        // A silent learner looks like a voter, but the others keep their leader without it.
        guard silent.isEmpty || hasMajority || self.store.contains(where: \.knowsLeader) else {
            let recovery = [
                self.remedies.martlet(.recover), .run("kubectl delete node \(names.joined(separator: " "))"),
            ]
            return [
                Finding(
                    .quorumLost,
                    "the store has no quorum without \(names.joined(separator: " and "))",
                    cause: silent.first?.failure,
                    steps: clocks + returns + recovery.map { $0.only(if: .machineLost) }
                )
            ]
        }
        return self.store.compactMap { member in
            guard let failure = member.failure else { return nil }
            let own = [RemedyStep.wait("wait while Martlet restarts it; \(command: .logs()) says what has happened")]
            let steps = member.name == self.name ? own : Self.clockSteps(for: member) + Self.bringBack(member.name)
            return Finding(
                .memberSilent,
                "the store's member \(member.name) does not answer",
                cause: failure,
                steps: steps
            )
        }
    }

    /// Returns the steps for both clocks if a member is silent because a certificate seems invalid to either side.
    private static func clockSteps(for member: MemberReport) -> [RemedyStep] {
        let reasons = ["certificate has expired or is not yet valid", "remote error: tls: "]
        return reasons.contains { member.failure?.contains($0) == true } ? Self.setClocks(hereAndOn: member.name) : []
    }

    /// Returns the steps for another machine that does not answer.
    static func bringBack(_ node: String) -> [RemedyStep] {
        let text = "start or reconnect \(node), or run \(command: .status) there if it is up"
        let removal = RemedyStep.run("kubectl delete node \(node)").only(if: .machineLost)
        return [RemedyStep(action: .restoreMachine, node: node, text: text), removal]
    }

    private func finding(ofAnswering member: MemberReport) -> Finding? {
        let name = "the store's member \(member.name)"
        let room = RemedyStep(
            action: .deleteObjects,
            text: "delete objects that you do not need, or raise store.quotaBytes"
        )
        if member.isDamaged {
            let cause = member.alarms.joined(separator: "; ")
            return Finding(.storeDamaged, "\(name) has damaged values", cause: cause, steps: self.repairSteps(member))
        }
        if let alarm = member.spaceAlarm {
            // All members repeat an alarm.
            guard self.store.first(where: { $0.spaceAlarm != nil })?.name == member.name else { return nil }
            // A full disk raises the same alarm, and has a finding of its own on its machine.
            let isOverQuota = self.store.contains(where: self.isNearQuota)
            let space = RemedyStep.wait("free space on the control plane whose disk is full; writes then go on")
            guard isOverQuota, let quota = self.storeQuotaBytes else {
                return Finding(.storeFull, "the store refuses writes", cause: alarm, steps: [space])
            }
            return Finding(
                .storeFull,
                "the store refuses writes",
                cause: "it has reached its quota of \(quota >> 20) MiB",
                steps: [room]
            )
        }
        if let error = member.alarms.first {
            guard !member.knowsLeader else {
                // All members repeat the alarm of a damaged one, which has its own finding if it answers.
                guard !self.store.contains(where: \.isDamaged) else { return nil }
                let remedy = "run \(command: .status) on the control plane that it names"
                return Finding(.storeDamaged, "\(name) reports an error", cause: error, remedy: remedy)
            }
            let step = RemedyStep.wait("fix the other findings; the members then elect a leader by themselves")
            return Finding(.quorumLost, "\(name) reports an error", cause: error, steps: [step])
        }
        guard self.isNearQuota(member), let size = member.sizeBytes, let quota = self.storeQuotaBytes else {
            return nil
        }
        return Finding(.storeFull, "\(name) uses \(size >> 20) MiB of its quota of \(quota >> 20)", steps: [room])
    }

    private func isNearQuota(_ member: MemberReport) -> Bool {
        guard let size = member.sizeBytes, let quota = self.storeQuotaBytes else { return false }
        return size > quota / 10 * 9
    }

    /// Returns the steps for a member with damaged values.
    private func repairSteps(_ member: MemberReport) -> [RemedyStep] {
        if let sponsor = self.store.first(where: { $0.isSound && $0.knowsLeader }) {
            return self.remedies.rejoin(member.name == self.name ? nil : member.name, through: sponsor.name)
        }
        return [.manual("delete or replace the objects that it names"), self.remedies.restore.only(if: .dataLost)]
    }
}
