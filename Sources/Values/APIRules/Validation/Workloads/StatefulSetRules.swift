internal import KubernetesAPI
internal import Wire

/// Validation of StatefulSets.
enum StatefulSetRules {
    static func register(_ table: inout ValidationRules.Registration) {
        table.always(AppsV1.StatefulSet.self) { set in Self.errors(set.spec, "spec") }
    }

    private static func errors(_ spec: AppsV1.StatefulSetSpec, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let management = path.child("podManagementPolicy")
        if spec.podManagementPolicy.isEmpty {
            errors.append(.required(management))
        } else if ![.orderedReady, .parallel].contains(spec.podManagementPolicy) {
            errors.append(
                .invalid(management, spec.podManagementPolicy, "must be 'OrderedReady' or 'Parallel'")
            )
        }
        errors += Self.errors(spec.updateStrategy, path.child("updateStrategy"))
        let retention = spec.persistentVolumeClaimRetentionPolicy
        for (field, policy) in [("whenDeleted", retention?.whenDeleted), ("whenScaled", retention?.whenScaled)] {
            let place = path.child("persistentVolumeClaimRetentionPolicy").child(field)
            errors += Check.oneOf(ifSet: policy, [.retain, .delete], place)
        }
        for (index, claim) in spec.volumeClaimTemplates.enumerated() {
            errors += VolumeClaimRules.errors(claim.spec, path.child("volumeClaimTemplates").index(index).child("spec"))
        }
        errors += Check.nonNegative(spec.replicas, path.child("replicas"))
        errors += Check.nonNegative(spec.minReadySeconds, path.child("minReadySeconds"))
        errors += Check.nonNegative(spec.ordinals?.start, path.child("ordinals.start"))
        errors += Check.name(unlessEmpty: spec.serviceName, path.child("serviceName"), NameRules.dnsLabel)
        errors += WorkloadRules.selectorErrors(spec.selector, of: "statefulset", path.child("selector"))
        errors += WorkloadRules.templateErrors(
            in: Self.effectiveTemplate(spec),
            selector: spec.selector,
            kind: "StatefulSet",
            at: path.child("template")
        )
        return errors
    }

    /// The pod template with a volume for each claim template, and without the names that the controller replaces.
    private static func effectiveTemplate(_ spec: AppsV1.StatefulSetSpec) -> CoreV1.PodTemplateSpec {
        var claimed: TextSet = []
        let names = spec.volumeClaimTemplates.map(\.metadata.name).filter { claimed.insert($0).inserted }
        let volumes = names.map { name in
            CoreV1.Volume {
                $0.name = name
                $0.volumeSource.persistentVolumeClaim = CoreV1.PersistentVolumeClaimVolumeSource { $0.claimName = name }
            }
        }
        var template = spec.template
        template.spec.volumes = volumes + spec.template.spec.volumes.filter { !claimed.contains($0.name) }
        template.spec.hostname = ""
        template.spec.subdomain = ""
        return template
    }

    private static func errors(_ strategy: AppsV1.StatefulSetUpdateStrategy, _ path: FieldPath) -> [FieldError] {
        switch strategy.type {
        case .unset: return [.required(path)]
        case .onDelete:
            let detail = "only allowed for updateStrategy 'RollingUpdate'"
            let value = BadValue.structure(strategy.rollingUpdate)
            return strategy.rollingUpdate == nil ? [] : [.invalid(path.child("rollingUpdate"), value, detail)]
        case .rollingUpdate:
            let errors = Check.nonNegative(strategy.rollingUpdate?.partition, path.child("rollingUpdate.partition"))
            guard let most = strategy.rollingUpdate?.maxUnavailable else { return errors }
            let place = path.child("rollingUpdate.maxUnavailable")
            let zero: [FieldError] = WorkloadRules.isZero(most) ? [.invalid(place, .message(most), "cannot be 0")] : []
            return errors + Check.countOrPercent(most, place) + zero + Check.notMoreThanAll(most, place)
        default:
            return [.invalid(path, .structure(strategy), "must be 'RollingUpdate' or 'OnDelete'")]
        }
    }
}
