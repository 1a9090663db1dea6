package import Core
internal import Runtime

/// The health of a node's loops, in a file of the state directory. The supervisor writes it for `martlet status`.
package struct LoopRecord: Sendable {
    package let path: String

    package init(_ layout: ClusterLayout) { self.path = "\(layout.health).loops.json" }

    /// Returns the recorded loops; none if the record is missing, since the supervisor then writes it again.
    /// - Throws: if the record is there but cannot be read.
    package func read() throws -> [LoopHealth] { try JSONFile.read([LoopHealth].self, at: self.path) ?? [] }

    /// Replaces the record.
    package func write(_ loops: [LoopHealth]) throws { try JSONFile.write(loops, to: self.path, durable: false) }
}
