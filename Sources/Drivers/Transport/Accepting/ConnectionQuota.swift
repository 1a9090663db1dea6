/// A quota of open connections that makes room by eviction instead of refusing, so that a client who fills it cannot
/// lock anybody out.
struct ConnectionQuota {
    /// The bounds of a quota. Both are at least 1.
    struct Limits: Equatable {
        var total: Int
        var perClient: Int
    }

    /// Clients with at most this many connections rank equally for eviction. Otherwise a flood from many addresses,
    /// with one connection each, would evict the client that opens two at once.
    private static let modestCount = 32

    /// Each client's connections, oldest first. No list is empty.
    private var connections: [String: [Int]] = [:]
    private var clients: [Int: String] = [:]

    /// Adds a connection.
    /// - Parameter id: greater for a newer connection.
    /// - Returns: the connections that were removed to make room for it, and their clients. Each is the oldest one of
    ///   the client that holds the most.
    mutating func add(_ id: Int, of client: String, within limits: Limits) -> [(id: Int, client: String)] {
        var evicted: [(id: Int, client: String)] = []
        while let victim = self.victim(for: client, within: limits), let owner = self.clients[victim] {
            self.remove(victim)
            evicted.append((victim, owner))
        }
        self.connections[client, default: []].append(id)
        self.clients[id] = client
        return evicted
    }

    /// Removes a connection, and returns whether it was counted here.
    @discardableResult
    mutating func remove(_ id: Int) -> Bool {
        guard let client = self.clients.removeValue(forKey: id) else { return false }
        self.connections[client]?.removeAll { $0 == id }
        if self.connections[client]?.isEmpty == true { self.connections[client] = nil }
        return true
    }

    private func victim(for client: String, within limits: Limits) -> Int? {
        if let own = self.connections[client], own.count >= limits.perClient { return own.first }
        guard self.clients.count >= limits.total else { return nil }
        let rank = { (ids: [Int]) in (max(ids.count, Self.modestCount), -ids[0]) }
        return self.connections.values.max { rank($0) < rank($1) }?.first
    }
}
