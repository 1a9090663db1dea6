/// The place of a copy on its node, which is also its state. A copy changes its state by one rename.
package enum CopyPlace: Codable, Hashable, Sendable {
    /// The only place from which pods get a volume.
    case live
    /// The volume was deleted, and `mctl undo` can bring it back.
    case kept
    /// A move has copied it here. It counts only once its source has moved away.
    case arrived
    /// It has moved away. Its record outlasts its data, and leads a restored cluster to the volume.
    case moved
    /// It comes from a backup, and waits until it is known that no node has a newer one.
    case restored
    /// Another copy has taken its place. The number tells several of them apart.
    case replaced(Int64)

    /// The places of which a node has only one.
    package static let fixed: [CopyPlace] = [.live, .kept, .arrived, .moved, .restored]

    /// The places at which a copy shows that its volume has been made already, the most telling first.
    package static let ofExistingVolume: [CopyPlace] = [.live, .kept, .moved, .restored]

    /// The name in commands and annotations, such as `kept` or `replaced-1798000000`.
    package var name: String {
        switch self {
        case .live: "live"
        case .kept: "kept"
        case .arrived: "arrived"
        case .moved: "moved"
        case .restored: "restored"
        case .replaced(let number): "replaced-\(number)"
        }
    }

    /// Reads a `name`. Returns nil for any other text.
    package init?(name: String) {
        let replaced = Int64(name.trimmingPrefix("replaced-")).map(CopyPlace.replaced)
        guard let place = (Self.fixed + [replaced]).first(where: { $0?.name == name }) ?? nil else { return nil }
        self = place
    }
}
