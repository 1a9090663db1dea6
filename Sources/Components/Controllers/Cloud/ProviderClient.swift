package import RPC

/// Sends calls to the cloud provider, each with a deadline.
package struct ProviderClient: Sendable {
    /// The maximum number of concurrent calls for one inquiry.
    private static let concurrencyMax = 16

    /// The provider of the `CloudControllerManager` under which this task runs.
    @TaskLocal static var current: ProviderClient?

    let rpc: GRPCClient
    let timeout: Duration

    /// Creates a client whose calls each end after `timeout`.
    package init(rpc: GRPCClient, timeout: Duration) {
        self.rpc = rpc
        self.timeout = timeout
    }

    /// Sends one call. An error is worded as gRPC for Go words it.
    package func answer(to call: ProviderCall) async -> ProviderCall.Answer {
        do {
            return .success(try await call.send(self.rpc, self.timeout))
        } catch {
            let status = GRPCStatus(mapping: error)
            return .failure(ProviderCall.Failure("rpc error: code = \(status.code.name) desc = \(status.message)"))
        }
    }

    /// The answers in the order of the calls.
    func answers(to calls: [ProviderCall]) async -> [ProviderCall.Answer] {
        await withTaskGroup(of: (place: Int, answer: ProviderCall.Answer).self) { group in
            var done: [(place: Int, answer: ProviderCall.Answer)] = []
            for (place, call) in calls.enumerated() {
                if place >= Self.concurrencyMax, let next = await group.next() { done.append(next) }
                group.addTask { (place, await self.answer(to: call)) }
            }
            for await next in group { done.append(next) }
            return done.sorted { $0.place < $1.place }.map(\.answer)
        }
    }
}
