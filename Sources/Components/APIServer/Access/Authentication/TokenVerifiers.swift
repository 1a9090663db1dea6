internal import KubernetesAPI

/// The verifiers of all bearer tokens that the server accepts. Results are not cached, so revocation takes effect at
/// once.
struct TokenVerifiers: Sendable {
    /// The maximum size of a token; longer ones are rejected without being parsed.
    private static let sizeBytesMax = 64 << 10

    var verifiers: [any TokenVerifier]
    /// This server's API audiences.
    let audiences: [String]

    func verify(_ token: String, audiences: [String]? = nil) async throws -> Authentication {
        guard !token.isEmpty, token.utf8.count <= Self.sizeBytesMax, !TokenText.isExcessive(token) else {
            throw StatusError.unauthorized()
        }
        var failure: (any Error)?
        for verifier in self.verifiers {
            do {
                guard var found = try await verifier.verify(token, audiences: audiences ?? self.audiences) else {
                    continue
                }
                if !found.user.groups.contains(User.authenticatedGroup) {
                    found.user.groups.append(User.authenticatedGroup)
                }
                return found
            } catch {
                // Another verifier may accept the token; this error matters only if none does.
                try Task.checkCancellation()
                failure = failure ?? error
            }
        }
        throw failure ?? StatusError.unauthorized()
    }
}
