/// A query over fields: `spec.nodeName=a,status.phase!=Failed`. All requirements must hold.
package struct FieldSelector: Hashable, Sendable {
    /// One condition.
    package struct Requirement: Hashable, Sendable {
        /// The name of the field as the query gives it.
        package var field: String
        /// True for `=`, false for `!=`.
        package var isEqual: Bool
        /// The value, without escapes.
        package var value: String
    }

    /// The requirements, sorted by field.
    package let requirements: [Requirement]
    private let paths: [MessagePath?]
    /// The CRD version that locates a custom resource's selectable fields.
    private let custom: AnyCustomFields?

    /// Selects every object.
    package static let everything = FieldSelector(requirements: [], paths: [])

    private init(requirements: [Requirement], paths: [MessagePath?], custom: AnyCustomFields? = nil) {
        self.requirements = requirements
        self.paths = paths
        self.custom = custom
    }

    /// Parses the requirements of a field selector, without checking its fields against a resource.
    package static func requirements(of text: String) throws(SelectorError) -> [Requirement] {
        try FieldSelectorParser.requirements(text)
    }

    /// Parses a field selector for a resource.
    /// - Throws: `SelectorError` if the syntax is invalid or a field is not selectable for the kind.
    package init(_ text: String, for resource: ResourceDefinition) throws(SelectorError) {
        let requirements = try FieldSelectorParser.requirements(text)
        var paths: [MessagePath?] = []
        for requirement in requirements {
            let path = try SelectableFields.path(of: requirement.field, in: resource)
            let isMetadata = resource.customFields == nil || path.hasPrefix("metadata.")
            paths.append(isMetadata ? MessagePath(resource.schema, path) : nil)
        }
        self.init(requirements: requirements, paths: paths, custom: resource.customFields)
    }

    /// True if the selector matches every object.
    package var isEverything: Bool { self.requirements.isEmpty }

    /// True if the selector matches this object of the kind.
    package func matches(_ object: Message) -> Bool {
        zip(self.requirements, self.paths).allSatisfy { requirement, path in
            if let custom = self.custom?.base, let object = object.unstructured {
                let text = custom.text(ofField: requirement.field, in: object)
                return (text == requirement.value) == requirement.isEqual
            }
            let text = SelectableFields.text(of: path?.value(in: object), field: requirement.field, in: object)
            return (text == requirement.value) == requirement.isEqual
        }
    }

    /// Returns the value that the selector requires a field to equal; nil if it requires none.
    package func requiredValue(of field: String) -> String? {
        self.requirements.first { $0.field == field && $0.isEqual }?.value
    }
}

extension FieldSelector: CustomStringConvertible {
    package var description: String {
        self.requirements.map { Self.query($0.field, isEqual: $0.isEqual, $0.value) }.joined(separator: ",")
    }

    /// Returns the field selector `field=value`, or `field!=value` if `isEqual` is false, with the value escaped.
    package static func query(_ field: String, isEqual: Bool = true, _ value: String) -> String {
        field + (isEqual ? "=" : "!=") + FieldSelectorParser.escaped(value)
    }
}
