internal import Core

extension StoreMember {
    /// Serves the member's peers for as long as `body` serves its clients, and stops in the one order that loses
    /// nothing: the clients' requests and streams end, the member hands the lead over, and only then are its peers
    /// dropped. Until then a client can still renew its leases here.
    /// - Parameter peers: runs until it is cancelled, unless the member has none.
    /// - Throws: the error of `body`, or of `peers`, whose failure cancels `body`.
    package func serve(
        peers: @escaping @Sendable () async throws -> Void,
        while body: @escaping @Sendable () async throws -> Void
    ) async throws {
        let (peerFailure, failed) = AsyncThrowingStream.makeStream(of: Void.self)
        // An unstructured task outlives cancellation: the requests that are being finished need the other members.
        // With a high priority, it shares no thread with an API server's requests, which could cause elections.
        let peerTask = Task(priority: .high) {
            do { try await peers() } catch { failed.finish(throwing: error) }
        }
        let result = await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("store's peers") { for try await _ in peerFailure {} }
            group.addTask { try await body() }
            defer { group.cancelAll() }
            return await group.nextResult()
        }
        await self.resign()
        peerTask.cancel()
        await peerTask.value
        try result?.get()
    }
}
