internal import Documents
internal import KubernetesAPI
internal import Wire

extension CustomKind {
    /// Returns all validation errors of an object.
    /// - Parameters:
    ///   - old: the object before the change; nil on create.
    ///   - metadataErrors: errors in the metadata, which come first in the result.
    func errors(
        _ object: Message,
        _ resource: ResourceDefinition,
        from old: Message? = nil,
        after metadataErrors: [FieldError]
    ) -> [FieldError] {
        var errors = metadataErrors
        guard let view = object.unstructured else { return errors }
        if view.kind != resource.kind {
            errors.append(.invalid("kind", view.kind, "must be \(resource.kind)"))
        }
        if view.apiVersion != resource.apiVersion {
            errors.append(.invalid("apiVersion", view.apiVersion, "must be \(resource.apiVersion)"))
        }
        let (json, oldJSON) = self.values(view, old?.unstructured)
        errors += SchemaValidator.errors(json, self.schema, from: oldJSON)
        for path in self.scale.map({ [$0.specReplicas, $0.statusReplicas] }) ?? [] {
            guard let count = view.value(at: path)?.integer, !(0...Int64(Int32.max)).contains(count) else { continue }
            let detail = count < 0 ? "should be a non-negative integer" : "should be less than or equal to \(Int32.max)"
            errors.append(.invalid(FieldPath("." + path.joined(separator: ".")), .integer(count), detail))
        }
        errors += EmbeddedObjects.errors(in: json, schema: self.schema, at: SchemaPlace())
        errors += ListElements.duplicates(json, schema: self.schema, at: SchemaPlace())
        guard self.schema.hasRules else { return errors }
        // CEL rules assume that the values conform to the schema.
        guard !errors.contains(where: \.isStructural) else {
            let text =
                "some validation rules were not checked because the object was invalid; correct the existing errors "
                + "to complete validation"
            return errors + [.invalid(FieldPath(), .null, text)]
        }
        errors += RuleChecker.errors(json, self.schema, from: oldJSON)
        return errors
    }

    /// Both states as JSON. A member that did not change is parsed once.
    private func values(_ new: Unstructured.Object, _ old: Unstructured.Object?) -> (new: JSONValue, old: JSONValue?) {
        var new = new
        var old = old
        let texts = new.encodedMembers
        // The managed fields matter only to checks of the whole object, and to whether that is unchanged.
        if self.schema.programs.isEmpty, self.schema.rules.options.isEmpty, texts != old?.encodedMembers {
            new.metadata.managedFields = []
            old?.metadata.managedFields = []
        }
        let json = new.json
        guard let old else { return (json, .none) }
        let oldJSON = old.json { name, text in
            guard texts[name] != text else { return json[name] }
            return try? JSONParser.parse(text)
        }
        return (json, .some(oldJSON))
    }
}

extension FieldError {
    /// True if the error means that a value has the wrong type, is missing, is unsupported or is too large for CEL
    /// rules.
    fileprivate var isStructural: Bool {
        switch self.code {
        case .required, .tooLong, .tooMany, .typeInvalid, .notSupported: true
        case .notFound, .duplicate, .invalid, .forbidden, .internal: false
        }
    }
}
