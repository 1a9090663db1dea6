internal import Core
internal import KubernetesAPI

/// The options of a container log request.
struct LogOptions: Hashable, Sendable {
    var follow = false
    var previous = false
    var timestamps = false
    /// The number of lines to show from the end; nil for all.
    var tailLines: Int?
    /// The time of the earliest entry to show.
    var since: Instant?
    /// The maximum number of bytes to return.
    var limitBytes: Int?
    /// The start of the names of the streams whose whole lines are shown; nil for all entries.
    var streamPrefix: String?

    init() {}

    /// Parses a request's query.
    /// - Throws: `OperationError` for an invalid value.
    init(query: [String: String], now: Instant) throws(OperationError) {
        self.follow = Self.isTrue(query["follow"])
        self.previous = Self.isTrue(query["previous"])
        self.timestamps = Self.isTrue(query["timestamps"])
        self.tailLines = try Self.number(query, "tailLines", min: 0)
        self.limitBytes = try Self.number(query, "limitBytes", min: 1)
        if let seconds = try Self.number(query, "sinceSeconds", min: 1) {
            self.since = now - .seconds(seconds)
        } else if let text = query["sinceTime"], !text.isEmpty {
            guard let time = TimeText.decode(text) else {
                throw OperationError("sinceTime: \"\(text)\" is not an RFC 3339 time")
            }
            let epoch = Instant(nanosecondsSinceEpoch: 0)
            self.since = epoch + .seconds(time.seconds) + .nanoseconds(time.nanoseconds)
        }
    }

    /// Parses a boolean parameter as Kubernetes does: true if it is present and neither `false` (in any case) nor `0`.
    private static func isTrue(_ text: String?) -> Bool {
        text.map { $0 != "0" && $0.lowercased() != "false" } ?? false
    }

    private static func number(_ query: [String: String], _ name: String, min: Int) throws(OperationError) -> Int? {
        guard let text = query[name], !text.isEmpty else { return nil }
        guard let value = Int(text), value >= min else {
            throw OperationError("\(name): \"\(text)\" must be a number of at least \(min)")
        }
        return value
    }
}
