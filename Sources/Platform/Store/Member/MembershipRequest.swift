/// A request for a membership change on its way through the log.
struct MembershipRequest: Sendable {
    /// The request's unique ID.
    let id: UInt64
    /// The requested membership change.
    let edit: MemberEdit
    /// Receives the member list once the change is applied.
    let answer: PendingAnswer<[Etcd.Member]>
}
