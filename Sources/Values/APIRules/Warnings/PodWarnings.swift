internal import KubernetesAPI

/// Warnings for pods and pod templates.
enum PodWarnings {
    private static let useSeccompField = #"non-functional in v1.27+; use the "seccompProfile" field instead"#
    private static let noSelector = "a null labelSelector results in matching no pod"
    /// The resources that are counted in whole bytes.
    private static let bytes = ["memory", "ephemeral-storage"]
    /// The annotations that no longer work, each with the version since when and the field that replaced it.
    private static let annotations = [
        ("scheduler.alpha.kubernetes.io/critical-pod", "v1.16+", "priorityClassName"),
        ("security.alpha.kubernetes.io/sysctls", "v1.11+", "sysctls"),
        ("security.alpha.kubernetes.io/unsafe-sysctls", "v1.11+", "sysctls"),
    ]

    /// - Parameter path: the path of the template; the root for a pod.
    static func texts(_ metadata: MetaV1.ObjectMeta, spec: CoreV1.PodSpec, at path: FieldPath) -> [String] {
        let place = path.child("spec")
        let notes = path.child("metadata").child("annotations")
        let annotations = metadata.annotations
        var warnings = Self.nodeLabels(spec, place)
        for (name, version, field) in Self.annotations where annotations[name] != nil {
            warnings.append(#"\#(notes.key(name)): non-functional in \#(version); use the "\#(field)" field instead"#)
        }
        warnings += VolumeWarnings.texts(spec.volumes, place.child("volumes"))
        warnings += VolumePathWarnings.texts(spec.volumes)
        warnings += Self.repeated(spec.hostAliases.map(\.ip), field: "ip", at: place.child("hostAliases"))
        let secrets = place.child("imagePullSecrets")
        warnings += Self.repeated(spec.imagePullSecrets.map(\.name), field: "name", at: secrets)
        for (index, secret) in spec.imagePullSecrets.enumerated() where secret.name.isEmpty {
            warnings.append(#"\#(secrets.index(index).child("name")): invalid empty name """#)
        }
        for name in Self.bytes {
            warnings += VolumeWarnings.fraction(spec.overhead, name: name, at: place.child("overhead"))
        }
        if spec.securityContext?.seccompProfile == nil, annotations[PodAnnotationRules.seccomp] != nil {
            warnings.append("\(notes.key(PodAnnotationRules.seccomp)): \(Self.useSeccompField)")
        }
        let containers = spec.containers(at: place)
        for (container, place) in containers {
            let seccomp = PodAnnotationRules.containerSeccompPrefix + container.name
            if container.securityContext?.seccompProfile == nil, annotations[seccomp] != nil {
                warnings.append("\(notes.key(seccomp)): \(Self.useSeccompField)")
            }
            let appArmor = AppArmorAnnotation.prefix + container.name
            // For a pod, this warning is given when the annotation is converted to a field.
            if !path.isRoot, let profile = annotations[appArmor],
                container.securityContext?.appArmorProfile == nil,
                spec.securityContext?.appArmorProfile.flatMap(AppArmorAnnotation.text) != profile
            {
                warnings.append("\(notes.key(appArmor)): \(AppArmorAnnotation.deprecation)")
            }
            for name in Self.bytes {
                let resources = place.child("resources")
                warnings += VolumeWarnings.fraction(
                    container.resources.limits,
                    name: name,
                    at: resources.child("limits")
                )
                warnings += VolumeWarnings.fraction(
                    container.resources.requests,
                    name: name,
                    at: resources.child("requests")
                )
            }
            warnings += Self.environment(container.env, place.child("env"))
        }
        warnings += PodPortWarnings.texts(containers.map { ($0.ports, $1.child("ports")) })
        if let seconds = spec.terminationGracePeriodSeconds, seconds < 0 {
            warnings.append(
                "\(place.child("terminationGracePeriodSeconds")): must be >= 0; negative values are invalid and will "
                    + "be treated as 1"
            )
        }
        return warnings + Self.affinity(spec.affinity, place.child("affinity")) + AddressWarnings.texts(spec, at: place)
    }

    private static func nodeLabels(_ spec: CoreV1.PodSpec, _ path: FieldPath) -> [String] {
        var warnings = NodeLabelWarnings.texts(spec.nodeSelector) { path.child("nodeSelector").key($0) }
        if let affinity = spec.affinity?.nodeAffinity {
            let place = path.child("affinity.nodeAffinity")
            warnings += NodeLabelWarnings.texts(
                affinity.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [],
                place.child("requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms")
            )
            let preferred = place.child("preferredDuringSchedulingIgnoredDuringExecution")
            for (index, term) in affinity.preferredDuringSchedulingIgnoredDuringExecution.enumerated() {
                let keys = term.preference.matchExpressions.map(\.key)
                let place = preferred.index(index).child("preference")
                warnings += NodeLabelWarnings.texts(keys, place.child("matchExpressions"))
                warnings += NodeSelectorRules.invalidValues(in: term.preference, place).map {
                    "\($0.path): \($0.value) is invalid, \($0.detail)"
                }
            }
        }
        for (index, constraint) in spec.topologySpreadConstraints.enumerated() {
            let place = path.child("topologySpreadConstraints").index(index)
            if let text = NodeLabelWarnings.text(constraint.topologyKey, place.child("topologyKey")) {
                warnings.append(text)
            }
            if constraint.labelSelector == nil {
                warnings.append("\(place.child("labelSelector")): \(Self.noSelector)")
            }
        }
        return warnings
    }

    private static func repeated(_ values: [String], field: String, at path: FieldPath) -> [String] {
        var seen: TextSet = []
        return values.enumerated().filter { !seen.insert($0.element).inserted }.map { index, value in
            "\(path.index(index).child(field)): duplicate \(field) \(GoSyntax.quoted(value))"
        }
    }

    /// Warns about variables that are set twice, unless the second value extends the first: `$(PATH):/more`.
    private static func environment(_ variables: [CoreV1.EnvVar], _ path: FieldPath) -> [String] {
        var seen: TextSet = []
        return variables.enumerated().compactMap { index, variable in
            guard !seen.insert(variable.name).inserted else { return nil }
            let reference = "$(\(variable.name))"
            guard variable.valueFrom != nil || variable.value == reference || !variable.value.contains(reference) else {
                return nil
            }
            return "\(path.index(index)): hides previous definition of \(GoSyntax.quoted(variable.name)), which may be "
                + "dropped when using apply"
        }
    }

    private static func affinity(_ affinity: CoreV1.Affinity?, _ path: FieldPath) -> [String] {
        func texts(
            required: [CoreV1.PodAffinityTerm],
            preferred: [CoreV1.WeightedPodAffinityTerm],
            at path: FieldPath
        ) -> [String] {
            let places =
                required.enumerated().filter { $0.element.labelSelector == nil }.map {
                    path.child("requiredDuringSchedulingIgnoredDuringExecution").index($0.offset)
                }
                + preferred.enumerated().filter { $0.element.podAffinityTerm.labelSelector == nil }.map {
                    path.child("preferredDuringSchedulingIgnoredDuringExecution").index($0.offset)
                        .child("podAffinityTerm")
                }
            return places.map { "\($0.child("labelSelector")): \(Self.noSelector)" }
        }
        var warnings: [String] = []
        if let near = affinity?.podAffinity {
            warnings += texts(
                required: near.requiredDuringSchedulingIgnoredDuringExecution,
                preferred: near.preferredDuringSchedulingIgnoredDuringExecution,
                at: path.child("podAffinity")
            )
        }
        if let far = affinity?.podAntiAffinity {
            warnings += texts(
                required: far.requiredDuringSchedulingIgnoredDuringExecution,
                preferred: far.preferredDuringSchedulingIgnoredDuringExecution,
                at: path.child("podAntiAffinity")
            )
        }
        return warnings
    }
}
