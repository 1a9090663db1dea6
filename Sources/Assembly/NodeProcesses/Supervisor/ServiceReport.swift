internal import Core
internal import Reporting

/// Decides what the supervisor tells systemd, in the assignments of sd_notify(3). It does no I/O.
struct ServiceReport {
    /// The state of the node.
    enum State: Equatable {
        /// The processes with these names have not finished their start.
        case starting([String])
        case ready
        case stopping(hasFailed: Bool)
    }

    /// The time after which the unit counts as started although the node is not ready. A node may wait for other
    /// machines for any length of time, and the boot must not wait with it.
    static let startTimeout = Duration.seconds(15)

    private let start: Instant
    private let watchdogTimeout: Duration?
    private var lastPing: Instant
    private var state: State?
    private var hasSentReady = false

    init(watchdogTimeout: Duration?, now: Instant) {
        self.start = now
        self.lastPing = now
        self.watchdogTimeout = watchdogTimeout
    }

    /// Returns the assignments that are due.
    mutating func update(_ state: State, now: Instant) -> [String] {
        var assignments = [String]()
        var isUp = true
        let status: [String]
        switch state {
        case .starting(let names):
            status = ["STATUS=Waiting for \(names.joined(separator: ", ")); \(command: .status) says why"]
            isUp = now - self.start >= Self.startTimeout
        case .ready: status = ["STATUS=Ready"]
        case .stopping(let hasFailed):
            status = ["STOPPING=1", "STATUS=Stopping"]
            // systemd takes an exit before READY for a failure, and would undo `martlet stop`.
            isUp = !hasFailed
        }
        if isUp, !self.hasSentReady {
            assignments.append("READY=1")
            self.hasSentReady = true
        }
        if state != self.state { assignments += status }
        self.state = state
        if let timeout = self.watchdogTimeout, now - self.lastPing >= timeout / 4 {
            assignments.append("WATCHDOG=1")
            self.lastPing = now
        }
        return assignments
    }
}
