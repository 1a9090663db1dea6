internal import Core

/// An endpoint's address and port.
struct ServerAddress: Hashable, Sendable {
    var address: IPAddress
    var port: Int
}

/// The servers of a running HAProxy. Each backend has more servers than its Service has endpoints, so that the run-time
/// API can give spare ones an address. Servers that HAProxy 2.6 adds at run time would not reuse their connections.
struct ServerSlots {
    private struct Slot {
        var name: String
        /// The server's address; nil while it is in maintenance.
        var server: ServerAddress?
        var secondsUnchanged: Int
    }

    private var backends: [String: [Slot]] = [:]

    /// The `server` lines of a backend: two for each endpoint, and `spare` more, but at least two.
    static func lines(for endpoints: [ServerAddress], spare: Int) -> [String] {
        let used = endpoints.enumerated().map { "server s\($0) \($1.address):\($1.port)" }
        return used + (used.count..<max(2 * used.count + spare, 2)).map { "server s\($0) 127.0.0.1:1 disabled" }
    }

    /// The `server` lines of a backend that hashes. HAProxy places a server on the ring by its ID, so the ID follows
    /// from the address. A key then has the same pod on every node and after every reload, and no server can be spare.
    static func hashedLines(for endpoints: [ServerAddress]) -> [String] {
        // HAProxy multiplies an ID by 4,096 in 32 bits.
        let idMax: UInt32 = (1 << 20) - 1
        var taken: Set<UInt32> = []
        return endpoints.enumerated().map { index, server in
            let address = "\(server.address):\(server.port)"
            var id = FNV1a.hash32(address.utf8) % idMax + 1
            while !taken.insert(id).inserted { id = id % idMax + 1 }
            return "server s\(index) \(address) id \(id) weight 10"
        }
    }

    /// Reads the answer to `show servers state`.
    init(state: String) {
        for line in state.utf8.split(separator: UInt8(ascii: "\n")) {
            let fields = line.split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
            guard fields.count > 18, let admin = Int(fields[6]), let seconds = Int(fields[9]),
                let port = Int(fields[18])
            else { continue }
            let server = admin & 1 == 0 ? IPAddress(fields[4]).map { ServerAddress(address: $0, port: port) } : nil
            self.backends[fields[1], default: []].append(
                Slot(name: fields[3], server: server, secondsUnchanged: seconds)
            )
        }
    }

    /// Returns the commands that give a backend these endpoints, additions first; nil if it has too few spare servers.
    /// - Parameter isHashed: true if it was given `hashedLines`.
    func commands(for backend: String, endpoints: [ServerAddress], isHashed: Bool) -> [String]? {
        let slots = self.backends[backend] ?? []
        let present = Set(slots.compactMap(\.server))
        let wanted = Set(endpoints)
        let missing = endpoints.filter { !present.contains($0) }
        // The longest unused slot is taken first, because another may still have connections to its former pod.
        let spare = slots.filter { $0.server == nil }.sorted { $0.secondsUnchanged > $1.secondsUnchanged }
        guard missing.count <= (isHashed ? 0 : spare.count) else { return nil }
        let added = zip(spare, missing).flatMap { slot, server in
            ["addr \(server.address) port \(server.port)", "state ready"].map { "\(slot.name) \($0)" }
        }
        let removed = slots.filter { $0.server.map(wanted.contains) == false }.map { "\($0.name) state maint" }
        return (added + removed).map { "set server \(backend)/\($0)" }
    }
}
