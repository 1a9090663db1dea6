/// The name and the client URL of a member of the store.
package typealias KnownMember = (name: String, url: String)

extension ClusterLayout {
    /// Reads the lines of `otherMembers`.
    package static func peers(in lines: [String]) -> [KnownMember] {
        lines.map { $0.split(separator: " ").map(String.init) }.filter { $0.count == 2 }.map { ($0[0], $0[1]) }
    }
}
