internal import KubernetesAPI
internal import Wire

/// Validation of CustomResourceDefinitions.
enum DefinitionRules {
    static func register(_ table: inout ValidationRules.Registration) {
        table.always(APIExtensionsV1.CustomResourceDefinition.self) { definition in
            let spec = definition.spec
            let path: FieldPath = "spec"
            var errors: [FieldError] = []
            if definition.metadata.name != "\(spec.names.plural).\(spec.group)" {
                let detail = #"must be spec.names.plural+"."+spec.group"#
                errors.append(.invalid("metadata.name", definition.metadata.name, detail))
            }
            if spec.group.isEmpty {
                errors.append(.required(path.child("group")))
            } else {
                let problems = NameRules.dnsSubdomain(spec.group)
                if !problems.isEmpty {
                    errors.append(.invalid(path.child("group"), spec.group, problems.joined(separator: ",")))
                } else if !spec.group.contains(".") {
                    let detail = "should be a domain with at least one dot"
                    errors.append(.invalid(path.child("group"), spec.group, detail))
                }
            }
            errors += Check.oneOf(spec.scope, supported: [.cluster, .namespaced], at: path.child("scope"))
            errors += Self.versions(definition, path.child("versions"))
            errors += Self.names(spec.names, path.child("names"))
            errors += Self.parts(spec) { part, version, place in part.errors(version, place) }.shared
            errors += Self.conversion(spec, path.child("conversion"))
            if spec.versions.isEmpty, definition.status.storedVersions.isEmpty {
                let detail = "must have at least one stored version"
                errors.append(.invalid("status.storedVersions", .null, detail))
            }
            return errors + (APIApproval(definition)?.errors ?? [])
        }
        table.onCreate(APIExtensionsV1.CustomResourceDefinition.self) { definition in
            Self.pruningErrors(definition, from: nil) + Self.costs(definition, from: nil)
        }
        table.onUpdate(APIExtensionsV1.CustomResourceDefinition.self) { definition, old in
            let isEstablished = old.isTrue(.established)
            let pairs = [
                ("spec.group", definition.spec.group, old.spec.group, true),
                ("spec.names.plural", definition.spec.names.plural, old.spec.names.plural, true),
                ("spec.scope", definition.spec.scope.rawValue, old.spec.scope.rawValue, isEstablished),
                ("spec.names.kind", definition.spec.names.kind, old.spec.names.kind, isEstablished),
            ]
            let names = TextSet(definition.spec.versions.map(\.name))
            let stored = definition.status.storedVersions.enumerated().filter { !names.contains($0.element) }
            return pairs.filter { $0.3 && $0.1 != $0.2 }.map { .invalid(FieldPath($0.0), $0.1, Check.immutable) }
                + stored.map { place, name in
                    .invalid(
                        FieldPath("status.storedVersions").index(place),
                        name,
                        "missing from spec.versions; \(name) was previously a storage version, and must remain in "
                            + "spec.versions until a storage migration ensures no data remains persisted in \(name) "
                            + "and removes \(name) from status.storedVersions"
                    )
                } + Self.pruningErrors(definition, from: old) + Self.costs(definition, from: old)
        }
    }

    private static func pruningErrors(
        _ definition: APIExtensionsV1.CustomResourceDefinition,
        from old: APIExtensionsV1.CustomResourceDefinition?
    ) -> [FieldError] {
        guard definition.spec.preserveUnknownFields, old?.spec.preserveUnknownFields != true else { return [] }
        let detail =
            "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"
        return [.invalid("spec.preserveUnknownFields", .bool(true), detail)]
    }

    private static func names(
        _ names: APIExtensionsV1.CustomResourceDefinitionNames,
        _ path: FieldPath
    ) -> [FieldError] {
        var errors: [FieldError] = []
        for (name, value) in [
            ("plural", names.plural), ("singular", names.singular), ("kind", names.kind), ("listKind", names.listKind),
        ] {
            let place = path.child(name)
            if value.isEmpty {
                errors.append(.required(place))
                continue
            }
            let isKind = name == "kind" || name == "listKind"
            let problems = NameRules.dns1035Label(isKind ? value.lowercased() : value)
            guard !problems.isEmpty else { continue }
            let text = problems.joined(separator: ",")
            let detail = isKind ? "may have mixed case, but should otherwise match: \(text)" : text
            errors.append(.invalid(place, value, detail))
        }
        for (name, values) in [("shortNames", names.shortNames), ("categories", names.categories)] {
            for (index, value) in values.enumerated() {
                let problems = NameRules.dns1035Label(value)
                guard !problems.isEmpty else { continue }
                errors.append(.invalid(path.child(name).index(index), value, problems.joined(separator: ",")))
            }
        }
        if !names.kind.isEmpty, names.kind == names.listKind {
            errors.append(.invalid(path.child("listKind"), names.listKind, "kind and listKind may not be the same"))
        }
        return errors
    }

