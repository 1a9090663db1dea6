package import Wire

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

    /// Sorted by field.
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

    /// The requirements of a query, whatever it is asked of.
    package static func requirements(of text: String) throws(SelectorError) -> [Requirement] {
        try FieldSelectorParser.requirements(text)
    }

    /// Reads a query on a resource's objects.
    /// - Throws: `SelectorError` where the text is no query, or the kind has no such field to select by.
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

    /// The value that a field must have. Nil where the query leaves it open.
    package func requiredValue(of field: String) -> String? {
        self.requirements.first { $0.field == field && $0.isEqual }?.value
    }

    /// A condition on a field that holds text, which can be checked without the rest of the object.
    package struct TextRequirement: Hashable, Sendable {
        /// The field's path.
        package var path: MessagePath
        /// The text that it must have, or must not.
        package var value: String
        /// True for `=`, false for `!=`.
        package var isEqual: Bool
    }

    /// The conditions on fields that hold text; an object that is selected meets them all.
    /// - Parameter schema: of the objects that the selector was read for.
    package func texts(of schema: MessageSchema) -> [TextRequirement] {
        guard self.custom == nil else { return [] }
        return zip(self.requirements, self.paths).compactMap { requirement, path in
            // An event's source may also be told by another field.
            guard let path, path.isText(in: schema), requirement.field != "source" else { return nil }
            return TextRequirement(path: path, value: requirement.value, isEqual: requirement.isEqual)
        }
    }

    /// The fields that must have a value: what watches are indexed by.
    package var requiredFields: [(field: String, value: String)] {
        self.requirements.filter(\.isEqual).map { ($0.field, $0.value) }
    }
}

extension FieldSelector: CustomStringConvertible {
    package var description: String {
        self.requirements.map { Self.query($0.field, isEqual: $0.isEqual, $0.value) }.joined(separator: ",")
    }

    /// The query for objects of which a field has a value, or has not.
    package static func query(_ field: String, isEqual: Bool = true, _ value: String) -> String {
        field + (isEqual ? "=" : "!=") + FieldSelectorParser.escaped(value)
    }
}
