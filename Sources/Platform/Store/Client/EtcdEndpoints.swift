internal import Logging
internal import RPC
internal import Synchronization
internal import Transport

/// The servers of a cluster, of which one is used until it fails.
final class EtcdEndpoints: Sendable {
    private let clients: [GRPCClient]
    private let transports: [HTTPClient]
    private let current = Mutex(0)
    /// The reliability of each server's progress notifications, by server number, once its version was queried.
    private let reliable = Mutex<[Int: Bool]>([:])

    init(_ endpoints: [HTTPEndpoint], tls: TLSClientConfiguration?, logger: Logger) throws {
        precondition(!endpoints.isEmpty, "an etcd client has at least one endpoint")
        self.transports = try endpoints.map { try HTTPClient(endpoint: $0, tls: tls, logger: logger) }
        self.clients = self.transports.map { GRPCClient(http: $0, messageBytesMax: 1 << 30) }
    }

    /// The number of etcd endpoints.
    var count: Int { self.clients.count }

    /// The server to use, and its number.
    func pick() -> (client: GRPCClient, number: Int) {
        let number = self.current.withLock { $0 }
        return (self.clients[number], number)
    }

    /// Switches from a failed server to the next one, unless another task has already done so.
    func leave(_ number: Int) {
        // It may come back as another version.
        self.reliable.withLock { $0[number] = nil }
        self.current.withLock { current in
            if current == number { current = (number + 1) % self.clients.count }
        }
    }

    /// True if a server's progress notifications are reliable; queries its version once.
    func hasReliableProgress(_ number: Int, timeout: Duration) async throws -> Bool {
        if let known = self.reliable.withLock({ $0[number] }) { return known }
        let status = try await self.clients[number].call(
            Etcd.MaintenanceService.status,
            Etcd.StatusRequest(),
            timeout: timeout
        )
        let isReliable = EtcdVersion(status.version)?.hasReliableProgress ?? false
        self.reliable.withLock { $0[number] = isReliable }
        return isReliable
    }

    func shutdown() async {
        for transport in self.transports { await transport.shutdown() }
    }
}

/// A version of etcd, as `Maintenance.Status` tells it.
struct EtcdVersion: Comparable {
    private let parts: [Int]

    /// Reads `3.5.21`, or `3.6.0-rc.1`; nil for anything else.
    init?(_ text: String) {
        let numbers = text.prefix { $0 != "-" && $0 != "+" }.split(separator: ".").map { Int($0) }
        guard numbers.count == 3, !numbers.contains(nil) else { return nil }
        self.parts = numbers.compactMap { $0 }
    }

    static func < (left: Self, right: Self) -> Bool {
        left.parts.lexicographicallyPrecedes(right.parts)
    }

    /// True if the response to a progress request guarantees that all earlier events were sent.
    ///
    /// Before 3.4.31 and 3.5.13 it could overtake events (etcd issue 15220), so a client that trusted it would lose
    /// them. Kubernetes requests progress from the same versions on.
    var hasReliableProgress: Bool {
        let first = self.parts.starts(with: [3, 4]) ? Self("3.4.31") : Self("3.5.13")
        return first.map { self >= $0 } ?? false
    }
}
