/// One atomic and durable change to the copies of a volume on a node's disk.
package enum CopyChange: Hashable, Sendable {
    /// Writes the generation, the destination, the marks and the time into the record at the copy's place.
    case write(VolumeCopy)
    case rename(CopyPlace, to: CopyPlace)
    /// Seals the live copy.
    case seal
    /// Removes the seal of the live copy, if it has one.
    case unseal
    /// Erases the data of the copy that has moved away.
    case eraseData
    case erase(CopyPlace)
}

/// The reason why a node does not carry out a `CopyOrder`.
package enum CopyError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The copy is not as the order expects.
    case changed
    /// A pod or a running move has the live copy.
    case inUse

    package var description: String {
        switch self {
        case .changed: "its copies have changed meanwhile"
        case .inUse: "a pod has it mounted, or it is being moved"
        }
    }
}
