internal import Documents
internal import KubernetesAPI

/// The rate limit of one event bucket: an entry of `limits` in the `EventRateLimit` configuration.
package struct EventLimit: Hashable, Sendable {
    /// The limit type: the key by which events share a bucket.
    package enum Kind: String, Sendable, CaseIterable {
        case namespace = "Namespace"
        case server = "Server"
        case sourceAndObject = "SourceAndObject"
        case user = "User"
    }

    /// The limit type: the key by which events share a bucket.
    package var kind: Kind
    /// The sustained rate, in events per second.
    package var rate: Int
    /// The maximum burst of events.
    package var burst: Int
    /// The number of most recently used buckets that are kept.
    package var bucketsMax = 4096
}

extension EventLimit {
    /// Reads an entry of a configuration file.
    init(_ field: ConfigurationField) throws {
        guard let kind = Kind(rawValue: field["type"].text ?? "") else {
            throw field["type"].unsupported(Kind.allCases.map(\.rawValue))
        }
        func number(_ name: String, min: Int, _ detail: String) throws -> Int {
            guard case .integer(let number) = field[name].value ?? .integer(0) else {
                throw field[name].invalid("must be an integer")
            }
            guard number >= min, number <= Int32.max else {
                throw field[name].error("Invalid value: \(number): \(detail)")
            }
            return Int(number)
        }
        self.kind = kind
        self.burst = try number("burst", min: 1, "must be positive")
        self.rate = try number("qps", min: 1, "must be positive")
        let bucketsMax = try number("cacheSize", min: 0, "must not be negative")
        if bucketsMax > 0 { self.bucketsMax = bucketsMax }
    }
}
