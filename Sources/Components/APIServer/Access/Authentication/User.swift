internal import KubernetesAPI

/// The user making a request.
struct User: Hashable, Sendable {
    var name: String
    var uid = ""
    var groups: [String]
    /// Extra attributes from the authenticator, as in the `extra` field of reviews.
    var extra = TextMap<[String]>()

    static let anonymousName = "system:anonymous"
    static let mastersGroup = "system:masters"
    /// The key among the extras that identifies the token or client certificate of a request.
    static let credentialID = "authentication.kubernetes.io/credential-id"
    static let unauthenticatedGroup = "system:unauthenticated"
    static let authenticatedGroup = "system:authenticated"

    /// The user as reviews show it.
    var info: AuthenticationV1.UserInfo {
        AuthenticationV1.UserInfo {
            $0.username = self.name
            $0.uid = self.uid
            $0.groups = self.groups
            $0.extra = self.extra.dictionary { values in AuthenticationV1.ExtraValue { $0.items = values } }
        }
    }

    /// The user of unauthenticated requests.
    static let anonymous = User(name: Self.anonymousName, groups: [Self.unauthenticatedGroup])

    var isAnonymous: Bool { self.name == Self.anonymousName }
}
