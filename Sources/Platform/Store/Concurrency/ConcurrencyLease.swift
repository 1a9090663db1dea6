internal import Core
internal import RPC

/// The lease under which a call of the Lock or the Election service holds its key.
///
/// A client that names no lease gets a new one, as in etcd. Here it is kept alive while the call waits (etcd abandons
/// it at once, so a wait of more than a minute loses its place). After that it expires unless it is renewed.
struct ConcurrencyLease: Sendable {
    /// The TTL of a lease granted for a call: etcd's session TTL.
    static let timeToLive: Int64 = 60
    private static let renewalInterval = Duration.seconds(20)

    let member: StoreMember
    let clock: any WallClock

    /// Runs `body` with the lease `wanted`, or with a new one if that is 0. A new lease is revoked if `body` fails. As
    /// in etcd, this needs no permission, but a token, if given, must be valid.
    func with<Result: Sendable>(
        _ wanted: Int64,
        for context: RPCContext,
        _ body: @escaping @Sendable (_ lease: Int64) async throws -> Result
    ) async throws -> Result {
        _ = try await self.member.identify(context)
        guard wanted == 0 else { return try await body(wanted) }
        let lease = try await self.member.grantLease(id: 0, timeToLive: Self.timeToLive).id
        do {
            return try await race {
                try await body(lease)
            } against: {
                while true {
                    try await self.clock.sleep(for: Self.renewalInterval)
                    try await self.renew(lease)
                }
            }
        } catch {
            // Should this fail too, the lease lapses by itself.
            try? await self.member.revokeLease(lease)
            throw error
        }
    }

    /// Renews the lease. A failure, as during a leader change, is left to the next renewal, unless the lease is gone.
    private func renew(_ lease: Int64) async throws {
        do {
            _ = try await self.member.keepLeaseAlive(lease)
        } catch let error as StoreError where error.code == .leaseNotFound {
            throw error
        } catch {
            try Task.checkCancellation()
        }
    }
}
