/// The ID mapping between a user namespace and the host (user_namespaces(7)).
package struct IdentityMap: Hashable, Sendable {
    /// Ids that follow one another on both sides.
    package struct Range: Hashable, Sendable {
        /// The first one inside.
        package var inside: UInt32
        /// The host's for it.
        package var host: UInt32
        package var count: UInt32

        package init(inside: UInt32, host: UInt32, count: UInt32) {
            self.inside = inside
            self.host = host
            self.count = count
        }
    }

    package var users: [Range]
    package var groups: [Range]

    package init(users: [Range], groups: [Range]) {
        self.users = users
        self.groups = groups
    }

    /// The host's user and group for those that are root inside; nil where there is none.
    package var root: (user: UInt32, group: UInt32)? {
        guard let user = self.users.first(where: { $0.inside == 0 && $0.count > 0 }),
            let group = self.groups.first(where: { $0.inside == 0 && $0.count > 0 })
        else { return nil }
        return (user.host, group.host)
    }

    /// As `/proc/<pid>/uid_map` takes it.
    static func text(_ ranges: [Range]) -> String {
        ranges.map { "\($0.inside) \($0.host) \($0.count)\n" }.joined()
    }
}
