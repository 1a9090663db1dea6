internal import Core
package import Logging
internal import RPC
package import Transport

/// A `KeyValueStore` on any etcd v3 cluster, ours or the original.
///
/// A failed request is retried on the next server, and on all of them again after a pause, for as long as an election
/// takes. A write is retried only if it cannot have taken effect. If its outcome is unknown, the caller gets the error
/// and must check.
package final class EtcdStore: Sendable {
    /// The request timeout.
    private static let requestTimeout = Duration.seconds(10)

    let endpoints: EtcdEndpoints
    private let repeatFor: Duration

    /// A client of the servers at `endpoints`; nothing is connected yet. What fails is repeated for `repeatFor`.
    package init(
        endpoints: [HTTPEndpoint],
        tls: TLSClientConfiguration? = nil,
        repeatFor: Duration = .seconds(3),
        logger: Logger
    ) throws {
        self.endpoints = try EtcdEndpoints(endpoints, tls: tls, logger: logger)
        self.repeatFor = repeatFor
    }

    /// Closes all connections.
    package func shutdown() async {
        await self.endpoints.shutdown()
    }

    /// Makes an idempotent call, which may be retried on any server.
    func read<Request, Response>(_ method: RPCMethod<Request, Response>, _ request: Request) async throws -> Response {
        try await self.repeating({ $0.isWorthAnotherServer }) { client, _, timeout in
            try await client.call(method, request, timeout: timeout)
        }
    }

    /// Makes a non-idempotent call, which is retried only if the server certainly did not process it.
    func write<Request, Response>(_ method: RPCMethod<Request, Response>, _ request: Request) async throws -> Response {
        try await self.repeating({ $0.wasNotSent }) { client, _, timeout in
            try await client.call(method, request, timeout: timeout)
        }
    }

    /// Calls servers until one answers, or fails in a way that is not to be repeated.
    func repeating<Response>(
        _ isRepeatable: (StoreError) -> Bool,
        _ call: (_ client: GRPCClient, _ server: Int, _ timeout: Duration) async throws -> Response
    ) async throws -> Response {
        let clock = SystemWallClock()
        let start = clock.steady()
        var failures = 0
        var backoff = Backoff(first: .milliseconds(25), max: .milliseconds(400))
        while true {
            let (client, number) = self.endpoints.pick()
            do {
                return try await call(client, number, Self.requestTimeout)
            } catch let status as GRPCStatus {
                try Task.checkCancellation()
                let error = StoreError(status)
                if error.isWorthAnotherServer { self.endpoints.leave(number) }
                failures += 1
                guard isRepeatable(error) else { throw error }
                guard failures.isMultiple(of: self.endpoints.count) else { continue }
                let pause = backoff.next()
                guard (clock.steady() - start) + pause < self.repeatFor else { throw error }
                try await clock.sleep(for: pause)
            }
        }
    }
}
