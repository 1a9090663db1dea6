/// The configuration of a `RaftNode`. Time is counted in ticks, whose length the caller chooses.
package struct RaftSettings: Hashable, Sendable {
    /// This member's ID.
    package var id: NodeID
    /// The minimum number of ticks without a leader before an election starts; the maximum is 1.5 times as many.
    package var electionTicks: Int = 10
    /// The leader's heartbeat interval.
    package var heartbeatTicks: Int = 1
    /// The size limit for the entries of one message. The first entry is always included.
    package var messageBytesMax: Int = 1 << 20
    /// The size limit for the committed entries of one `Ready`. The first entry is always included.
    package var applyBytesMax: Int = 4 << 20
    /// The size of uncommitted entries at which a leader drops proposals. It also limits the commands to be forwarded.
    package var uncommittedBytesMax: Int = 64 << 20
    /// The maximum number of in-flight append messages per follower.
    package var inFlightMax: Int = 128
    /// The size of a follower's in-flight append messages at which the leader stops sending more.
    package var inFlightBytesMax: Int = 16 << 20
    /// The maximum number of reads awaiting confirmation.
    package var readsWaitingMax: Int = 1 << 16
    /// The random seed, which makes the members' election timeouts differ and runs reproducible.
    package var seed: UInt64

    /// Creates the default settings for a member.
    package init(id: NodeID, seed: UInt64) {
        self.id = id
        self.seed = seed
    }
}
