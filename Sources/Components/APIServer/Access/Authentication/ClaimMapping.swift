/// The CEL claim mappings that turn an identity provider's token into a user.
package struct ClaimMapping: Hashable, Sendable {
    /// A validation rule for the claims or the resulting user.
    package struct Rule: Hashable, Sendable {
        package var expression: String
        /// The failure message; "" to use the expression itself.
        package var message: String
    }

    /// An attribute of the user beyond name, uid and groups.
    package struct Extra: Hashable, Sendable {
        package var key: String
        package var expression: String
    }

    /// The user's name; nil: a claim is.
    package var username: String?
    /// The user's groups; nil: a claim holds them, or nothing.
    package var groups: String?
    /// The user's uid; nil: a claim is, or nothing.
    package var uid: String?
    package var extra: [Extra] = []
    package var claimRules: [Rule] = []
    package var userRules: [Rule] = []

    /// No expressions.
    package init() {}
}
