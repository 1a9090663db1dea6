internal import Core

/// The addresses of the hosts outside the cluster that backends name, and the schedule of their lookups. Pure.
struct ExternalNames: Sendable {
    /// A host, and the namespace that names it.
    struct Key: Hashable, Sendable {
        var namespace: String
        var host: String
    }

    private struct Entry {
        /// The last answer, and its time.
        var answer: (addresses: [IPAddress], time: Instant)?
        /// The time of the next lookup; nil until the first has ended.
        var due: Instant?
    }

    private static let interval = Duration.seconds(30)
    private static let retryInterval = Duration.seconds(5)
    /// The time for which an answer is used while lookups fail.
    private static let staleTime = Duration.seconds(300)
    /// The limits on concurrent lookups, so that the slow names of one namespace do not hold up the others.
    private static let lookupsMax = 16
    private static let lookupsPerNamespaceMax = 2
    private static let addressesMax = 32

    private var entries: [Key: Entry] = [:]
    private var running: Set<Key> = []

    /// The addresses of a host; nil until its first lookup has ended.
    subscript(key: Key) -> [IPAddress]? {
        if let address = IPAddress(key.host) { return [address] }
        return self.entries[key]?.due == nil ? nil : self.entries[key]?.answer?.addresses ?? []
    }

    /// Sets the hosts that are in use.
    mutating func keep(_ keys: Set<Key>) {
        let names = keys.filter { IPAddress($0.host) == nil }
        self.entries = Dictionary(uniqueKeysWithValues: names.map { ($0, self.entries[$0] ?? Entry()) })
    }

    /// Begins the lookup that has been due for longest, and returns its host; nil if none may begin.
    mutating func begin(now: Instant) -> Key? {
        guard self.running.count < Self.lookupsMax else { return nil }
        let busy = Dictionary(grouping: self.running, by: \.namespace)
        let waiting = self.entries.lazy.map { (key: $0, due: $1.due ?? Instant(nanosecondsSinceEpoch: 0)) }.filter {
            let others = busy[$0.key.namespace] ?? []
            return $0.due <= now && others.count < Self.lookupsPerNamespaceMax && !others.contains($0.key)
        }
        let next = waiting.min { ($0.due, $0.key.namespace, $0.key.host) < ($1.due, $1.key.namespace, $1.key.host) }
        return next.map { self.running.insert($0.key).memberAfterInsert }
    }

    /// Ends a lookup, which has failed if it has no addresses. Returns true if the host's addresses have changed.
    mutating func finish(_ key: Key, addresses: [IPAddress], now: Instant) -> Bool {
        self.running.remove(key)
        guard var entry = self.entries[key] else { return false }
        let former = self[key]
        // The resolver puts the family first to which this node has a route.
        let usable = addresses.filter { $0.family == addresses.first?.family }.sorted { $0.number < $1.number }
        if !usable.isEmpty { entry.answer = (Array(usable.prefix(Self.addressesMax)), now) }
        if let answer = entry.answer, now - answer.time > Self.staleTime { entry.answer = nil }
        entry.due = now + (usable.isEmpty ? Self.retryInterval : Self.interval)
        self.entries[key] = entry
        return self[key] != former
    }
}
