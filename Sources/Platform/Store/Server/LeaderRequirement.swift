internal import RPC
internal import Transport

/// A client's request to be served only by a member that has a leader, and so receives the cluster's changes.
struct LeaderRequirement: Sendable {
    /// The metadata key with which etcd clients require a leader.
    private static let key = "hasleader"
    private static let value = "true"

    /// The gRPC metadata with which a client requires a leader.
    static let metadata: RPCMetadata = [Self.key: Self.value]

    let presence: LeaderPresence

    /// True if the request requires a leader and there is none.
    func refuses(_ request: HTTPServerRequest) -> Bool {
        !self.presence.hasLeader && request.head.headers.first(Self.key) == Self.value
    }

    /// The no-leader error for such a request.
    static var error: StoreError { StoreError(.unavailable, EtcdText.noLeader) }

    /// Runs a stream's handler; ends it if the client wants a leader and that is lost.
    func run(_ context: RPCContext, _ body: @escaping @Sendable () async throws -> Void) async throws {
        guard context.metadata.first(Self.key) == Self.value else { return try await body() }
        try await race(body) { try await self.presence.waitForLoss() }
    }
}
