/// Notices that a controller meets errors of the server, and no write succeeds. It does no I/O.
///
/// A refusal concerns one object and its owner, and is no outage, even if a webhook has given it the code 500.
struct WriteOutage<Key: Equatable> {
    /// The longest wait of the key that stands for the outage, so that its end is noticed soon.
    static var retryInterval: Duration { .seconds(30) }

    /// The first key that has met an error of the server since the last write succeeded; nil without an outage.
    private(set) var key: Key?
    /// The last error of that key.
    private(set) var cause: String?

    mutating func wrote() { self = Self() }

    mutating func succeeded(_ key: Key) {
        if key == self.key { self = Self() }
    }

    mutating func failed(_ key: Key, error: any Error) {
        guard self.key == nil || self.key == key else { return }
        guard let status = error as? StatusError, status.code >= 500, status.isRetriable else { return self = Self() }
        self.key = key
        self.cause = "failed to reconcile \(key): \(error)"
    }
}
