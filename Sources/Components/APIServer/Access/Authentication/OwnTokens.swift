/// Wraps a verifier of tokens that name no audience, so that they are valid only for this server's audiences.
struct OwnTokens: TokenVerifier {
    let verifier: any TokenVerifier
    /// This server's API audiences.
    let audiences: [String]

    init(_ verifier: any TokenVerifier, _ audiences: [String]) {
        self.verifier = verifier
        self.audiences = audiences
    }

    func verify(_ token: String, audiences: [String]) async throws -> Authentication? {
        let meant = audiences.filter(self.audiences.contains)
        return meant.isEmpty ? nil : try await self.verifier.verify(token, audiences: meant)
    }
}
