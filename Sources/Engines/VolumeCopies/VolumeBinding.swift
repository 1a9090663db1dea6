internal import Core

/// The part of a local volume's state that its PersistentVolume holds.
package struct VolumeBinding: Hashable, Sendable {
    /// A person's choice of the copy that is to become live on the volume's node (`martlet volume revive`). It names
    /// the copy's generation, so that it cannot take effect a second time after a restore.
    package struct Wish: Hashable, Sendable {
        package var place: CopyPlace
        package var generation: Int64

        /// Makes the wish for a copy.
        package init(_ copy: VolumeCopy) {
            self.place = copy.place
            self.generation = copy.generation
        }

        /// Reads a `text`. Returns nil for any other.
        package init?(text: String) {
            let (name, number) = text.cut(at: "@")
            guard let place = CopyPlace(name: name), let generation = number.flatMap({ Int64($0) }) else { return nil }
            self.place = place
            self.generation = generation
        }

        /// The annotation's value, such as `kept@2`.
        package var text: String { "\(self.place.name)@\(self.generation)" }
    }

    /// The annotation with the `generation`. The kubelet hands it to the driver, in the volume's context.
    package static let generationKey = "local.martlet.io/generation"
    /// The annotation with the `wish`.
    package static let wishKey = "local.martlet.io/revive"
    /// The annotation with the `owner`.
    package static let ownerKey = "local.martlet.io/revived-for"
    /// The parameter with the `generation` of the volume of which a clone or a snapshot is made.
    package static let sourceGenerationParameter = "csi.storage.k8s.io/source-generation"
    /// The parameter of `CreateVolume` with the UID of the claim. Earlier nodes ignore those with this prefix.
    package static let claimUIDParameter = "csi.storage.k8s.io/pvc/uid"

    /// The node of its affinity, to which its pods go.
    package var node: String
    /// The newest generation that is known. No older copy is mounted.
    package var generation: Int64
    package var wish: Wish?
    /// The one who has asked for a deleted volume by its ID. A node may have lied that it is theirs, so the copies of
    /// other owners on other nodes are not used. Nil for all other volumes.
    package var owner: VolumeOwner?
    /// True if its claim is gone and its policy is `Delete`, so that its data are no longer wanted.
    package var isReclaimed = false

    /// Makes the binding of a volume that is in use.
    package init(node: String, generation: Int64 = VolumeCopy.firstGeneration) {
        self.node = node
        self.generation = generation
    }

    /// Reads the generation from a PersistentVolume's annotations, or from a volume's context.
    package static func generation(in annotations: [String: String]) -> Int64 {
        max(annotations[Self.generationKey].flatMap { Int64($0) } ?? 0, VolumeCopy.firstGeneration)
    }

    /// True if a pod may mount a node's live copy, given the generation in its PersistentVolume.
    package static func mayMount(_ copy: VolumeCopy, generation: Int64) -> Bool {
        copy.place == .live && !copy.isSealed && copy.generation >= generation
    }

    /// True if a node may erase a volume's kept copy, given the API's answer at that moment.
    /// - Parameter binding: nil if the volume has no PersistentVolume.
    package static func mayErase(_ binding: VolumeBinding?) -> Bool { binding?.isReclaimed ?? true }
}
