/// The options that select the objects of a list, watch or collection request.
package struct ListOptions: Hashable, Sendable {
    /// The label selector; empty selects all objects.
    package var labelSelector = ""
    /// The field selector; empty selects all objects.
    package var fieldSelector = ""
    /// The page size; 0 returns all objects at once.
    package var limit = 0
    /// The `continue` token from the previous page.
    package var continueToken = ""
    /// For a list, the required freshness. For a watch, the start; if empty, it starts with all existing objects.
    package var resourceVersion = ""
    /// "Exact" or "NotOlderThan".
    package var resourceVersionMatch = ""

    /// All objects.
    package init(labelSelector: String = "", fieldSelector: String = "", resourceVersion: String = "") {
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
