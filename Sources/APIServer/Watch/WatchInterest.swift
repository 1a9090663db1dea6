internal import KubernetesAPI

/// The filter that a change must match to wake a watcher. Thousands of watchers of a few objects each thus cost nothing
/// while other objects change.
enum WatchInterest: Hashable, Sendable {
    case everything
    /// Objects whose keys begin so: those of a namespace.
    case keys(prefix: [UInt8])
    /// One object.
    case key([UInt8])
    /// Objects that have, or had, this value in a field.
    case field(String, value: String)

    /// The narrowest interest that takes in all that a watch selects.
    init(_ selector: ObjectSelector, of call: ResourceCall) {
        let keys = call.codec.keys
        // Fields are read from the stored version; those of custom resources are not indexed.
        let hasFields = call.definition.custom == nil && call.definition.schema == call.codec.definition.schema
        if let key = selector.onlyKey(in: keys) {
            self = .key(key)
        } else if hasFields, let required = selector.fields.requiredFields.first(where: Self.isOwn) {
            self = .field(required.field, value: required.value)
        } else if keys.isNamespaced, !selector.namespace.isEmpty {
            self = .keys(prefix: keys.range(namespace: selector.namespace).start)
        } else {
            self = .everything
        }
    }

    private static func isOwn(field: String, value: String) -> Bool { !field.hasPrefix("metadata.") }
}
