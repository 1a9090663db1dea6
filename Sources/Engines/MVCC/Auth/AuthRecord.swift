/// A record to persist after a change to users or roles; nil means deleted.
package enum AuthRecord: Hashable, Sendable {
    case user(String, AuthUser?)
    case role(String, AuthRole?)
    /// The auth-enabled flag and the auth revision.
    case settings(isEnabled: Bool, revision: UInt64)
}
