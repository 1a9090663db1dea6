internal import Core
internal import KubernetesAPI
internal import Transport

/// Logs requests according to the audit policy.
struct AuditTrail: Sendable {
    let policy: AuditPolicy
    let log: AuditLog
    let clock: any WallClock

    /// Logs the `RequestReceived` stage of an authenticated request. Returns nil if the request is not audited.
    func begin(_ request: ServerRequest, _ peer: PeerIdentity) -> AuditRecord? {
        let verdict = self.policy.verdict(for: request)
        guard verdict.level > .none else { return nil }
        let record = AuditRecord(request: request, peer: peer, verdict: verdict)
        self.write(record, stage: .requestReceived, response: nil)
        return record
    }

    /// Logs the `ResponseStarted` stage: the headers of a long-running response have been sent.
    func started(_ record: AuditRecord, _ response: ServerResponse) {
        self.write(record, stage: .responseStarted, response: response)
    }

    /// Logs the `ResponseComplete` stage: the response is complete or was aborted.
    func complete(_ record: AuditRecord, _ response: ServerResponse) {
        guard record.complete() else { return }
        self.write(record, stage: .responseComplete, response: response)
    }

    /// Logs a request that failed authentication.
    func refuse(_ request: ServerRequest, peer: PeerIdentity, response: ServerResponse) {
        let verdict = self.policy.verdict(for: request)
        guard verdict.level > .none else { return }
        self.write(
            AuditRecord(request: request, peer: peer, verdict: verdict),
            stage: .responseStarted,
            response: response
        )
    }

    private func write(_ record: AuditRecord, stage: AuditV1.Stage, response: ServerResponse?) {
        guard !record.verdict.omittedStages.contains(stage) else { return }
        self.log.write(record.line(stage, response, now: self.clock.now()))
    }
}
