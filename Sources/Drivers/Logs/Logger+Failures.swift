internal import Core
package import Logging

/// The lines for work that is tried again and again. Its loop reports the outcome of every attempt, and a
/// `FailureTracker` chooses the few that are logged at the default level.
///
/// An activity is a phrase that follows "failed to", such as "pull image".
extension Logger {
    /// Holds the trackers of loggers with other handlers than ours, as those of the libraries' users have.
    private static let foreignSink = LogSink()

    private var sink: LogSink { (self.handler as? LineLogHandler)?.sink ?? Self.foreignSink }

    /// The kind of this logger's lines about an activity. Each controller has its own.
    private func topic(_ activity: StaticString) -> LogSink.Topic {
        LogSink.Topic(
            component: (self.handler as? LineLogHandler)?.component ?? self.label,
            text: "\(activity)" + (self[metadataKey: "controller"]?.description ?? "")
        )
    }

    /// Reports a failed attempt. Failures of a cancelled task do not count.
    /// - Parameters:
    ///   - object: the name of the thing that was worked on, if the activity has several.
    ///   - logAfter: the time for which attempts may fail without a line, as they do while a node starts or stops.
    ///   - holdsUpLoop: true if the caller's `Loop` makes no progress until the activity succeeds. One tenant's object
    ///     must not be able to cause such a failure.
    package func failed(
        to activity: StaticString,
        _ object: String = "",
        cause: Any,
        level: Level = .warning,
        logAfter: Duration = .seconds(3),
        holdsUpLoop: Bool = false
    ) {
        guard !Task.isCancelled, !(cause is CancellationError) else { return }
        let cause = "\(cause)"
        if holdsUpLoop { Loop.addBlocker(to: activity) { "failed to \(activity): \(cause)" } }
        var fields: Metadata = [LogKey.error: .string(cause)]
        if !object.isEmpty { fields["object"] = .string(object) }
        guard let report = self.sink.fail(object, in: self.topic(activity), cause: cause, logAfter: logAfter)
        else { return self.debug("attempt to \(activity) failed", metadata: fields) }
        if !report.isFirst { fields.merge(report.fields) { $1 } }
        if report.objects > 1 { fields["objects"] = "\(report.objects)" }
        if report.suppressed > 0 { fields["suppressed"] = "\(report.suppressed)" }
        self.log(level: level, "\(report.isFirst ? "failed" : "still failing") to \(activity)", metadata: fields)
    }

    /// Reports a successful attempt, which is logged if it ends failures that were.
    package func succeeded(to activity: StaticString, _ object: @autoclosure () -> String = "") {
        self.end(activity, of: object, saying: "no longer failing")
    }

    /// Reports that there will be no further attempts, as for an object that was deleted.
    package func ceased(to activity: StaticString, _ object: @autoclosure () -> String = "") {
        self.end(activity, of: object, saying: Task.isCancelled ? nil : "no longer trying")
    }

    private func end(_ activity: StaticString, of object: () -> String, saying words: String?) {
        Loop.removeBlocker(to: activity)
        guard let report = self.sink.end(object, in: self.topic(activity)), let words
        else { return }
        var fields = report.fields
        if !object().isEmpty { fields["object"] = .string(object()) }
        self.notice("\(words) to \(activity)", metadata: fields)
    }
}

extension FailureTracker.Report {
    fileprivate var fields: Logger.Metadata {
        let duration = DurationText.rounded(.seconds(self.duration.components.seconds))
        return ["failures": "\(self.failures)", LogKey.duration: .string(duration)]
    }
}
