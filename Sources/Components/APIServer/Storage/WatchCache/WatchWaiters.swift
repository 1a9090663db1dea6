/// The watchers that wait for a change, by what they are interested in.
struct WatchWaiters {
    /// A waiting watcher, resumed with the revision up to which nothing of interest happened.
    typealias Waiter = CheckedContinuation<Int64?, Never>

    /// The parts of an object that must be read to find its waiters.
    struct Attributes: Equatable {
        var fields: Set<SelectedField> = []
        var hasLabels = false
    }

    private var waiters: [WatchInterest: [UInt64: Waiter]] = [:]
    private var interests: [UInt64: WatchInterest] = [:]
    private var lastID: UInt64 = 0

    /// The attributes of interest since `removeAll()`. They outlast their waiters, which mostly come back at once.
    private(set) var attributes = Attributes()

    mutating func makeID() -> UInt64 {
        self.lastID += 1
        return self.lastID
    }

    mutating func add(_ waiter: Waiter, id: UInt64, interest: WatchInterest) {
        if let other = self.interests.updateValue(interest, forKey: id) {
            preconditionFailure("waiter \(id) waits for \(interest) and for \(other)")
        }
        self.waiters[interest, default: [:]][id] = waiter
        if case .field(let field, _) = interest { self.attributes.fields.insert(field) }
        if case .label = interest { self.attributes.hasLabels = true }
    }

    /// Removes and returns a waiter; nil if it is no longer waiting.
    mutating func take(id: UInt64) -> Waiter? {
        guard let interest = self.interests.removeValue(forKey: id) else { return nil }
        defer { if self.waiters[interest]?.isEmpty == true { self.waiters[interest] = nil } }
        return self.waiters[interest]?.removeValue(forKey: id)
    }

    /// Removes and returns the waiters that have one of these interests.
    mutating func take(_ wanted: Set<WatchInterest>) -> [Waiter] {
        wanted.flatMap { interest -> [Waiter] in
            guard let found = self.waiters.removeValue(forKey: interest) else { return [] }
            for id in found.keys { self.interests[id] = nil }
            return Array(found.values)
        }
    }

    mutating func takeAll() -> [Waiter] {
        defer {
            self.waiters = [:]
            self.interests = [:]
        }
        return self.waiters.values.flatMap(\.values)
    }

    /// Removes and returns all waiters, and forgets their attributes.
    mutating func removeAll() -> [Waiter] {
        self.attributes = Attributes()
        return self.takeAll()
    }
}
