internal import Documents
internal import KubernetesAPI
internal import Wire

/// Validation of every object's `metadata`.
enum ObjectMetaRules {
    /// The most bytes of all annotations together, keys and values.
    static let annotationBytesMax = 256 * 1024

    private static let standardFinalizers: TextSet = [
        "kubernetes", "orphan", "foregroundDeletion",
    ]

    /// The groups of Kubernetes' extension servers, whose objects may have finalizers without a domain prefix.
    private static let extensionGroups: TextSet = ["apiextensions.k8s.io", "apiregistration.k8s.io"]

    static func errors(_ metadata: MetaV1.ObjectMeta, _ resource: ResourceDefinition) -> [FieldError] {
        let path: FieldPath = "metadata"
        let rule = NameForms.rule(of: resource.groupKind)
        var errors: [FieldError] = []
        if !metadata.generateName.isEmpty {
            let messages = rule(NameForms.maskingTrailingDash(metadata.generateName))
            errors += messages.map { .invalid(path.child("generateName"), metadata.generateName, $0) }
        }
        if metadata.name.isEmpty {
            errors.append(.required(path.child("name"), "name or generateName is required"))
        } else {
            errors += Check.name(metadata.name, at: path.child("name"), rule: rule)
        }
        errors += Self.namespaceErrors(metadata.namespace, resource)
        errors += Check.nonNegative(metadata.generation, path.child("generation"))
        errors += Check.labels(metadata.labels, path.child("labels"))
        errors += Self.annotationErrors(metadata.annotations, path.child("annotations"))
        errors += Self.ownerErrors(metadata.ownerReferences, path.child("ownerReferences"))
        errors += Self.finalizerErrors(metadata.finalizers, path.child("finalizers"))
        errors += Self.managedFieldErrors(metadata.managedFields, path.child("managedFields"))
        if resource.custom == nil, !Self.extensionGroups.contains(resource.group) {
            errors += Self.standardErrors(metadata.finalizers, path.child("finalizers"))
        }
        return errors
    }

    private static func namespaceErrors(_ namespace: String, _ resource: ResourceDefinition) -> [FieldError] {
        let path: FieldPath = "metadata.namespace"
        guard resource.isNamespaced else {
            return namespace.isEmpty ? [] : [.forbidden(path, "not allowed on this type")]
        }
        return namespace.isEmpty ? [.required(path)] : Check.name(namespace, at: path, rule: NameRules.dnsLabel)
    }

    static func annotationErrors(_ annotations: [String: String], _ path: FieldPath) -> [FieldError] {
        var errors = annotations.keys.sorted().flatMap { key in
            NameRules.qualifiedName(key.lowercased()).map { FieldError.invalid(path, key, $0) }
        }
        let bytes = annotations.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count }
        if bytes > Self.annotationBytesMax { errors.append(.tooLong(path, max: Self.annotationBytesMax)) }
        return errors
    }

    private static func ownerErrors(_ owners: [MetaV1.OwnerReference], _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        for (index, owner) in owners.enumerated() {
            let place = path.index(index)
            let kind = GroupVersionKind(apiVersion: owner.apiVersion, kind: owner.kind)
            if !owner.apiVersion.isEmpty, kind.version.isEmpty || kind.version.contains("/") {
                let detail = "must be <group>/<version> or <version>"
                errors.append(.invalid(place.child("apiVersion"), owner.apiVersion, detail))
            }
            let fields = [
                ("apiVersion", owner.apiVersion), ("kind", owner.kind), ("name", owner.name), ("uid", owner.uid),
            ]
            for (name, value) in fields where value.isEmpty {
                errors.append(.required(place.child(name), "must not be empty"))
            }
        }
        let controllers = owners.filter { $0.controller == true }
        if controllers.count > 1 {
            let detail =
                "Only one reference can have Controller set to true. Found \"true\" in references for "
                + controllers.prefix(2).map { "\($0.kind)/\($0.name)" }.joined(separator: " and ")
            errors.append(.invalid(path, .structures(owners), detail))
        }
        return errors
    }

    private static func finalizerErrors(_ finalizers: [String], _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        for finalizer in finalizers {
            errors += Check.name(finalizer, at: path, rule: NameRules.qualifiedName)
        }
        if finalizers.contains("orphan"), finalizers.contains("foregroundDeletion") {
            let detail = "finalizer orphan and foregroundDeletion cannot be both set"
            errors.append(.invalid(path, .list(finalizers), detail))
        }
        return errors
    }

    private static func managedFieldErrors(_ entries: [MetaV1.ManagedFieldsEntry], _ path: FieldPath) -> [FieldError] {
        entries.enumerated().compactMap { index, entry in
            guard let fields = entry.fieldsV1, !FieldsText.isCanonical(fields.raw),
                (try? JSONParser.parse(fields.raw))?.object == nil
            else { return nil }
            return .invalid(path.index(index).child("fieldsV1"), .raw("<raw>"), "must be a JSON object")
        }
    }

    private static func standardErrors(_ finalizers: [String], _ path: FieldPath) -> [FieldError] {
        finalizers.enumerated().flatMap { Self.prefixErrors(ofFinalizer: $1, path.index($0)) }
    }

    /// Checks that a finalizer has a domain prefix, unless it is one of Kubernetes' standard finalizers.
    static func prefixErrors(ofFinalizer name: String, _ path: FieldPath) -> [FieldError] {
        guard !name.contains("/"), !Self.standardFinalizers.contains(name) else { return [] }
        return [.invalid(path, name, "name is neither a standard finalizer name nor is it fully qualified")]
    }

    /// Validates an update of the metadata against forbidden changes.
    static func updateErrors(_ metadata: MetaV1.ObjectMeta, from old: MetaV1.ObjectMeta) -> [FieldError] {
        let path: FieldPath = "metadata"
        var errors: [FieldError] = []
        let added =
            old.deletionTimestamp == nil ? [] : TextSet(metadata.finalizers).subtracting(old.finalizers).sorted()
        if !added.isEmpty {
            let detail =
                "no new finalizers can be added if the object is being deleted, found new finalizers "
                + GoSyntax.list(added)
            errors.append(.forbidden(path.child("finalizers"), detail))
        }
        if metadata.generation < old.generation {
            let value = BadValue.integer(metadata.generation)
            errors.append(.invalid(path.child("generation"), value, "must not be decremented"))
        }
        let fixed = [
            ("name", metadata.name, old.name), ("namespace", metadata.namespace, old.namespace),
            ("uid", metadata.uid, old.uid),
        ]
        for (name, value, oldValue) in fixed where value != oldValue {
            errors.append(.invalid(path.child(name), value, Check.immutable))
        }
        let times: [(String, MetaV1.Time?, MetaV1.Time?)] = [
            ("creationTimestamp", metadata.creationTimestamp, old.creationTimestamp),
            ("deletionTimestamp", metadata.deletionTimestamp, old.deletionTimestamp),
        ]
        for (name, value, oldValue) in times where value?.seconds != oldValue?.seconds {
            errors.append(.invalid(path.child(name), .message(value), Check.immutable))
        }
        if let seconds = metadata.deletionGracePeriodSeconds, seconds != old.deletionGracePeriodSeconds {
            errors.append(.invalid(path.child("deletionGracePeriodSeconds"), .integer(seconds), Check.immutable))
        }
        return errors
    }
}
