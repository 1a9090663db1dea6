internal import KubernetesAPI

/// All kinds of bearer tokens that the server takes. Nothing is remembered between requests, so that a token that is
/// revoked is refused at once.
struct TokenVerifiers: Sendable {
    /// Longer ones are refused unread.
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
                // Another may know the token; what is wrong with it here matters only if none does.
                try Task.checkCancellation()
                failure = failure ?? error
            }
        }
        throw failure ?? StatusError.unauthorized()
    }
}