    private static func conversion(
        _ spec: APIExtensionsV1.CustomResourceDefinitionSpec,
        _ path: FieldPath
    ) -> [FieldError] {
        guard let conversion = spec.conversion else { return [] }
        guard [.noneValue, .webhook].contains(conversion.strategy) else {
            return [.notSupported(path.child("strategy"), conversion.strategy, [.noneValue, .webhook])]
        }
        // The error paths use the field names of Kubernetes' internal type.
        let client = path.child("webhookClientConfig")
        let versions = path.child("conversionReviewVersions")
        let config = conversion.webhook
        let known = config?.conversionReviewVersions ?? []
        var errors: [FieldError] = []
        if conversion.strategy == .noneValue {
            let detail = "should not be set when strategy is not set to Webhook"
            if config?.clientConfig != nil { errors.append(.forbidden(client, detail)) }
            if !known.isEmpty { errors.append(.forbidden(versions, detail)) }
            return errors
        }
        if let config = config?.clientConfig {
            let service = config.service.map { ($0.namespace, $0.name, $0.path, $0.port) }
            errors += WebhookClientRules.errors(url: config.url, service: service, client)
        } else {
            errors.append(.required(client, "required when strategy is set to Webhook"))
        }
        errors += known.isEmpty ? [.required(versions)] : WebhookRules.versionErrors(known, versions)
        return errors
    }

    private static func versions(
        _ definition: APIExtensionsV1.CustomResourceDefinition,
        _ path: FieldPath
    ) -> [FieldError] {
        let versions = definition.spec.versions
        let shown = versions.isEmpty ? BadValue.null : .list(versions.map(\.name))
        var errors: [FieldError] = []
        let parts = Self.parts(definition.spec) { part, version, place in part.errors(version, place) }
        for (index, version) in versions.enumerated() {
            errors += DefinitionVersionRules.errors(version, path.index(index)) + parts.own[index]
        }
        if TextSet(versions.map(\.name)).count < versions.count {
            errors.append(.invalid(path, shown, "must contain unique version names"))
        }
        if versions.count(where: \.storage) != 1 {
            errors.append(.invalid(path, shown, "must have exactly one version marked as storage version"))
        }
        return errors
    }

    /// The errors in the parts of CRD versions: reported once for a part that is identical in all versions, otherwise
    /// per version.
    private static func parts(
        _ spec: APIExtensionsV1.CustomResourceDefinitionSpec,
        parts: [DefinitionVersionRules.Part] = DefinitionVersionRules.parts,
        errors: (DefinitionVersionRules.Part, DefinitionVersionRules.Version, FieldPath) -> [FieldError]
    ) -> (shared: [FieldError], own: [[FieldError]]) {
        let versions = spec.versions
        var shared: [FieldError] = []
        var own = versions.map { _ in [FieldError]() }
        guard let first = versions.first else { return (shared, own) }
        for part in parts {
            guard !versions.allSatisfy({ part.isSame($0, first) }) else {
                shared += errors(part, first, FieldPath("spec").child(part.name))
                continue
            }
            // The error path is `schema` for a version's own schema, but `validation` for a shared one.
            let name = part.name == "validation" ? "schema" : part.name
            for (index, version) in versions.enumerated() {
                own[index] += errors(part, version, FieldPath("spec.versions").index(index).child(name))
            }
        }
        return (shared, own)
    }

    private static func costs(
        _ definition: APIExtensionsV1.CustomResourceDefinition,
        from old: APIExtensionsV1.CustomResourceDefinition?
    ) -> [FieldError] {
        let schema = DefinitionVersionRules.parts.filter { $0.name == "validation" }
        let former = Dictionary((old?.spec.versions ?? []).map { ($0.name, $0) }) { first, _ in first }
        let errors = Self.parts(definition.spec, parts: schema) { _, version, place in
            DefinitionVersionRules.costs(version, place, from: former[version.name])
        }
        return errors.own.flatMap(\.self) + errors.shared
    }
}
