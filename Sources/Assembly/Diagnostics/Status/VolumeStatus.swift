internal import LocalVolumes
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import VolumeCopies

/// The copies of local volumes on this node's disk, and the state of the protection of deleted ones.
struct VolumeStatus: Codable, Sendable {
    var live: Int
    /// The number of deleted volumes whose data are kept.
    var kept: Int
    /// The number of other copies with data, which only a person erases.
    var others: Int
    /// The claims whose kept data were erased before their time.
    var displaced: [String]
    /// The reason why the data of a volume that is deleted now would not be kept; nil if they would.
    var unprotectedReason: String?

    /// Reads the disk. It blocks.
    init(_ options: ClusterOptions) throws {
        let directory = VolumeDirectory(root: ClusterLayout(options).volumes)
        let copies = try directory.copies().filter(\.hasData)
        self.live = copies.count { $0.place == .live }
        self.kept = copies.count { $0.place == .kept }
        self.others = copies.count - self.live - self.kept
        self.displaced = directory.displacedClaims
        if !options.volumes.local {
            self.unprotectedReason = "--local-volumes is false, and no pod can mount one either"
        } else if !options.volumes.keepDeleted {
            self.unprotectedReason = "--keep-deleted-volumes is false"
        } else if let disk = directory.usage, try KeptVolumeRules.shortageTest(options)(disk) {
            self.unprotectedReason = "their disk has less room than the kubelet's eviction threshold"
        }
    }

    /// The lines for a terminal; none for a node without volumes.
    var lines: [String] {
        guard self.live + self.kept + self.others + self.displaced.count > 0 else { return [] }
        let counts = [
            ("live here", self.live), ("deleted volumes kept here", self.kept),
            ("other copies here, which \(command: .listVolumes) shows", self.others),
        ]
        let displaced = self.displaced.isEmpty ? nil : self.displaced.abridged
        return counts.filter { $0.1 > 0 }.map { "\($0): \($1)" }
            + [
                displaced.map { "erased early to make room: \($0)" },
                self.unprotectedReason.map { "undo cannot bring a volume's data back, since \($0)" },
            ].compactMap(\.self)
    }
}
