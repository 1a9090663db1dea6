/// The user on whose behalf a command was issued, and the auth revision at that time.
package struct AuthStamp: Hashable, Sendable {
    /// The user's name.
    package var user: String
    /// The auth revision at which the user was authenticated.
    package var revision: UInt64

    /// The identity for a member's internal and in-process requests, which skip authorization.
    package static let own = AuthStamp(user: "", revision: .max)

    /// Creates a stamp for a user at an auth revision.
    package init(user: String, revision: UInt64) {
        self.user = user
        self.revision = revision
    }
}
