package import Core

/// Detects that a process hangs, which means that it no longer runs the task that writes its heartbeat. It does no I/O.
///
/// It counts the supervisor's own checks rather than the time that has passed, so that a machine that was suspended,
/// or a node that was stopped as a whole, is not taken for hung.
package struct Watchdog {
    /// The time between two heartbeats, and the least time between two checks that count.
    package static let interval = Duration.seconds(5)
    /// The time without a heartbeat after which a process is killed.
    package static let timeoutSeconds = 120
    private static let missesMax = Int(Duration.seconds(Self.timeoutSeconds) / Self.interval)

    private var heartbeat: [String] = []
    private var lastCheck: Instant?
    private var misses = 0

    package init() {}

    /// True once the heartbeat has been the same for the whole timeout.
    package var hasExpired: Bool { self.misses >= Self.missesMax }

    /// The time for which the heartbeat has been the same; nil unless that is too long for a process that is only slow.
    package var silence: Duration? { self.misses >= Self.missesMax / 4 ? Self.interval * self.misses : nil }

    /// Takes note of the process's latest heartbeat.
    package mutating func check(_ heartbeat: [String], now: Instant) {
        guard self.lastCheck.map({ now - $0 >= Self.interval }) ?? true else { return }
        self.misses = heartbeat == self.heartbeat && self.lastCheck != nil ? self.misses + 1 : 0
        self.heartbeat = heartbeat
        self.lastCheck = now
    }
}
