internal import FoundationEssentials

/// The requests about a node's copies, which are POSTs to its kubelet at `/volumeCopies/NAME`, with JSON.
package enum CopyRequest: String, Sendable {
    /// Answers with all copies.
    case list
    /// The same with the sizes of their data, which takes long.
    case measure
    /// Answers with the IDs of all snapshots.
    case snapshots
    /// Carries out a `CopyOrder`.
    case order
    /// Answers once the volumes whose deletion only waits for a pod's end are kept, or that has taken too long.
    case awaitDeletions
    /// Erases kept copies while the disk is short of space.
    case reclaim

    /// The first segment of the paths.
    package static let segment = "volumeCopies"

    /// Returns the body for an order, or for a list of copies.
    package static func encode(_ value: some Encodable) throws -> [UInt8] { Array(try JSONEncoder().encode(value)) }

    /// Reads such a body.
    package static func decode<Value: Decodable>(_ type: Value.Type, from bytes: [UInt8]) throws -> Value {
        try JSONDecoder().decode(type, from: Data(bytes))
    }
}
