/// A user of the store, with a password and roles.
package struct AuthUser: Hashable, Sendable {
    /// The name.
    package var name: String
    /// The bcrypt hash of the password; empty for a user without one.
    package var passwordHash: [UInt8]
    /// The roles granted, in order.
    package var roles: [String] = []
    /// True if the user has no password and can authenticate only by client certificate.
    package var hasNoPassword: Bool

    /// The name of the user, and of the role, that may do everything.
    package static let root = "root"
    /// The maximum length of user and role names, which are keys in the trees that store them.
    package static let nameBytesMax = 500

    /// A user without roles.
    package init(name: String, passwordHash: [UInt8], hasNoPassword: Bool = false) {
        self.name = name
        self.passwordHash = passwordHash
        self.hasNoPassword = hasNoPassword
    }

    /// True if the user has the root role, which permits everything.
    package var isRoot: Bool { self.roles.contains(Self.root) }
}
