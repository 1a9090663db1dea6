internal import CEL
package import KubernetesAPI
internal import Wire

/// Type-checks a policy's expressions against the schemas of the resources that it matches. The warnings go into the
/// policy's status and do not affect its behavior.
package enum PolicyTypeCheck {
    /// The maximum number of types that are checked for one policy.
    private static let typesMax = 10

    /// A resource, with the type that its objects have in expressions.
    private struct Target {
        var kind: GroupVersionKind
        var type: CELType
    }

    /// The warnings, in the order of the expressions.
    /// - Parameter definitions: the CRDs of the cluster.
    package static func warnings(
        _ policy: AdmissionRegistrationV1.ValidatingAdmissionPolicy,
        _ resources: ResourceRegistry,
        definitions: [APIExtensionsV1.CustomResourceDefinition]
    ) -> [AdmissionRegistrationV1.ExpressionWarning] {
        let targets = Self.targets(policy) { name in
            resources.resource(name).map(Self.target)
                ?? definitions.first { $0.spec.group == name.group && $0.spec.names.plural == name.resource }
                .flatMap { Self.target($0, version: name.version) }
        }
        let params = policy.spec.paramKind.map { reference -> CELType in
            let kind = GroupVersionKind(apiVersion: reference.apiVersion, kind: reference.kind)
            let definition = definitions.first { $0.spec.group == kind.group && $0.spec.names.kind == kind.kind }
            let custom = definition.flatMap { Self.target($0, version: kind.version) }
            return (resources.resource(of: kind).map(Self.target) ?? custom)?.type ?? .dyn
        }
        var warnings: [AdmissionRegistrationV1.ExpressionWarning] = []
        for (index, validation) in policy.spec.validations.enumerated() {
            let path = FieldPath("spec.validations").index(index)
            for (name, text) in [
                ("expression", validation.expression), ("messageExpression", validation.messageExpression),
            ] where !text.isEmpty {
                let complaints = targets.compactMap { Self.complaint(text, policy: policy, target: $0, params: params) }
                guard !complaints.isEmpty else { continue }
                warnings.append(
                    AdmissionRegistrationV1.ExpressionWarning {
                        $0.fieldRef = path.child(name).description
                        $0.warning = complaints.joined(separator: "\n")
                    }
                )
            }
        }
        return warnings
    }

    private static func complaint(
        _ text: String,
        policy: AdmissionRegistrationV1.ValidatingAdmissionPolicy,
        target: Target,
        params: CELType?
    ) -> String? {
        let kind = target.kind
        var compiler = AdmissionCompiler(
            object: target.type,
            params: params,
            hasVariables: !policy.spec.variables.isEmpty
        )
        for variable in policy.spec.variables { _ = try? compiler.variable(variable.name, variable.expression) }
        do throws(AdmissionCompiler.Fault) {
            _ = try compiler.any(text)
            return nil
        } catch {
            return error.complaint.map { "\(kind.group)/\(kind.version), Kind=\(kind.kind): \($0)\n" }
        }
    }

    /// The kinds that the policy's rules name, without those that a wildcard stands for.
    private static func targets(
        _ policy: AdmissionRegistrationV1.ValidatingAdmissionPolicy,
        find: (GroupVersionResource) -> Target?
    ) -> [Target] {
        var found: [GroupVersionKind: Target] = [:]
        for named in policy.spec.matchConstraints?.resourceRules ?? [] {
            let rule = named.ruleWithOperations.rule
            guard !(rule.apiGroups + rule.apiVersions).contains(where: { $0.contains("*") }) else { continue }
            let plurals = rule.resources.filter { !$0.contains("*") && !$0.contains("/") }
            for group in rule.apiGroups.sorted() {
                for version in rule.apiVersions.sorted() {
                    for plural in plurals.sorted() where found.count < Self.typesMax {
                        let name = GroupVersionResource(group: group, version: version, resource: plural)
                        guard let target = find(name) else { continue }
                        found[target.kind] = target
                    }
                }
            }
        }
        return found.sorted {
            ($0.key.group, $0.key.version, $0.key.kind) < ($1.key.group, $1.key.version, $1.key.kind)
        }
        .map(\.value)
    }

    private static func target(_ resource: ResourceDefinition) -> Target {
        Target(kind: resource.groupVersionKind, type: CELType(resource.schema))
    }

    /// Returns nil if the CRD does not serve the version.
    private static func target(_ definition: APIExtensionsV1.CustomResourceDefinition, version: String) -> Target? {
        guard definition.spec.versions.contains(where: { $0.name == version && $0.served }),
            let schema = CustomKind.schemas(of: definition)[version]
        else { return nil }
        let kind = GroupVersionKind(group: definition.spec.group, version: version, kind: definition.spec.names.kind)
        guard case .object(let declared)? = RuleTypes.type(schema, named: kind.kind, isResource: true) else {
            return Target(kind: kind, type: .dyn)
        }
        // A policy sees all of the metadata, unlike a CRD's own rules.
        let type = CELObjectType(kind.kind) {
            $0 == "metadata" ? CELType(MetaV1.ObjectMeta.schema) : declared.field($0)
        }
        return Target(kind: kind, type: .object(type))
    }
}
