internal import NIOCore

/// Decides when a connection has been silent for too long. The caller passes in the time.
///
/// It has three timeouts: for a request's head (a slow peer must not hold a connection), for an idle connection, and,
/// if the protocol has pings, for a silent peer (a dead connection is closed). All restart when the timer fires late,
/// because this process could not hear the peer while it was stopped or starved.
struct LivenessMachine {
    /// The timeouts; nil where one does not apply.
    struct Limits {
        var head: TimeAmount?
        var idle: TimeAmount
        var keepaliveInterval: TimeAmount?
        var keepaliveTimeout: TimeAmount
    }

    enum Action: Equatable {
        case none
        case ping
        case close(Reason)
    }

    enum Reason: String {
        case noHead = "request header timeout"
        case idle = "idle"
        case dead = "ping timeout"
    }

    /// The timer delay tolerated on a machine that is merely busy.
    private static let latenessMax = TimeAmount.seconds(1)

    private let limits: Limits
    private var lastHeard: NIODeadline
    private var awaitsHeadSince: NIODeadline?
    private var idleSince: NIODeadline?
    private var pingedAt: NIODeadline?

    init(limits: Limits, now: NIODeadline) {
        self.limits = limits
        self.lastHeard = now
        self.awaitsHeadSince = limits.head == nil ? nil : now
        self.idleSince = now
    }

    /// The next deadline for `timerFired`.
    var deadline: NIODeadline {
        var deadline = NIODeadline.distantFuture
        if let since = self.awaitsHeadSince, let head = self.limits.head { deadline = since + head }
        if let since = self.idleSince {
            deadline = min(deadline, since + self.limits.idle)
        } else if let pingedAt = self.pingedAt {
            deadline = min(deadline, pingedAt + self.limits.keepaliveTimeout)
        } else if let interval = self.limits.keepaliveInterval {
            deadline = min(deadline, self.lastHeard + interval)
        }
        return deadline
    }

    mutating func heard(now: NIODeadline) {
        self.lastHeard = now
        self.pingedAt = nil
    }

    mutating func headBegan(now: NIODeadline) {
        if self.awaitsHeadSince == nil { self.awaitsHeadSince = now }
    }

    mutating func headArrived() {
        self.awaitsHeadSince = nil
    }

    mutating func exchangesChanged(count: Int, now: NIODeadline) {
        if count > 0 {
            if self.idleSince != nil { self.lastHeard = now }
            self.idleSince = nil
        } else if self.idleSince == nil {
            self.idleSince = now
            self.pingedAt = nil
        }
    }

    private mutating func beginAnew(now: NIODeadline) {
        self.lastHeard = now
        if self.awaitsHeadSince != nil { self.awaitsHeadSince = now }
        if self.idleSince != nil { self.idleSince = now }
        if self.pingedAt != nil { self.pingedAt = now }
    }

    mutating func timerFired(now: NIODeadline) -> Action {
        guard now <= self.deadline + Self.latenessMax else {
            self.beginAnew(now: now)
            return .none
        }
        if let since = self.awaitsHeadSince, let head = self.limits.head, now >= since + head { return .close(.noHead) }
        if let since = self.idleSince { return now >= since + self.limits.idle ? .close(.idle) : .none }
        if let pingedAt = self.pingedAt {
            return now >= pingedAt + self.limits.keepaliveTimeout ? .close(.dead) : .none
        }
        guard let interval = self.limits.keepaliveInterval, now >= self.lastHeard + interval else { return .none }
        self.pingedAt = now
        return .ping
    }
}
