internal import Crypto
internal import Synchronization

/// The payloads of the tokens whose signatures a key has verified recently. A pod sends the same token with every
/// request for an hour, and its signature costs more than the rest of a small request.
///
/// Nothing that can change is remembered: expiry and revocation are checked at each use. State: `Mutex`.
final class VerifiedTokens: Sendable {
    /// The limit on the sizes of the tokens of one generation, which their payloads do not exceed by much.
    static let generationBytesMax = 512 << 10

    /// Two generations, of which the older one is dropped when the newer one is full. Digests are the keys, so that no
    /// token stays in memory.
    private struct State {
        var newer: [SHA256.Digest: ServiceAccountPayload] = [:]
        var older: [SHA256.Digest: ServiceAccountPayload] = [:]
        var newerBytes = 0
    }

    private let state = Mutex(State())

    /// Returns the payload of a token, for which `verify` is called unless it has accepted the token before.
    func payload(of token: String, verify: () async throws -> ServiceAccountPayload) async rethrows
        -> ServiceAccountPayload
    {
        let digest = SHA256.hash(data: Array(token.utf8))
        let (newer, older) = self.state.withLock { ($0.newer[digest], $0.older[digest]) }
        if let newer { return newer }
        let payload = if let older { older } else { try await verify() }
        self.state.withLock { state in
            if state.newerBytes + token.utf8.count > Self.generationBytesMax { state = State(older: state.newer) }
            state.newer[digest] = payload
            state.newerBytes += token.utf8.count
        }
        return payload
    }
}
