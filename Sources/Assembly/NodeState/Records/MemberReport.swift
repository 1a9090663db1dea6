/// A member of the store, as it answers.
package struct MemberReport: Codable, Sendable {
    package var name: String
    package var sizeBytes: Int64?
    package var isLeader = false
    package var isLearner = false
    /// True if it is in touch with a leader, and so a part of a quorum.
    package var knowsLeader: Bool
    package var clusterID: UInt64?
    package var revision: Int64?
    package var alarms: [String] = []
    /// True if values in its own state are damaged. `alarms` has those of all members.
    package var isDamaged = false
    /// The reason why it did not answer.
    package var failure: String?

    package init(
        name: String,
        knowsLeader: Bool = false,
        clusterID: UInt64? = nil,
        revision: Int64? = nil,
        failure: String? = nil
    ) {
        self.name = name
        self.knowsLeader = knowsLeader
        self.clusterID = clusterID
        self.revision = revision
        self.failure = failure
    }

    /// etcd's name for the alarm of a full store, which the API's readiness check repeats.
    package static let spaceAlarmName = "NOSPACE"

    /// A NOSPACE alarm of this member or of another one.
    package var spaceAlarm: String? { self.alarms.first { $0.contains(Self.spaceAlarmName) } }

    /// True if it answers, and has no damage.
    package var isSound: Bool { self.failure == nil && !self.isDamaged }
}
