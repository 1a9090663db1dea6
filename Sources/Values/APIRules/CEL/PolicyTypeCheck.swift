internal import CEL
package import Documents
package import KubernetesAPI
internal import Wire

/// Type-checks a policy's expressions against the schemas of the resources that it matches. The warnings go into the
/// policy's status and do not affect its behavior.
package struct PolicyTypeCheck: Sendable {
    /// The maximum number of types that are checked for one policy.
    private static let typesMax = 10

    /// A resource, with the type that its objects have in expressions.
    private struct Target {
        var kind: GroupVersionKind
        var type: CELType
    }

    private let policy: AdmissionRegistrationV1.ValidatingAdmissionPolicy
    private let resources: ResourceRegistry
    /// The kinds that the policy's rules name.
    private let kinds: [GroupVersionKind]
    private let paramKind: GroupVersionKind?
    /// The custom kinds whose schemas the check needs.
    package let customKinds: [GroupVersionKind]

    /// - Parameters:
    ///   - resources: the built-in resources.
    ///   - definitions: the CRDs of the cluster, which need no schemas.
    package init(
        _ policy: AdmissionRegistrationV1.ValidatingAdmissionPolicy,
        _ resources: ResourceRegistry,
        definitions: [APIExtensionsV1.CustomResourceDefinition]
    ) {
        let paramKind = policy.spec.paramKind.map { GroupVersionKind(apiVersion: $0.apiVersion, kind: $0.kind) }
        let groups = policy.spec.matchConstraints?.resourceRules.flatMap(\.ruleWithOperations.rule.apiGroups) ?? []
        let named = definitions.filter { groups.contains($0.spec.group) || $0.spec.group == paramKind?.group }
        let all = resources.adding(named.flatMap { ResourceDefinition.custom($0, schemas: [:]) })
        let kinds = Self.kinds(of: policy, among: all)
        self.policy = policy
        self.resources = resources
        self.kinds = kinds
        self.paramKind = paramKind
        self.customKinds = (kinds + [paramKind].compactMap(\.self)).filter { all.resource(of: $0)?.custom != nil }
    }

    /// The warnings, in the order of the expressions.
    /// - Parameter schemas: the OpenAPI schemas of `customKinds`.
    package func warnings(schemas: [GroupVersionKind: JSONValue]) -> [AdmissionRegistrationV1.ExpressionWarning] {
        let policy = self.policy
        func type(of kind: GroupVersionKind) -> CELType {
            if let resource = self.resources.resource(of: kind) { return CELType(resource.schema) }
            return schemas[kind].map { Self.type(of: kind, schema: StructuralSchema($0, isRoot: true)) } ?? .dyn
        }
        let targets = self.kinds.map { Target(kind: $0, type: type(of: $0)) }
        let params = self.paramKind.map(type(of:))
        var warnings: [AdmissionRegistrationV1.ExpressionWarning] = []
        for (index, validation) in policy.spec.validations.enumerated() {
            let path = FieldPath("spec.validations").index(index)
            for (name, text) in [
                ("expression", validation.expression), ("messageExpression", validation.messageExpression),
            ] where !text.isEmpty {
                let texts = targets.compactMap { Self.warning(text, policy: policy, target: $0, params: params) }
                guard !texts.isEmpty else { continue }
                warnings.append(
                    AdmissionRegistrationV1.ExpressionWarning {
                        $0.fieldRef = path.child(name).description
                        $0.warning = texts.joined(separator: "\n")
                    }
                )
            }
        }
        return warnings
    }

    private static func warning(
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
        do throws(AdmissionCompiler.CompileError) {
            _ = try compiler.any(text)
            return nil
        } catch {
            return error.diagnostics.map { "\(kind.group)/\(kind.version), Kind=\(kind.kind): \($0)\n" }
        }
    }

    /// The kinds that the policy's rules name, without those that a wildcard stands for.
    private static func kinds(
        of policy: AdmissionRegistrationV1.ValidatingAdmissionPolicy,
        among resources: ResourceRegistry
    ) -> [GroupVersionKind] {
        var found: Set<GroupVersionKind> = []
        for named in policy.spec.matchConstraints?.resourceRules ?? [] {
            let rule = named.ruleWithOperations.rule
            guard !(rule.apiGroups + rule.apiVersions).contains(where: { $0.contains("*") }) else { continue }
            let plurals = rule.resources.filter { !$0.contains("*") && !$0.contains("/") }
            for group in rule.apiGroups.sorted() {
                for version in rule.apiVersions.sorted() {
                    for plural in plurals.sorted() where found.count < Self.typesMax {
                        let name = GroupVersionResource(group: group, version: version, resource: plural)
                        if let resource = resources.resource(name) { found.insert(resource.groupVersionKind) }
                    }
                }
            }
        }
        return found.sorted { ($0.group, $0.version, $0.kind) < ($1.group, $1.version, $1.kind) }
    }

    private static func type(of kind: GroupVersionKind, schema: StructuralSchema) -> CELType {
        guard case .object(let declared)? = RuleTypes.type(schema, named: kind.kind, isResource: true) else {
            return .dyn
        }
        // A policy sees all of the metadata, unlike a CRD's own rules.
        return .object(
            CELObjectType(kind.kind) { $0 == "metadata" ? CELType(MetaV1.ObjectMeta.schema) : declared.field($0) }
        )
    }
}
