/// A problem with one member that all members must know about. It stays in the replicated state until it is cleared.
package struct Alarm: Hashable, Comparable, Sendable {
    /// The alarm type; the raw values are etcd's.
    package enum Kind: UInt8, CaseIterable, Sendable {
        /// The member's state has reached its size limit.
        case noSpace = 1
        /// The member's state differs from the others'.
        case corrupt = 2

        /// etcd's name for the alarm type.
        package var name: String {
            switch self {
            case .noSpace: "NOSPACE"
            case .corrupt: "CORRUPT"
            }
        }
    }

    /// The alarm type.
    package var kind: Kind
    /// The ID of the affected member.
    package var member: UInt64

    /// An alarm of a member.
    package init(_ kind: Kind, of member: UInt64) {
        self.kind = kind
        self.member = member
    }

    package static func < (left: Alarm, right: Alarm) -> Bool {
        (left.kind.rawValue, left.member) < (right.kind.rawValue, right.member)
    }
}

extension Alarm: CustomStringConvertible {
    /// The alarm as etcd prints it, including the trailing space.
    package var description: String { "memberID:\(self.member) alarm:\(self.kind.name) " }
}
