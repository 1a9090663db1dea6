/// Authenticates bearer tokens of one kind.
protocol TokenVerifier: Sendable {
    /// Authenticates a token; returns nil if it is not of this verifier's kind.
    /// - Parameter audiences: the token must be valid for at least one of these.
    /// - Throws: if the token is of this kind but invalid.
    func verify(_ token: String, audiences: [String]) async throws -> Authentication?
}
