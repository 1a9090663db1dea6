internal import Core

/// A pure state machine that decides which failures of one activity, such as pulling images, are worth a line.
///
/// An object whose failures outlast their `logAfter` joins the incident of its cause. An incident gets a line when it
/// begins, summaries at growing intervals, and a line when its last object has left it.
struct FailureTracker: Sendable {
    /// The facts for one line.
    struct Report: Equatable, Sendable {
        var isFirst: Bool
        /// The number of objects that fail for this cause.
        var objects: Int
        /// The number of failed attempts since the incident began.
        var failures: Int
        var duration: Duration
        /// The number of lines about this activity that were left out since the last one.
        var suppressed = 0
    }

    private struct Failing {
        let since: Instant
        var last: Instant
        var failures = 0
        /// The key of its incident. It does not follow later causes, which often differ only in a port or an ID.
        var incident: String?
    }

    private struct Incident {
        let since: Instant
        var objects = 0
        var failures = 0
        var reportedAt: Instant?
        var intervals = Backoff(first: .seconds(60), max: .seconds(15 * 60))
        /// The causes that have had a line, without their digits, hexadecimal or not.
        var wordings: [[UInt8]] = []
    }

    static let objectsMax = 1000
    static let linesPerMinuteMax = 5
    /// An object that has not failed for this long is forgotten. No component waits so long before it tries again.
    private static let memory = Duration.seconds(20 * 60)
    private static let causeLengthMax = 512
    /// The number of different causes of one incident that get a line without waiting for its next summary.
    private static let wordingsMax = 4

    private var failing = TextMap<Failing>()
    private var incidents = TextMap<Incident>()
    private var allowance = LogAllowance(linesMax: Self.linesPerMinuteMax)
    private var sweptAt: Instant?

    var isEmpty: Bool { self.failing.isEmpty }

    /// Records a failed attempt, and returns the line that is due, if any.
    /// - Parameter logAfter: the time for which the object must have been failing before that counts.
    mutating func fail(_ object: String, cause: String, logAfter: Duration, now: Instant) -> Report? {
        self.sweep(now: now)
        guard self.failing[object] != nil || self.failing.count < Self.objectsMax else { return nil }
        var entry = self.failing[object] ?? Failing(since: now, last: now)
        entry.failures = entry.failures + 1
        entry.last = now
        defer { self.failing[object] = entry }
        guard entry.incident != nil || now - entry.since >= logAfter else { return nil }
        let key = entry.incident ?? String(cause.prefix(Self.causeLengthMax))
        var incident = self.incidents[key] ?? Incident(since: entry.since)
        defer { self.incidents[key] = incident }
        if entry.incident == nil { incident.objects += 1 }
        incident.failures += entry.incident == nil ? entry.failures : 1
        entry.incident = key
        let wording = cause.utf8.prefix(Self.causeLengthMax).filter { $0 > UInt8(ascii: "f") }
        let isNew = incident.wordings.count < Self.wordingsMax && !incident.wordings.contains(wording)
        let isDue = incident.reportedAt.map { now - $0 >= incident.intervals.upcoming } ?? true
        guard isNew || isDue,
            let suppressed = self.allowance.take(now: now)
        else { return nil }
        let isFirst = incident.reportedAt == nil
        if isNew { incident.wordings.append(wording) }
        if isDue, !isFirst { _ = incident.intervals.next() }
        incident.reportedAt = now
        return Report(
            isFirst: isFirst,
            objects: incident.objects,
            failures: incident.failures,
            duration: now - incident.since,
            suppressed: suppressed
        )
    }

    /// Records that an object no longer fails. Returns a line if that ends an incident that has had one.
    mutating func end(_ object: String, now: Instant) -> Report? {
        guard let entry = self.failing[object] else { return nil }
        self.failing[object] = nil
        guard let key = entry.incident, var incident = self.incidents[key] else { return nil }
        incident.objects -= 1
        self.incidents[key] = incident.objects > 0 ? incident : nil
        guard incident.objects == 0, incident.reportedAt != nil else { return nil }
        return Report(isFirst: false, objects: 0, failures: incident.failures, duration: now - incident.since)
    }

    /// Forgets the objects that nobody tries any more. It looks at most once a minute.
    mutating func sweep(now: Instant) {
        guard self.sweptAt.map({ now - $0 >= .seconds(60) }) ?? true else { return }
        self.sweptAt = now
        for (object, entry) in self.failing where now - entry.last >= Self.memory { _ = self.end(object, now: now) }
    }
}
