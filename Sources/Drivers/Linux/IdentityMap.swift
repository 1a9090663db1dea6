/// The ID mapping between a user namespace and the host (user_namespaces(7)).
package struct IdentityMap: Hashable, Sendable {
    /// A contiguous range of IDs in the namespace and on the host.
    package struct Range: Hashable, Sendable {
        /// The first ID inside the namespace.
        package var inside: UInt32
        /// The host ID that `inside` maps to.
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

    /// The host's user and group IDs of the namespace's root; nil if root is not mapped.
    package var root: (user: UInt32, group: UInt32)? {
        guard let user = self.users.first(where: { $0.inside == 0 && $0.count > 0 }),
            let group = self.groups.first(where: { $0.inside == 0 && $0.count > 0 })
        else { return nil }
        return (user.host, group.host)
    }

    /// Formats ranges for `/proc/<pid>/uid_map`.
    static func text(_ ranges: [Range]) -> String {
        ranges.map { "\($0.inside) \($0.host) \($0.count)\n" }.joined()
    }
}
