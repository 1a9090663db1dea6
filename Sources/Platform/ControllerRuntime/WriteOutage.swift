/// Notices that the API server fails all of a controller's writes. It does no I/O.
///
/// A refusal (4xx) concerns one object and its owner, and is no outage.
struct WriteOutage<Key: Equatable> {
    /// The longest wait of the key that stands for the outage, so that its end is noticed soon.
    static var retryInterval: Duration { .seconds(30) }

    /// The first key that has met an error of the server since the last write succeeded; nil without an outage.
    private(set) var key: Key?
    /// The last error of that key.
    private(set) var cause: String?

    mutating func succeeded(_ key: Key, hasWritten: Bool) {
        if hasWritten || key == self.key { self = Self() }
    }

    mutating func failed(_ key: Key, error: any Error) {
        guard self.key == nil || self.key == key else { return }
        guard let status = error as? StatusError, status.code >= 500 else { return self = Self() }
        self.key = key
        self.cause = "failed to reconcile \(key): \(error)"
    }
}
