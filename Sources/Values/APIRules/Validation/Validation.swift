package import KubernetesAPI
package import Wire

/// Validates objects, with errors in Kubernetes' wording and order. The object must already have its defaults.
package enum Validation {
    /// Validates an object on create.
    package static func create(
        _ object: Message,
        _ resource: ResourceDefinition,
        features: FeatureGates = FeatureGates()
    ) -> [FieldError] {
        // Reviews and bindings are not stored, so they need no name.
        let isStored = resource.storagePrefix != nil
        var errors = isStored ? ObjectMetaRules.errors(ObjectMetadata.of(object), resource) : []
        if let custom = resource.custom { return custom.errors(object, resource, after: errors).eachOnce }
        errors += AutoscalerRules.minimumErrors(object, from: nil, features: features)
        errors += ValidationRules.create[object.schema]?(object) ?? []
        errors += ValidationRules.creation[object.schema]?(object) ?? []
        errors = AddressText.excusing(errors, of: object.schema, features: features)
        return Self.withSchemaErrors(errors, object).declarativeLast
    }

    /// Validates an object on update.
    /// - Parameter subresource: the subresource that was written, such as `status`; "" for the object itself.
    package static func update(
        _ object: Message,
        from old: Message,
        _ resource: ResourceDefinition,
        subresource: String = "",
        features: FeatureGates = FeatureGates()
    ) -> [FieldError] {
        let errors = Self.errors(of: object, from: old, in: resource, subresource: subresource, features: features)
            .declarativeLast
        guard resource.custom == nil, !errors.isEmpty else { return errors }
        // Ratcheting: an object that was stored before a rule became stricter keeps its problems, but gets no new ones.
        let stored = Set(ValidationRules.create[object.schema]?(old) ?? [])
        return AddressText.excusing(errors.filter { !stored.contains($0) }, of: object.schema, features: features) {
            Self.errors(of: old, from: old, in: resource, subresource: subresource, features: features)
        }
    }

    private static func errors(
        of object: Message,
        from old: Message,
        in resource: ResourceDefinition,
        subresource: String,
        features: FeatureGates
    ) -> [FieldError] {
        let metadata = ObjectMetadata.of(object)
        var errors = ObjectMetaRules.updateErrors(metadata, from: ObjectMetadata.of(old))
        errors += ObjectMetaRules.errors(metadata, resource)
        if let custom = resource.custom { return custom.errors(object, resource, from: old, after: errors).eachOnce }
        // The rules of the spec are skipped, because most subresource writes cannot change what they check.
        guard subresource.isEmpty else {
            if subresource == "status" { errors += ValidationRules.status[object.schema]?(object, old) ?? [] }
            return (errors + (ValidationRules.part[object.schema]?(object, old, subresource) ?? [])).eachOnce
        }
        errors += AutoscalerRules.minimumErrors(object, from: old, features: features)
        let own = ValidationRules.create[object.schema]?(object) ?? []
        let change =
            (ValidationRules.update[object.schema]?(object, old) ?? []) + ImmutableFields.errors(object, from: old)
        errors += ValidationRules.changesFirst.contains(object.schema) ? change + own : own + change
        return Self.withSchemaErrors(errors, object)
    }

    /// Returns the errors that are specific to the request's API version: `events.k8s.io` is stricter than `v1`.
    /// - Parameters:
    ///   - object: the object in its storage version, like `old`, which is nil on create.
    ///   - served: the resource in the version of the request.
    package static func versionErrors(_ object: Message, from old: Message?, served: ResourceDefinition) -> [FieldError]
    {
        guard served.schema == EventsV1.Event.schema else { return [] }
        return EventRules.strictErrors(CoreV1.Event(underlying: object), from: old.map { CoreV1.Event(underlying: $0) })
    }

    /// Adds the errors of `SchemaRules`, except for fields that already have an error or are inside one that does.
    private static func withSchemaErrors(_ errors: [FieldError], _ object: Message) -> [FieldError] {
        let named = Set(errors.map(\.field))
        var others = SchemaRules.errors(object).filter { named.isDisjoint(with: $0.field.enclosing) }
        if object.schema == AppsV1.StatefulSet.schema {
            // Its own rules report these, at the paths that its volumes have after the claim templates are added.
            others.removeAll { $0.code == .required || $0.code == .notSupported }
        }
        return (errors + others).eachOnce
    }
}

extension [FieldError] {
    /// The errors without duplicates, in the order of their first occurrence.
    var eachOnce: [FieldError] {
        var seen: Set<FieldError> = []
        return self.filter { seen.insert($0).inserted }
    }

    /// The same errors, marked as those of declarative validation. A rule must give these in the order of the fields.
    var declarative: [FieldError] {
        self.map { error in
            var error = error
            error.isDeclarative = true
            return error
        }
    }

    fileprivate var declarativeLast: [FieldError] { self.filter { !$0.isDeclarative } + self.filter(\.isDeclarative) }
}
