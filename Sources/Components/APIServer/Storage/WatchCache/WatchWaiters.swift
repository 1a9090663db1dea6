/// The watchers that wait for a change, by what they are interested in.
struct WatchWaiters {
    /// A waiting watcher, resumed with the revision up to which nothing of interest happened.
    typealias Waiter = CheckedContinuation<Int64?, Never>

    private var waiters: [WatchInterest: [UInt64: Waiter]] = [:]
    private var interests: [UInt64: WatchInterest] = [:]
    private var fieldCounts: [String: Int] = [:]
    private var lastID: UInt64 = 0

    /// The fields that somebody is interested in.
    var fields: Set<String> { Set(self.fieldCounts.keys) }

    mutating func makeID() -> UInt64 {
        self.lastID += 1
        return self.lastID
    }

    mutating func add(_ waiter: Waiter, id: UInt64, interest: WatchInterest) {
        if let other = self.interests.updateValue(interest, forKey: id) {
            preconditionFailure("waiter \(id) waits for \(interest) and for \(other)")
        }
        self.waiters[interest, default: [:]][id] = waiter
        if case .field(let field, _) = interest { self.fieldCounts[field, default: 0] += 1 }
    }

    /// Removes and returns a waiter; nil if it is no longer waiting.
    mutating func take(id: UInt64) -> Waiter? {
        guard let interest = self.interests.removeValue(forKey: id) else { return nil }
        defer { if self.waiters[interest]?.isEmpty == true { self.waiters[interest] = nil } }
        self.forgetFields(of: interest, count: 1)
        return self.waiters[interest]?.removeValue(forKey: id)
    }

    /// Removes and returns the waiters that have one of these interests.
    mutating func take(_ wanted: Set<WatchInterest>) -> [Waiter] {
        wanted.flatMap { interest -> [Waiter] in
            guard let found = self.waiters.removeValue(forKey: interest) else { return [] }
            for id in found.keys { self.interests[id] = nil }
            self.forgetFields(of: interest, count: found.count)
            return Array(found.values)
        }
    }

    mutating func takeAll() -> [Waiter] {
        defer {
            self.waiters = [:]
            self.interests = [:]
            self.fieldCounts = [:]
        }
        return self.waiters.values.flatMap(\.values)
    }

    private mutating func forgetFields(of interest: WatchInterest, count: Int) {
        guard case .field(let field, _) = interest else { return }
        let known = self.fieldCounts[field] ?? 0
        precondition(known >= count, "\(count) waiters for \(field) leave, but \(known) were counted")
        self.fieldCounts[field] = known > count ? known - count : nil
    }
}
