internal import MVCC

/// The tokens a member knows. Time is a duration since some fixed moment that never runs backwards.
struct TokenTable: Sendable {
    /// The maximum number of tokens; beyond it the one closest to expiry is evicted.
    private static let countMax = 100_000

    private struct Entry {
        var user: String
        /// The auth revision that a signed token is bound to; nil if the token is valid as long as its user exists.
        var revision: UInt64?
        var deadline: Duration
    }

    private let timeToLive: Duration
    private var entries = TextMap<Entry>()

    init(timeToLive: Duration) {
        self.timeToLive = timeToLive
    }

    /// Adds a simple token, whose TTL restarts with each use.
    mutating func add(_ token: String, for user: String, now: Duration) {
        self.makeRoom(now: now)
        self.entries[token] = Entry(user: user, revision: nil, deadline: now + self.timeToLive)
    }

    /// Adds a signed token, which has a fixed deadline and auth revision.
    mutating func add(_ token: String, _ stamp: AuthStamp, until deadline: Duration, now: Duration) {
        self.makeRoom(now: now)
        self.entries[token] = Entry(user: stamp.user, revision: stamp.revision, deadline: deadline)
    }

    /// The user of a token; nil if the token is unknown or no longer valid.
    mutating func use(_ token: String, revision: UInt64, now: Duration) -> AuthStamp? {
        guard let entry = self.entries[token] else { return nil }
        guard entry.deadline > now else {
            self.entries[token] = nil
            return nil
        }
        if entry.revision == nil { self.entries[token]?.deadline = now + self.timeToLive }
        return AuthStamp(user: entry.user, revision: entry.revision ?? revision)
    }

    /// Forgets the user's tokens.
    mutating func remove(user: String) {
        for (token, entry) in self.entries where entry.user == user { self.entries[token] = nil }
    }

    /// Forgets all tokens.
    mutating func removeAll() {
        self.entries = [:]
    }

    private mutating func makeRoom(now: Duration) {
        guard self.entries.count >= Self.countMax else { return }
        for (token, entry) in self.entries where entry.deadline <= now { self.entries[token] = nil }
        guard self.entries.count >= Self.countMax else { return }
        if let first = self.entries.min(by: { ($0.value.deadline, $0.key) < ($1.value.deadline, $1.key) }) {
            self.entries[first.key] = nil
        }
    }
}
