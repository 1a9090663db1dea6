/// One quantity that was measured in one round.
struct Reading: Sendable {
    /// The measure of operations in a second.
    static let rate = "rate (1/s)"
    /// The measure of a round that ended with an error.
    static let failed = "failed"
    /// The measure of a round that needs a feature which the contender lacks.
    static let unsupported = "unsupported"

    /// The quantity's name, with its unit.
    var measure: String
    var value = 0.0

    /// False if this only says why nothing was measured.
    var isNumber: Bool { ![Self.failed, Self.unsupported].contains(self.measure) }

    /// True for a measure of which more is better, which is one whose unit ends in "/s".
    static func isRate(_ measure: String) -> Bool { measure.hasSuffix("/s)") }

    static func time(_ name: String, _ duration: Duration) -> Reading {
        Reading(measure: name + " (ms)", value: duration.seconds * 1_000)
    }

    static func memory(_ name: String, bytes: Int) -> Reading {
        Reading(measure: name + " (MiB)", value: Double(bytes) / 1_048_576)
    }

    static func memory(_ resident: (totalBytes: Int, anonymousBytes: Int)) -> [Reading] {
        [
            .memory("resident memory", bytes: resident.totalBytes),
            .memory("anonymous memory", bytes: resident.anonymousBytes),
        ]
    }

    static func percentiles(_ samples: Samples, prefix: String = "") -> [Reading] {
        [.time(prefix + "p50", samples.percentile(0.5)), .time(prefix + "p99", samples.percentile(0.99))]
    }
}
