/// A member's authentication settings, used once authentication is enabled. They should be the same on all members.
package struct StoreAuthConfiguration: Sendable {
    /// The bcrypt cost of password hashes; each step doubles the work.
    package var bcryptCost = 10
    /// The TTL of the store's own simple tokens, from their last use.
    package var tokenTimeToLive = Duration.seconds(300)
    /// Signed tokens in place of the store's own; nil: none.
    package var signedTokens: SignedTokens?
    /// True if a client without a token is authenticated by its certificate's Common Name.
    package var trustsCommonNames = false

    /// bcrypt's bounds, as etcd has them.
    package static let bcryptCosts = 4...31

    /// etcd's usual settings.
    package init() {}
}
