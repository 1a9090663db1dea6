internal import Core
internal import Synchronization

/// A request's client warnings and audit annotations. Duplicates from a retried write count once.
final class RequestNotes: Sendable {
    private struct State {
        var warnings = WarningList()
        var annotations: [String: String] = [:]
        var audit: AuditRecord?
        var excusedTime = Duration.zero
        var isRejected = false
    }

    /// The request's ID in the audit log.
    let auditID: String
    private let state = Mutex(State())

    init(auditID: String = "") {
        self.auditID = auditID
    }

    /// The request's audit record, if it is audited.
    var audit: AuditRecord? { self.state.withLock { $0.audit } }

    func audit(_ record: AuditRecord?) {
        self.state.withLock { $0.audit = record }
    }

    /// The warnings, in the order in which they were first added.
    var warnings: [String] { self.state.withLock { $0.warnings.texts } }
    var annotations: [String: String] { self.state.withLock { $0.annotations } }

    /// The time spent in admission webhooks and in the queues of flow control, which is not the server's own latency.
    var excusedTime: Duration { self.state.withLock { $0.excusedTime } }
    /// True if flow control has rejected the request.
    var isRejected: Bool { self.state.withLock { $0.isRejected } }

    /// Runs `body`, and adds its duration to `excusedTime`.
    func excusing<Result>(_ body: () async throws -> Result) async rethrows -> Result {
        let start = SystemWallClock().steady()
        defer { self.state.withLock { $0.excusedTime += SystemWallClock().steady() - start } }
        return try await body()
    }

    func reject() { self.state.withLock { $0.isRejected = true } }

    func warn(_ text: String) { self.state.withLock { $0.warnings.add(text) } }

    func annotate(_ key: String, _ value: String) {
        self.state.withLock { $0.annotations[key] = value }
    }
}
