package import Core
internal import Linux
internal import Runtime

/// The health of a node's loops, in a file of the state directory. The supervisor writes it for `martlet status`.
package struct LoopRecord: Sendable {
    package let path: String

    package init(_ layout: ClusterLayout) { self.path = "\(layout.health).loops.json" }

    /// The recorded loops; none if the record is missing or damaged.
    package var loops: [LoopHealth] { (try? JSONFile.read([LoopHealth].self, at: self.path)) ?? [] }

    /// True if the record is there but cannot be read. The supervisor writes a missing one again.
    package var isDamaged: Bool {
        Files.exists(self.path) && (try? JSONFile.read([LoopHealth].self, at: self.path)) == nil
    }

    /// Replaces the record.
    package func write(_ loops: [LoopHealth]) throws { try JSONFile.write(loops, to: self.path, durable: false) }
}
