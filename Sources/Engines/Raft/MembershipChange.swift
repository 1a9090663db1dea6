/// A configuration change: the payload of an entry of kind `membership`.
package struct MembershipChange: Hashable, Sendable {
    /// The complete membership from that entry on.
    package var membership: Membership
    /// Context for the state machine, opaque to Raft; empty when leaving a joint configuration.
    package var context: [UInt8]

    /// A change to `membership`.
    package init(membership: Membership, context: [UInt8] = []) {
        self.membership = membership
        self.context = context
    }

    /// The membership, then the context.
    package func encoded() -> [UInt8] { self.membership.encoded() + self.context }

    /// Decodes the output of `encoded`; nil for anything else, and for a membership without voters.
    package init?(encoded bytes: [UInt8]) {
        var rest = bytes[...]
        guard let membership = Membership(consuming: &rest), !membership.voters.isEmpty else { return nil }
        self.init(membership: membership, context: Array(rest))
    }
}
