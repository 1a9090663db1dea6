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

    /// The expression for the username; nil if a claim is used instead.
    package var username: String?
    /// The expression for the groups; nil if they come from a claim or are not mapped.
    package var groups: String?
    /// The expression for the UID; nil if it comes from a claim or is not mapped.
    package var uid: String?
    package var extra: [Extra] = []
    package var claimRules: [Rule] = []
    package var userRules: [Rule] = []

    /// Creates a mapping without expressions.
    package init() {}
}
