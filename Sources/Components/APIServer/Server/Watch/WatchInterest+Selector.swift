internal import APIRules
internal import KubernetesAPI

extension WatchInterest {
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
