/// Notices that a controller or the scheduler meets errors of a server, and no write succeeds. It does no I/O.
///
/// A rejection concerns one object and its owner, and is no outage, even if a webhook has given it the code 500.
package struct WriteOutage<Key: Equatable> {
    /// The longest wait of the key that stands for the outage, so that its end is noticed soon.
    package static var retryInterval: Duration { .seconds(30) }

    /// The first key that has met an error of a server since the last write succeeded; nil without an outage.
    package private(set) var key: Key?
    /// The last error of that key.
    package private(set) var cause: String?

    /// Creates one without an outage.
    package init() {}

    /// Reports that a write for any key has succeeded.
    package mutating func wrote() { self = Self() }

    /// Reports that a key needs no further attempt.
    package mutating func succeeded(_ key: Key) {
        if key == self.key { self = Self() }
    }

    /// Reports a failed attempt.
    /// - Parameter activity: a phrase that follows "failed to", such as "reconcile".
    package mutating func failed(to activity: StaticString, _ key: Key, error: any Error) {
        guard self.key == nil || self.key == key else { return }
        guard (error as? any PossibleOutage)?.isOutage == true else { return self = Self() }
        self.key = key
        self.cause = "failed to \(activity) \(key): \(error)"
    }
}

/// An error that tells a server's failure from its rejection.
package protocol PossibleOutage: Error {
    /// True if the server has failed, whatever it was asked.
    var isOutage: Bool { get }
}

extension StatusError: PossibleOutage {
    package var isOutage: Bool { self.code >= 500 && self.isRetriable }
}
