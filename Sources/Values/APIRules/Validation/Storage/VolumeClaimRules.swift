internal import Core
internal import KubernetesAPI
internal import Wire

/// Validation of PersistentVolumes and PersistentVolumeClaims.
enum VolumeClaimRules {
    private static let volumeModes: [CoreV1.PersistentVolumeMode] = [.block, .filesystem]
    private static let modes: [CoreV1.PersistentVolumeAccessMode] = [
        .readOnlyMany, .readWriteMany, .readWriteOnce, .readWriteOncePod,
    ]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(CoreV1.PersistentVolumeClaim.self) { claim in Self.errors(claim.spec, "spec") }
        table.onUpdate(CoreV1.PersistentVolumeClaim.self, Self.updateErrors)
        table.always(CoreV1.PersistentVolume.self) { volume in
            let path: FieldPath = "spec"
            var errors = Self.modeErrors(volume.spec.accessModes, path.child("accessModes"))
            if volume.spec.accessModes.isEmpty { errors.append(.required(path.child("accessModes"))) }
            if volume.spec.capacity.isEmpty { errors.append(.required(path.child("capacity"))) }
            if volume.spec.capacity["storage"] == nil || volume.spec.capacity.count > 1 {
                errors.append(.notSupported(path.child("capacity"), Self.names(volume.spec.capacity), ["storage"]))
            }
            errors += Self.amountErrors(volume.spec.capacity, path.child("capacity"))
            if let affinity = volume.spec.nodeAffinity {
                let place = path.child("nodeAffinity").child("required")
                errors +=
                    affinity.required.map { NodeSelectorRules.errors($0, place) }
                    ?? [.required(place, "must specify required node constraints")]
            }
            errors += VolumeSourceRules.errors(volume.spec.persistentVolumeSource, path)
            if volume.spec.persistentVolumeSource.local != nil, volume.spec.nodeAffinity == nil {
                errors.append(.required(path.child("nodeAffinity"), "Local volume requires node affinity"))
            }
            let sources = volume.spec.persistentVolumeSource.underlying.setFields.count
            if sources == 0 { errors.append(.required(path, "must specify a volume type")) }
            if sources > 1 { errors.append(.forbidden(path, "may not specify more than 1 volume type")) }
            errors += Check.name(
                unlessEmpty: volume.spec.storageClassName,
                path.child("storageClassName"),
                NameRules.dnsSubdomain
            )
            errors += Check.oneOf(ifSet: volume.spec.volumeMode, Self.volumeModes, path.child("volumeMode"))
            return errors + Self.attributesClassErrors(volume.spec)
        }
        table.onUpdate(CoreV1.PersistentVolume.self, Self.volumeUpdateErrors)
    }

    private static func attributesClassErrors(_ spec: CoreV1.PersistentVolumeSpec) -> [FieldError] {
        guard let name = spec.volumeAttributesClassName else { return [] }
        let path: FieldPath = "spec.volumeAttributesClassName"
        let errors =
            name.isEmpty
            ? [.required(path, "an empty string is disallowed")]
            : Check.name(name, at: path, rule: NameRules.dnsSubdomain)
        guard spec.persistentVolumeSource.csi == nil else { return errors }
        return errors + [.required("spec.csi", "has to be specified when using volumeAttributesClassName")]
    }

    /// Checks that a PV's `volumeAttributesClassName` is not cleared once it is set. It may change to another class.
    private static func attributesClassErrors(_ name: String?, from old: String?) -> [FieldError] {
        guard let old, name != old, (name ?? "").isEmpty else { return [] }
        let detail = "update from non-nil value to \(name == nil ? "nil" : "an empty string") is forbidden"
        return [.forbidden("spec.volumeAttributesClassName", detail)]
    }

    @Sendable
    private static func volumeUpdateErrors(
        _ volume: CoreV1.PersistentVolume,
        _ old: CoreV1.PersistentVolume
    ) -> [FieldError] {
        var source = volume.spec.persistentVolumeSource
        let before = old.spec.persistentVolumeSource
        // `controllerExpandSecretRef` may be added after creation.
        if before.csi != nil, before.csi?.controllerExpandSecretRef == nil {
            source.csi?.controllerExpandSecretRef = nil
        }
        var errors: [FieldError] = []
        if source != before {
            let changes = MessageDifference.paths(between: source.underlying, and: before.underlying, at: "spec")
                .joined(separator: "\n")
            let detail = "spec.persistentvolumesource is immutable after creation\n\(changes)"
            errors.append(.forbidden("spec.persistentvolumesource", detail))
        }
        // `martlet volume move` takes a volume of Martlet's own driver to another node in one write.
        let isMovable = old.spec.persistentVolumeSource.csi?.driver == LocalCSIDriver.name
        if let affinity = old.spec.nodeAffinity, affinity != volume.spec.nodeAffinity, !isMovable {
            let shown = volume.spec.nodeAffinity.map { Value.message($0.underlying) }
            errors.append(.invalid("nodeAffinity", BadValue(shown), Check.immutable))
        }
        return errors
            + Self.attributesClassErrors(
                volume.spec.volumeAttributesClassName,
                from: old.spec.volumeAttributesClassName
            )
    }

    static func errors(_ spec: CoreV1.PersistentVolumeClaimSpec, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        if spec.accessModes.isEmpty {
            errors.append(.required(path.child("accessModes"), "at least 1 access mode is required"))
        }
        errors += Self.modeErrors(spec.accessModes, path.child("accessModes"))
        errors += Check.selector(spec.selector, path.child("selector"))
        if spec.resources.requests["storage"] == nil {
            errors.append(.required(path.child("resources").key("storage")))
        } else {
            errors += Self.amountErrors(spec.resources.requests, path.child("resources"))
        }
        if let name = spec.storageClassName, !name.isEmpty {
            errors += Check.name(name, at: path.child("storageClassName"), rule: NameRules.dnsSubdomain)
        }
        errors += Check.oneOf(ifSet: spec.volumeMode, Self.volumeModes, path.child("volumeMode"))
        let reference = spec.dataSourceRef.map(VolumeDataSource.local)
        errors += Self.errors(spec.dataSource, path.child("dataSource"))
        errors += Self.errors(reference, path.child("dataSourceRef"))
        if let source = spec.dataSource, let reference, source != reference {
            errors.append(.invalid(path, .raw("{}"), "must match dataSourceRef"))
        }
        let attributes = spec.volumeAttributesClassName ?? ""
        return errors
            + Check.name(unlessEmpty: attributes, path.child("volumeAttributesClassName"), NameRules.dnsSubdomain)
    }

    private static func errors(_ source: CoreV1.TypedLocalObjectReference?, _ path: FieldPath) -> [FieldError] {
        guard let source else { return [] }
        var errors = Check.required(source.name, path.child("name")) + Check.required(source.kind, path.child("kind"))
        let group = source.apiGroup ?? ""
        if group.isEmpty, source.kind != "PersistentVolumeClaim" {
            let detail = "must be 'PersistentVolumeClaim' when referencing the default apiGroup"
            errors.append(.invalid(path, source.kind, detail))
        }
        return errors + Check.name(unlessEmpty: group, path.child("apiGroup"), NameRules.dnsSubdomain)
    }

    private static func modeErrors(_ modes: [CoreV1.PersistentVolumeAccessMode], _ path: FieldPath) -> [FieldError] {
        var errors = modes.filter { !Self.modes.contains($0) }.map { FieldError.notSupported(path, $0, Self.modes) }
        if modes.contains(.readWriteOncePod), modes.count > 1 {
            errors.append(.forbidden(path, "may not use ReadWriteOncePod with other access modes"))
        }
        return errors
    }

    private static func amountErrors(_ amounts: [String: Resource.Quantity], _ path: FieldPath) -> [FieldError] {
        guard let storage = amounts["storage"], storage.amount.sign <= 0 else { return [] }
        return [.invalid(path.key("storage"), storage.amount.description, "must be greater than zero")]
    }

    private static func names(_ amounts: [String: Resource.Quantity]) -> BadValue {
        amounts.isEmpty ? .null : .string(amounts.keys.sorted().joined(separator: ","))
    }

    @Sendable
    private static func updateErrors(
        _ claim: CoreV1.PersistentVolumeClaim,
        from old: CoreV1.PersistentVolumeClaim
    ) -> [FieldError] {
        var allowed = old.spec
        if old.spec.volumeName.isEmpty { allowed.volumeName = claim.spec.volumeName }
        let betaKey = VolumeAnnotation.betaStorageClass
        let beta = claim.metadata.annotations[betaKey]
        let oldBeta = old.metadata.annotations[betaKey]
        // A claim without a class may get one, but only that which the legacy annotation has named.
        let namesClass = old.spec.storageClassName == nil && [nil, claim.spec.storageClassName].contains(oldBeta)
        if namesClass { allowed.storageClassName = claim.spec.storageClassName }
        let storage = claim.spec.resources.requests["storage"]
        if old.status.phase == .bound, let storage { allowed.resources.requests["storage"] = storage }
        let attributes = claim.spec.volumeAttributesClassName
        if old.status.phase == .bound { allowed.volumeAttributesClassName = attributes }
        var errors: [FieldError] = []
        if beta ?? "" != oldBeta ?? "", !(namesClass && beta == nil) {
            errors.append(.invalid(FieldPath("metadata.annotations").child(betaKey), beta ?? "", Check.immutable))
        }
        if allowed != claim.spec {
            let changes = MessageDifference.paths(between: claim.spec.underlying, and: allowed.underlying, at: "spec")
            let detail =
                "spec is immutable after creation except resources.requests and volumeAttributesClassName for "
                + "bound claims\n\(changes.map { "  \($0)" }.joined(separator: "\n"))\n"
            errors.append(.forbidden("spec", detail))
        }
        // After a failed expansion the request may be lowered, but it must stay above the volume's capacity.
        if let size = storage?.amount, let wanted = old.spec.resources.requests["storage"]?.amount, size < wanted,
            size <= old.status.capacity["storage"]?.amount ?? .zero
        {
            let detail = "field can not be less than status.capacity"
            errors.append(.forbidden("spec.resources.requests.storage", detail))
        }
        // The wish for a class may be withdrawn for as long as the volume has none.
        if old.status.currentVolumeAttributesClassName != nil, attributes != old.spec.volumeAttributesClassName,
            (attributes ?? "").isEmpty
        {
            let value = attributes == nil ? "nil" : "empty string"
            let detail = "update to \(value) is forbidden when status.currentVolumeAttributesClassName is not nil"
            errors.append(.forbidden("spec.volumeAttributesClassName", detail))
        }
        return errors
    }
}
