/// The options of a create, update or patch request.
public struct WriteOptions: Hashable, Sendable {
    /// True to validate the request without persisting it.
    public var isDryRun = false
    /// The writer's name in managed fields; empty: from the user agent.
    public var fieldManager = ""
    /// The treatment of unknown fields: "Ignore", "Warn" or "Strict"; empty for the server's default.
    public var fieldValidation = ""
    /// True to take over conflicting fields from other managers in a server-side apply.
    package var force = false

    /// Creates options, by default those of the server.
    public init(isDryRun: Bool = false, fieldManager: String = "") {
        self.isDryRun = isDryRun
        self.fieldManager = fieldManager
    }

    /// The options as query items.
    var query: [(name: String, value: String)] {
        let items = [
            ("dryRun", self.isDryRun ? "All" : ""), ("fieldManager", self.fieldManager),
            ("fieldValidation", self.fieldValidation), ("force", self.force ? "true" : ""),
        ]
        return items.filter { !$0.1.isEmpty }.map { (name: $0.0, value: $0.1) }
    }
}
