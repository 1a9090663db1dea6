/// The options of a watch request: its scope and duration.
package struct WatchOptions: Hashable, Sendable {
    /// The label selector; empty selects all objects.
    package var labelSelector = ""
    /// The field selector; empty selects all objects.
    package var fieldSelector = ""
    /// The resource version after which changes are reported. If empty, the watch starts with all existing objects.
    package var resourceVersion = ""
    /// The timeout after which the server closes the watch.
    package var timeoutSeconds: Int?
    /// True if the server may send bookmark events that report the watch's progress.
    package var allowsBookmarks = true
    /// True to receive all existing objects first, followed by a bookmark that marks their end.
    package var sendsInitialEvents = false

    /// Everything after `resourceVersion`.
    package init(labelSelector: String = "", fieldSelector: String = "", resourceVersion: String = "") {
        self.labelSelector = labelSelector
        self.fieldSelector = fieldSelector
        self.resourceVersion = resourceVersion
    }

    /// The options as query items.
    package var query: [(name: String, value: String)] {
        var items = [(name: "watch", value: "1")]
        if self.allowsBookmarks { items.append((name: "allowWatchBookmarks", value: "true")) }
        if self.sendsInitialEvents {
            items.append((name: "sendInitialEvents", value: "true"))
            items.append((name: "resourceVersionMatch", value: "NotOlderThan"))
        }
        if let seconds = self.timeoutSeconds { items.append((name: "timeoutSeconds", value: String(seconds))) }
        let rest = [
            ("labelSelector", self.labelSelector), ("fieldSelector", self.fieldSelector),
            ("resourceVersion", self.resourceVersion),
        ]
        return items + rest.filter { !$0.1.isEmpty }.map { (name: $0.0, value: $0.1) }
    }
}
