/// The processes of one server or of the members of one cluster, and the connections to them.
struct StoreCluster {
    let processes: [ServerProcess]
    let target: StoreTarget
    /// The means to restore the first server; nil if the benchmark does not do that.
    var restoration: RestoreBench.Tool?

    /// Waits until all of them serve.
    func waitUntilReady() async throws {
        let deadline = ContinuousClock.now + ServerProcess.startTime
        for place in self.processes.indices { try await self.waitUntilReady(place, deadline) }
    }

    /// Waits until the server at an index serves, and returns that time.
    @discardableResult
    func waitUntilReady(
        _ place: Int,
        _ deadline: ContinuousClock.Instant = .now + ServerProcess.startTime
    ) async throws -> ContinuousClock.Instant {
        try await self.processes[place].wait(until: deadline) { await self.target.answers(at: place) }
        return .now
    }

    func stop() async {
        await self.target.shutdown()
        for process in self.processes { process.stop() }
    }
}
