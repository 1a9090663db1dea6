internal import KubernetesAPI

extension WatchInterest {
    /// The narrowest interest that takes in all that a watch selects.
    init(_ selector: ObjectSelector, conditions: [FieldCondition], of call: ResourceCall) {
        let keys = call.codec.keys
        let isInNamespace = keys.isNamespaced && !selector.namespace.isEmpty
        let prefix = isInNamespace ? keys.range(namespace: selector.namespace).start : nil
        let condition = conditions.first { $0.requiredValue != nil && !$0.field.name.hasPrefix("metadata.") }
        if let key = selector.onlyKey(in: keys) {
            self = .key(key)
        } else if let condition, let value = condition.requiredValue, call.definition.schema == call.storedSchema {
            self = .field(condition.field, value: value)
        } else if let required = selector.labels.requirements.first(where: Self.hasOneValue) {
            self = .label(required.key, value: required.values[0], prefix: prefix)
        } else {
            self = prefix.map { .keys(prefix: $0) } ?? .everything
        }
    }

    private static func hasOneValue(_ requirement: LabelRequirement) -> Bool {
        requirement.values.count == 1 && [.equals, .doubleEquals, .isIn].contains(requirement.operator)
    }
}
