/// The result of token authentication: the user and the token's audiences.
struct Authentication: Hashable, Sendable {
    var user: User
    /// Of the audiences that were asked for, those that the token is good for.
    var audiences: [String]
}
