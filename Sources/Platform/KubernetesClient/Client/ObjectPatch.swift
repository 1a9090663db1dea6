/// A change to some fields of an object, which leaves the others as they are.
public enum ObjectPatch: Hashable, Sendable {
    /// A JSON merge patch (RFC 7386): objects are merged, lists are replaced, and null removes a field.
    case merge(JSONValue)
    /// A strategic merge patch, which also merges lists such as a pod's containers. Only built-in kinds take it.
    case strategicMerge(JSONValue)
    /// A JSON patch (RFC 6902): operations such as `["op": "remove", "path": "/spec/replicas"]`.
    case json([JSONValue])

    var body: (type: PatchType, value: JSONValue) {
        switch self {
        case .merge(let value): (.merge, value)
        case .strategicMerge(let value): (.strategicMerge, value)
        case .json(let operations): (.json, .array(operations))
        }
    }
}
