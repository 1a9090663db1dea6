internal import Glibc
internal import Linux
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings

/// Chooses ports of the machine that are free, and that none of a user's clusters has, even if it is stopped.
struct PortChoice {
    private var reserved: Set<Int>

    /// Reads the clusters' records. The caller has the home's turn.
    init(in home: ClusterHome) throws {
        self.reserved = Set(try home.all().flatMap { (try? $0.record().ports) ?? [] }.map(\.port))
    }

    static func isFree(_ port: Int) -> Bool { PortCheck.problem(.tcp, host: PublishedPort.loopback, port: port) == nil }

    /// Returns ports for a cluster's API server and ingress.
    /// - Parameter prefersUsual: true to give the ingress 80 and 443, or 8080 and 8443, if they are free.
    mutating func forServers(of settings: NodeSettings, prefersUsual: Bool) throws -> [PublishedPort] {
        // The machine's own ingress may need its ports later.
        let offset = getuid() == 0 && !IsolatedCluster.machineHasCluster ? 0 : PrivatePorts.offset
        let usual = NodeSettings.defaults.ingress
        return [
            try self.next(to: settings.apiServer.port),
            try self.next(to: settings.ingress.httpPort, preferring: prefersUsual ? usual.httpPort + offset : nil),
            try self.next(to: settings.ingress.httpsPort, preferring: prefersUsual ? usual.httpsPort + offset : nil),
        ]
    }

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
