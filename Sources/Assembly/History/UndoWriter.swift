package import ClientSession
package import KubernetesClient

/// Sends the writes of an undo, and reports them in the format that the command was asked for.
package protocol UndoWriter {
    /// The connection through which it writes.
    var session: Session { get }
    /// The place at which a write stops short of being stored.
    var dryRun: DryRun { get set }

    /// Sends an object, and returns the result.
    func send(_ verb: APIVerb, _ object: Manifest, query: [(name: String, value: String)]) async throws -> Manifest
    /// Prints what has happened to an object.
    mutating func report(_ object: Manifest, _ action: String) throws
}
