internal import KubernetesAPI

/// All that a field selector requires of one field.
struct FieldCondition: Sendable {
    let field: SelectedField
    private let requirements: [FieldSelector.Requirement]

    /// The conditions of a selector, sorted by field.
    static func all(of selector: FieldSelector, in call: ResourceCall) -> [FieldCondition] {
        Dictionary(grouping: selector.requirements) { $0.field }.sorted { $0.key < $1.key }.map {
            Self(field: SelectedField($0.key, of: call.definition, storedAs: call.storedSchema), requirements: $0.value)
        }
    }

    /// The value that the field must equal, if there is one.
    var requiredValue: String? { self.requirements.first { $0.isEqual }?.value }

    func matches(_ text: String) -> Bool { self.requirements.allSatisfy { (text == $0.value) == $0.isEqual } }
}
