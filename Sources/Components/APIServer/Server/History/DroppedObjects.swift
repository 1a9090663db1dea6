internal import Core
internal import Documents
internal import KubernetesAPI

/// The objects of a request about the past of which the history has dropped versions.
struct DroppedObjects: CustomStringConvertible {
    private static let namedMax = 5

    /// True if the request is about one object, and not a collection.
    let isOfOneObject: Bool
    let isEmpty: Bool
    private let resource: String
    /// Each is `NAME` or `NAMESPACE/NAME`. A dropped version cannot be held against a selector, and the user may have
    /// the right to see only what that matches, so a request with a selector gets no names.
    private let names: [String]

    /// Finds those that lack a version between two revisions, both included.
    init(
        _ call: ResourceCall,
        from first: Int64,
        to last: Int64,
        in history: StoreHistory,
        of timeline: HistoryTimeline
    )
        async throws
    {
        let keys = call.codec.keys
        let selector = try ObjectSelector(call)
        let only = call.name.isEmpty ? selector.onlyKey(in: keys) : keys.key(namespace: call.namespace, name: call.name)
        let range = only.map { (start: $0, end: $0 + [0]) } ?? keys.range(namespace: call.namespace)
        let found = try await history.droppedKeys(in: range, from: first, to: last, of: timeline)
        let named = only != nil || selector.isEverything ? found : []
        self.isOfOneObject = only != nil
        self.isEmpty = found.isEmpty
        self.resource = "\(call.groupResource)"
        self.names = named.map { String(decoding: $0.dropFirst(keys.prefix.utf8.count), as: UTF8.self) }
    }

    /// For example "configmaps shop/a, shop/b and 3 more".
    var description: String {
        guard !self.names.isEmpty else { return "some \(self.resource) that may match" }
        return "\(self.resource) \(self.names.abridgedLine(to: Self.namedMax))"
    }

    var json: JSONValue { .array(self.names.map(JSONValue.string)) }
}
