package import Core
internal import Glibc
internal import Linux
package import Logging
internal import Synchronization

/// The log of a process: its destination and format, and the limits that all its loggers share.
///
/// State: `Mutex`, which is not held while a line is written.
package final class LogSink: Sendable {
    /// The kind of a line, which is limited apart from other kinds.
    struct Topic: Hashable {
        let component: String
        let text: String
    }

    /// The number of warnings and errors with one message that a component may log in a minute.
    static let repeatsPerMinuteMax = 20
    private static let topicsMax = 1000

    let clock: any WallClock
    let levels: LogLevelFile?
    private let format: LogFormat
    private let hasPriorities: Bool
    private let write: @Sendable ([UInt8]) -> Void
    private let allowances = Mutex<[Topic: LogAllowance]>([:])
    private let trackers = Mutex<[Topic: FailureTracker]>([:])

    /// True if standard error is connected to systemd's journal, as systemd.exec(5) says to find out.
    package static var isJournalConnected: Bool {
        var status = stat()
        guard let stream = CurrentProcess.environment("JOURNAL_STREAM"), fstat(STDERR_FILENO, &status) == 0 else {
            return false
        }
        return stream == "\(status.st_dev):\(status.st_ino)"
    }

    /// Creates a log.
    /// - Parameters:
    ///   - levels: the level that another process may set, which overrides those of the loggers.
    ///   - hasPriorities: true to begin each line with its syslog priority, which the journal takes off again.
    ///   - write: takes each line. By default it goes to standard error.
    package init(
        format: LogFormat = .text,
        levels: LogLevelFile? = nil,
        hasPriorities: Bool = LogSink.isJournalConnected,
        clock: any WallClock = SystemWallClock(),
        write: (@Sendable ([UInt8]) -> Void)? = nil
    ) {
        self.format = format
        self.levels = levels
        self.hasPriorities = hasPriorities
        self.clock = clock
        self.write = write ?? { StandardStream.write($0, to: STDERR_FILENO) }
    }

    /// Returns a logger that writes here. The metadata `LogKey.component` changes its component.
    package func logger(component: String, level: Logger.Level = .notice) -> Logger {
        Logger(label: component) { LineLogHandler(sink: self, component: $0, level: level) }
    }

    /// Writes a line, unless it is a warning or an error that has come too often.
    func log(_ message: String, level: Logger.Level, component: String, fields: [String: String]) {
        guard level >= .warning else { return self.put(message, level: level, component: component, fields: fields) }
        let topic = Topic(component: component, text: message)
        let now = self.clock.steady()
        let suppressed = self.allowances.withLock { all in
            if all.count >= Self.topicsMax { all = [:] }
            return all[topic, default: LogAllowance(linesMax: Self.repeatsPerMinuteMax)].take(now: now)
        }
        guard let suppressed else { return }
        var fields = fields
        if suppressed > 0 { fields["suppressed"] = "\(suppressed)" }
        self.put(message, level: level, component: component, fields: fields)
    }

    /// Writes a line, whatever its level and however often it has come.
    package func put(_ message: String, level: Logger.Level, component: String, fields: [String: String] = [:]) {
        let now = self.clock.now()
        let line = self.format.line(time: now, level: level, component: component, message: message, fields: fields)
        self.write(self.hasPriorities ? Array("<\(Self.priority(of: level))>".utf8) + line : line)
    }

    /// Records a failure in the tracker of its activity.
    func fail(_ object: String, in topic: Topic, cause: String, logAfter: Duration) -> FailureTracker.Report? {
        let now = self.clock.steady()
        return self.trackers.withLock {
            $0[topic, default: FailureTracker()].fail(object, cause: cause, logAfter: logAfter, now: now)
        }
    }

    /// Takes an object out of the tracker of an activity. The object is only evaluated if that has failures.
    func end(_ object: () -> String, in topic: Topic) -> FailureTracker.Report? {
        guard self.trackers.withLock({ $0[topic]?.isEmpty == false }) else { return nil }
        let object = object()
        let now = self.clock.steady()
        return self.trackers.withLock { trackers in
            defer { trackers[topic]?.sweep(now: now) }
            return trackers[topic]?.end(object, now: now)
        }
    }

    private static func priority(of level: Logger.Level) -> Int {
        switch level {
        case .critical: 2
        case .error: 3
        case .warning: 4
        case .notice: 5
        case .info: 6
        case .debug, .trace: 7
        }
    }
}
