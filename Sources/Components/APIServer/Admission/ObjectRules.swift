internal import APIRules
internal import Core
internal import KubernetesAPI

/// The rules of the schema and the resource table, as writes apply them.
enum ObjectRules {
    /// Fills in what the client left out.
    static func setDefaults(_ object: inout Message) {
        Defaults.apply(to: &object)
    }

    /// Validates a new object. Throws `Invalid` with all errors.
    static func validateCreate(_ object: Message, _ call: ResourceCall, features: FeatureGates) throws {
        var errors = Validation.create(object, call.codec.definition, features: features)
        // These errors go after those of the metadata, in field order.
        let place = errors.firstIndex { !$0.field.description.hasPrefix("metadata") } ?? errors.endIndex
        errors.insert(contentsOf: SigningRequestContent.requestErrors(object), at: place)
        errors += Validation.versionErrors(object, from: nil, served: call.definition)
        errors += TrustBundleContent.errors(object) + PodCertificateContent.requestErrors(object)
        errors += ReservedAdmissionName.errors(object, call.definition)
        try Self.refuse(object, of: call.codec.definition, for: errors)
    }

    /// Validates an update. Throws `Invalid` with all errors.
    static func validateUpdate(_ object: Message, from old: Message, _ call: ResourceCall, features: FeatureGates)
        throws
    {
        let errors =
            Validation.update(
                object,
                from: old,
                call.codec.definition,
                subresource: call.subresource,
                features: features
            )
            + Validation.versionErrors(object, from: old, served: call.definition)
            + SigningRequestContent.certificateErrors(object) + TrustBundleContent.errors(object)
        try Self.refuse(object, of: call.codec.definition, for: errors)
    }

    private static func refuse(_ object: Message, of definition: ResourceDefinition, for errors: [FieldError]) throws {
        guard !errors.isEmpty else { return }
        let kind = GroupKind(group: definition.group, kind: object.unstructured?.kind ?? definition.kind)
        throw StatusError.invalid(kind, object.objectMeta.name, errors)
    }

    /// Removes duplicate owner references, and warns the client.
    static func deduplicateOwners(of object: inout Message, _ call: ResourceCall) {
        let owners = object.objectMeta.ownerReferences
        guard owners.count > 1 else { return }
        var seen: Set<MetaV1.OwnerReference> = []
        let repeated = owners.filter { !seen.insert($0).inserted }
        guard !repeated.isEmpty else { return }
        object.objectMeta.ownerReferences = owners.filter { seen.remove($0) != nil }
        call.request.notes.warn(
            ".metadata.ownerReferences contains duplicate entries; API server dedups owner references in 1.20+, and "
                + "may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: "
                + repeated.map(\.uid).joined(separator: ", ")
        )
    }

    /// Takes the fields that this endpoint does not write from the stored object; without one they are cleared.
    private static func reset(_ object: inout Message, from old: Message?, paths: [String]) {
        for path in paths {
            if path == "metadata" {
                Self.resetMetadata(&object, from: old)
                continue
            }
            guard let place = MessagePath(object.schema, path) else { continue }
            place.set(old.flatMap { place.value(in: $0) }, in: &object)
        }
    }

    /// Restores, from the stored object, the fields that this endpoint does not write, also for custom resources.
    static func reset(
        _ object: inout Message,
        from old: Message?,
        _ definition: ResourceDefinition,
        subresource: String
    ) {
        guard let custom = definition.custom, var sent = object.unstructured else {
            let strategy = definition.strategy
            let paths = old == nil ? strategy.clearedPaths : strategy.resetPaths[subresource] ?? []
            return Self.reset(&object, from: old, paths: paths)
        }
        guard custom.hasStatus else { return }
        let stored = old?.unstructured
        if subresource == "status", let stored {
            Self.resetMetadata(&object, from: old)
            var result = stored
            result.metadata = object.objectMeta
            result.encodedMembers["status"] = sent.encodedMembers["status"]
            object = result.underlying
        } else if subresource.isEmpty {
            sent.encodedMembers["status"] = stored?.encodedMembers["status"]
            object = sent.underlying
        }
    }

    /// Resets the metadata on a status update: only fields set by the server may change.
    private static func resetMetadata(_ object: inout Message, from old: Message?) {
        guard let old else { return }
        let sent = object.objectMeta
        object.objectMeta = old.objectMeta
        object.objectMeta.resourceVersion = sent.resourceVersion
        // The managed fields record what the status update changed, so they are kept.
        object.objectMeta.managedFields = sent.managedFields
    }

    /// True if an update increments `metadata.generation`.
    static func bumpsGeneration(_ object: Message, from old: Message, _ definition: ResourceDefinition) -> Bool {
        if let custom = definition.custom, var new = object.unstructured?.encodedMembers,
            var old = old.unstructured?.encodedMembers
        {
            if custom.hasStatus {
                new["status"] = nil
                old["status"] = nil
            }
            return new != old
        }
        return definition.strategy.generationPaths.contains { path in
            if path == "*" {
                var left = object
                var right = old
                left.objectMeta = MetaV1.ObjectMeta()
                right.objectMeta = MetaV1.ObjectMeta()
                return left != right
            }
            guard let place = MessagePath(object.schema, path) else { return false }
            return place.value(in: object) != place.value(in: old)
        }
    }
}
