/// The result of token authentication: the user and the token's audiences.
struct Authentication: Hashable, Sendable {
    var user: User
    /// The requested audiences that the token is valid for.
    var audiences: [String]
}
