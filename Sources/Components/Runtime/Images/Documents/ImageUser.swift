/// The `User` of an image's configuration: `user` or `user:group`, each a number or a name.
///
/// The kubelet's check of `runAsNonRoot` and the container's identity both come from here, so that they cannot differ.
package struct ImageUser: Sendable {
    package enum Identity: Sendable {
        /// A number is never looked up as a name, even if it is out of range.
        case number(Int64)
        case name(String)

        /// Returns nil for an empty text.
        init?(_ text: String) {
            guard !text.isEmpty else { return nil }
            self = Int64(text).map { .number($0) } ?? .name(text)
        }
    }

    /// Nil for root.
    package var user: Identity?
    /// Nil for the user's own group.
    package var group: Identity?

    package init(_ text: String) {
        let (user, group) = text.cut(at: ":")
        self.user = Identity(user)
        self.group = group.flatMap { Identity($0) }
    }
}
