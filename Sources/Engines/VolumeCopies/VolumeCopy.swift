internal import Core

/// One copy of a local volume's data on a node. The README has the model.
package struct VolumeCopy: Codable, Hashable, Sendable {
    /// The generation of a new volume, and of any volume from before there were generations.
    package static let firstGeneration: Int64 = 1
    /// The generation of a copy whose record cannot be read. Every other one is newer.
    package static let unknownGeneration: Int64 = 0

    /// The volume's identity: the handle in its PersistentVolume, which it keeps for life.
    package var volume: String
    package var place: CopyPlace
    /// The number that rises whenever a copy of the volume becomes the live one.
    package var generation: Int64
    package var owner = VolumeOwner()
    /// False once only the record is left of a copy that has moved away.
    package var hasData = true
    /// The node to which a copy has moved away; nil for all others.
    package var destination: String?
    /// True for a live copy that pods may not mount, because it is being copied to another node.
    package var isSealed = false
    /// True for a restored copy that `martlet restore --volumes` has chosen over all others.
    package var isChosen = false
    /// True if it descends from a backup that became live only because no other copy was found.
    package var isStandIn = false
    /// True for a live copy that a pod has mounted, or that a running move has sealed.
    package var isInUse = false
    /// The time at which it was made or came to its place, in seconds since the epoch.
    package var changed: Int64 = 0
    /// The size that its claim has asked for.
    package var capacityBytes: Int64 = 0
    /// The size of its data; nil unless it was asked for.
    package var usedBytes: Int64?

    /// Makes a copy that has data and is not in use.
    package init(volume: String, place: CopyPlace, generation: Int64) {
        self.volume = volume
        self.place = place
        self.generation = generation
    }

    /// True if a name has only ASCII letters, digits and `._-`, so that it is safe in a path and in a shell command.
    package static func isPlain(_ name: String) -> Bool {
        name.utf8.allSatisfy { byte in
            (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20) || "0123456789._-".utf8.contains(byte)
        }
    }

    /// The generation after this one.
    package var nextGeneration: Int64 { self.generation.plus(1) }
}

extension [VolumeCopy] {
    /// Returns the copy at a place, among those of one volume on one node.
    package subscript(place: CopyPlace) -> VolumeCopy? { self.first { $0.place == place } }
}
