/// The user namespace of a node that runs without the machine's root, in which the kernel allows less (KEP-2033).
package struct UserNamespace: Equatable, Sendable {
    /// That of this process when it first asks; nil for the initial namespace.
    package static let current = Files.line("/proc/self/gid_map").flatMap(UserNamespace.init(groupMap:))

    /// The beginning of the names of overlayfs' extended attributes. Only the machine's root can set trusted ones.
    package static var overlayAttributePrefix: String { Self.current == nil ? "trusted.overlay." : "user.overlay." }
    /// The mount options with which overlayfs uses those attributes.
    package static var overlayOptions: [String] { Self.current == nil ? [] : ["userxattr"] }

    /// The highest group ID up to which all are mapped.
    package private(set) var lastGroup: UInt32 = 0

    /// Reads the text of `/proc/PID/gid_map`; nil if it maps all IDs.
    package init?(groupMap: String) {
        let lines = groupMap.split(separator: "\n").map { $0.split(separator: " ").compactMap { UInt32($0) } }
        guard lines != [[0, 0, .max]] else { return nil }
        for range in lines.filter({ $0.count == 3 }).sorted(by: { $0[0] < $1[0] }) where range[0] <= self.lastGroup &+ 1
        {
            self.lastGroup = range[0] &+ range[2] &- 1
        }
    }
}
