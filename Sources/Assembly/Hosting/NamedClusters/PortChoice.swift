internal import Linux

/// Chooses ports of the machine that are free, and that none of a user's clusters has, even if it is stopped.
struct PortChoice {
    private var reserved: Set<Int>

    /// Reads the clusters' records. The caller has the home's turn.
    init(in home: ClusterHome) throws {
        self.reserved = Set(try home.all().flatMap { (try? $0.record().ports) ?? [] }.map(\.port))
    }

    static func isFree(_ port: Int) -> Bool { PortCheck.problem(.tcp, host: PublishedPort.loopback, port: port) == nil }

    /// Returns a further port.
    /// - Parameter nodePort: the nodes' port to which it leads; nil for one with the same number.
    mutating func next(to nodePort: Int? = nil, preferring preferred: Int? = nil) throws -> PublishedPort {
        let wanted = preferred.flatMap { !self.reserved.contains($0) && Self.isFree($0) ? $0 : nil }
        guard let port = wanted ?? PortCheck.freeLoopbackPort(except: self.reserved) else {
            throw BootstrapError(.notReady, "no port is free at \(PublishedPort.loopback)")
        }
        self.reserved.insert(port)
        return PublishedPort(port, to: nodePort ?? port)
    }
}
