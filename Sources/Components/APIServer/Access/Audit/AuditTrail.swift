internal import Core
internal import Transport

/// Writes requests down as the policy says.
struct AuditTrail: Sendable {
    let policy: AuditPolicy
    let log: AuditLog
    let clock: any WallClock

    /// A request has come and its sender is known; nil when nothing of it is written down.
    func begin(_ request: ServerRequest, _ peer: PeerIdentity) -> AuditRecord? {
        let verdict = self.policy.verdict(for: request)
        guard verdict.level > .none else { return nil }
        let record = AuditRecord(request: request, peer: peer, verdict: verdict)
        self.write(record, stage: .requestReceived, response: nil)
        return record
    }

    /// The head of an answer that goes on for long is out.
    func started(_ record: AuditRecord, _ response: ServerResponse) {
        self.write(record, stage: .responseStarted, response: response)
    }

    /// The answer is complete, or broken off.
    func complete(_ record: AuditRecord, _ response: ServerResponse) {
        guard record.complete() else { return }
        self.write(record, stage: .responseComplete, response: response)
    }

    /// A request whose sender nobody knows.
    func refuse(_ request: ServerRequest, peer: PeerIdentity, response: ServerResponse) {
        let verdict = self.policy.verdict(for: request)
        guard verdict.level > .none else { return }
        self.write(
            AuditRecord(request: request, peer: peer, verdict: verdict),
            stage: .responseStarted,
            response: response
        )
    }

    private func write(_ record: AuditRecord, stage: AuditStage, response: ServerResponse?) {
        guard !record.verdict.omittedStages.contains(stage) else { return }
        self.log.write(record.line(stage, response, now: self.clock.now()))
    }
}
