/// The options that select the objects of a list or collection request.
public struct ListOptions: Hashable, Sendable {
    /// The label selector; empty selects all objects.
    public var labelSelector = ""
    /// The field selector; empty selects all objects.
    public var fieldSelector = ""
    /// The page size; 0 returns all objects at once.
    public var limit = 0
    /// The `continue` token from the previous page.
    public var continueToken = ""
    /// The required freshness: empty for the newest state, or "0" for any that the server has at hand.
    public var resourceVersion = ""
    /// The meaning of ``resourceVersion``: "Exact" or "NotOlderThan".
    public var resourceVersionMatch = ""

    /// Creates options, by default for all objects at once.
    public init(labelSelector: String = "", fieldSelector: String = "", resourceVersion: String = "", limit: Int = 0) {
        self.limit = limit
        self.labelSelector = labelSelector
        self.fieldSelector = fieldSelector
        self.resourceVersion = resourceVersion
    }

    /// The options as query items.
    var query: [(name: String, value: String)] {
        let items = [
            ("labelSelector", self.labelSelector), ("fieldSelector", self.fieldSelector),
            ("limit", self.limit > 0 ? String(self.limit) : ""), ("continue", self.continueToken),
            ("resourceVersion", self.resourceVersion), ("resourceVersionMatch", self.resourceVersionMatch),
        ]
        return items.filter { !$0.1.isEmpty }.map { (name: $0.0, value: $0.1) }
    }
}
