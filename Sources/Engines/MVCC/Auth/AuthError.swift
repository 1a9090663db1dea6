/// An auth error: a rejected change to users or roles, or denied access.
package enum AuthError: String, Error, Sendable, CaseIterable {
    case authenticationFailed
    case invalidManagement
    case invalidToken
    case notEnabled
    case oldRevision
    case permissionDenied
    case permissionNotGiven
    case permissionNotGranted
    case roleEmpty
    case roleExists
    case roleNotFound
    case roleNotGranted
    case rootRoleMissing
    case rootUserMissing
    case userEmpty
    case userExists
    case userNotFound
}
