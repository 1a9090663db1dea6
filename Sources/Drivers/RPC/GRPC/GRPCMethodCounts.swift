internal import Synchronization

/// The server's call metrics for one method. Counting is a lock-free addition, except for failed calls.
package final class GRPCMethodCounts: Sendable {
    /// The method's streaming type, as labelled in the usual gRPC metrics.
    package enum Kind: String, Sendable {
        case unary
        case clientStream = "client_stream"
        case serverStream = "server_stream"
        case bidirectional = "bidi_stream"
    }

    /// The full method, `/package.Service/Method`.
    package let path: String
    /// The kind of method.
    package let kind: Kind
    private let startedCount = Atomic<UInt64>(0)
    private let receivedCount = Atomic<UInt64>(0)
    private let sentCount = Atomic<UInt64>(0)
    private let succeededCount = Atomic<UInt64>(0)
    private let failedCounts = Mutex<[GRPCCode: UInt64]>([:])

    init(path: String, kind: Kind) {
        self.path = path
        self.kind = kind
    }

    /// The number of calls started.
    package var started: UInt64 { self.startedCount.load(ordering: .relaxed) }
    /// The number of messages received from clients.
    package var received: UInt64 { self.receivedCount.load(ordering: .relaxed) }
    /// The number of messages sent to clients.
    package var sent: UInt64 { self.sentCount.load(ordering: .relaxed) }

    /// Returns the number of calls that ended with a code.
    package func handled(_ code: GRPCCode) -> UInt64 {
        code == .ok ? self.succeededCount.load(ordering: .relaxed) : self.failedCounts.withLock { $0[code] ?? 0 }
    }

    func didStart() { self.startedCount.add(1, ordering: .relaxed) }

    func didReceive() { self.receivedCount.add(1, ordering: .relaxed) }

    func didSend() { self.sentCount.add(1, ordering: .relaxed) }

    func didEnd(_ code: GRPCCode) {
        guard code != .ok else { return _ = self.succeededCount.add(1, ordering: .relaxed) }
        self.failedCounts.withLock { $0[code, default: 0] += 1 }
    }
}
