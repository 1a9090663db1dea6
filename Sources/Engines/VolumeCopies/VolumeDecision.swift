/// The verdict on a volume that has a PersistentVolume: its condition, and the next step towards a better one.
package struct VolumeDecision: Hashable, Sendable {
    /// The reason why pods do or do not get the volume.
    package enum Condition: Hashable, Sendable {
        /// Its node has the newest copy, and pods get that.
        case ready
        /// The same, but another node has a live copy too, which may have newer rows.
        case forked(other: PlacedCopy)
        /// A running `martlet volume move` has sealed it.
        case moving
        /// A copy is about to become live, or its PersistentVolume is about to follow it.
        case settling
        /// These nodes may have a newer copy, and do not answer.
        case unconfirmed(silentNodes: [String])
        /// No copy that its node could use is known to be the newest. A person has to choose one.
        case undecided
        /// No node that answers has any data of it.
        case missing
        /// Its node does not answer, or its data are no longer wanted.
        case unknown
    }

    /// One change to a node or to the PersistentVolume.
    package enum Step: Hashable, Sendable {
        case order(CopyOrder, node: String)
        case write(VolumeBinding)
    }

    package var condition: Condition
    /// Nil if nothing can or need be done.
    package var step: Step?

    init(_ condition: Condition, _ step: Step? = nil) {
        self.condition = condition
        self.step = step
    }
}
