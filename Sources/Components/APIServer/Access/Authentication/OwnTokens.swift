/// Tokens that do not say whom they are meant for are meant for this server, and prove nothing to another.
struct OwnTokens: TokenVerifier {
    let verifier: any TokenVerifier
    /// By which this server is meant.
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
