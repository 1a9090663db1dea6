internal import KubernetesAPI
internal import Wire

/// Validation of FlowSchemas, which assign requests to priority levels.
enum FlowSchemaRules {
    private static let precedenceMax: Int32 = 10_000
    /// The name of the only FlowSchema that may have the highest precedence.
    private static let exempt = "exempt"
    private static let all = "*"
    private static let verbs = [
        "create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch",
    ]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(FlowControlV1.FlowSchema.self) { schema in
            let path: FieldPath = "spec"
            let spec = schema.spec
            var errors = Self.precedenceErrors(in: spec.matchingPrecedence, name: schema.metadata.name, at: path)
            let methods: [FlowControlV1.FlowDistinguisherMethodType] = [.byNamespace, .byUser]
            if let method = spec.distinguisherMethod?.type, !methods.contains(method) {
                let value = BadValue.structure(spec.distinguisherMethod)
                errors.append(
                    .notSupported(path.child("distinguisherMethod").child("type"), value, methods.map(\.rawValue))
                )
            }
            let level = spec.priorityLevelConfiguration.name
            let place = path.child("priorityLevelConfiguration").child("name")
            errors +=
                level.isEmpty
                ? [.required(place, "must reference a priority level")]
                : Check.name(level, at: place, rule: NameRules.dnsSubdomain)
            return errors + spec.rules.enumerated().flatMap { Self.errors($1, path.child("rules").index($0)) }
        }
    }

    private static func precedenceErrors(in precedence: Int32, name: String, at path: FieldPath) -> [FieldError] {
        let detail: String
        switch precedence {
        case ..<1: detail = "must be a positive value"
        case 1 where name != Self.exempt: detail = "only the schema named 'exempt' may have matchingPrecedence 1"
        case (Self.precedenceMax + 1)...: detail = "must not be greater than \(Self.precedenceMax)"
        default: return []
        }
        return [.invalid(path.child("matchingPrecedence"), .integer(precedence), detail)]
    }

    private static func errors(_ rule: FlowControlV1.PolicyRulesWithSubjects, _ path: FieldPath) -> [FieldError] {
        var errors = rule.subjects.enumerated().flatMap {
            FlowSubjectRules.errors($1, path.child("subjects").index($0))
        }
        if rule.subjects.isEmpty {
            errors.append(.required(path.child("subjects"), "subjects must contain at least one value"))
        }
        if rule.resourceRules.isEmpty, rule.nonResourceRules.isEmpty {
            let detail = "at least one of resourceRules and nonResourceRules has to be non-empty"
            errors.append(.required(path, detail))
        }
        errors += rule.resourceRules.enumerated().flatMap { Self.errors($1, path.child("resourceRules").index($0)) }
        return errors
            + rule.nonResourceRules.enumerated().flatMap { Self.errors($1, path.child("nonResourceRules").index($0)) }
    }

    private static func errors(_ rule: FlowControlV1.ResourcePolicyRule, _ path: FieldPath) -> [FieldError] {
        var errors = Self.verbErrors(rule.verbs, path)
        errors += Self.listErrors(
            rule.apiGroups,
            path.child("apiGroups"),
            missing: "resource rules must supply at least one api group",
            others: "api groups"
        )
        errors += Self.listErrors(
            rule.resources,
            path.child("resources"),
            missing: "resource rules must supply at least one resource",
            others: "resources"
        )
        let place = path.child("namespaces")
        let missing = "resource rules that are not cluster scoped must supply at least one namespace"
        guard !rule.namespaces.isEmpty || !rule.clusterScope else { return errors }
        errors += Self.listErrors(rule.namespaces, place, missing: missing, others: "namespaces")
        guard !rule.namespaces.contains(Self.all) else { return errors }
        return errors
            + rule.namespaces.enumerated().flatMap { index, namespace in
                NameRules.dnsLabel(namespace).map { message in
                    let detail = "each member of this list must be '*' or a DNS-1123 label; \(message)"
                    return .invalid(place.index(index), namespace, detail)
                }
            }
    }

    private static func errors(_ rule: FlowControlV1.NonResourcePolicyRule, _ path: FieldPath) -> [FieldError] {
        let place = path.child("nonResourceURLs")
        let missing = "nonResourceURLs must contain at least one value"
        let errors =
            Self.verbErrors(rule.verbs, path)
            + Self.listErrors(rule.nonResourceURLs, place, missing: missing, others: "non-resource URLs")
        guard !rule.nonResourceURLs.contains(Self.all) else { return errors }
        return errors
            + rule.nonResourceURLs.enumerated().compactMap { index, url in
                Self.problem(with: url).map { .invalid(place.index(index), url, $0) }
            }
    }

    private static func verbErrors(_ verbs: [String], _ path: FieldPath) -> [FieldError] {
        let place = path.child("verbs")
        let missing = "verbs must contain at least one value"
        let errors = Self.listErrors(verbs, place, missing: missing, others: "verbs")
        guard !verbs.contains(Self.all), !verbs.allSatisfy(Self.verbs.contains) else { return errors }
        return errors + [.notSupported(place, .list(verbs), Self.verbs)]
    }

    private static func listErrors(
        _ values: [String],
        _ path: FieldPath,
        missing: String,
        others: String
    ) -> [FieldError] {
        if values.isEmpty { return [.required(path, missing)] }
        guard values.count > 1, values.contains(Self.all) else { return [] }
        let detail = "if '*' is present, must not specify other \(others)"
        return [.invalid(path, .list(values), detail)]
    }

    private static func problem(with url: String) -> String? {
        if url.isEmpty { return "must not be empty" }
        if url == "/" { return nil }
        if !url.hasPrefix("/") { return "must start with slash" }
        if url.contains(" ") { return "must not contain white-space" }
        if url.contains("//") { return "must not contain double slash" }
        guard let star = url.firstIndex(of: "*") else { return nil }
        let isLast = url.hasSuffix("/*") && url.index(after: star) == url.endIndex
        return isLast ? nil : "wildcard can only do suffix matching"
    }
}

extension FlowSchemaRules {
    /// Validation of a FlowSchema's subjects: each kind has a field of its own.
    private enum FlowSubjectRules {
        static func errors(_ subject: FlowControlV1.Subject, _ path: FieldPath) -> [FieldError] {
            let parts: [(kind: FlowControlV1.SubjectKind, field: String, errors: [FieldError]?)] = [
                (.serviceAccount, "serviceAccount", subject.serviceAccount.map { Self.errors($0, path) }),
                (.user, "user", subject.user.map { Check.required($0.name, path.child("user").child("name")) }),
                (.group, "group", subject.group.map { Check.required($0.name, path.child("group").child("name")) }),
            ]
            guard let own = parts.first(where: { $0.kind == subject.kind }) else {
                return [
                    .notSupported(
                        path.child("kind"),
                        subject.kind,
                        parts.map(\.kind).sorted { $0.rawValue < $1.rawValue }
                    )
                ]
            }
            let missing = "\(own.field) is required when subject kind is '\(own.kind)'"
            return (own.errors ?? [.required(path.child(own.field), missing)])
                + parts.filter { $0.kind != own.kind && $0.errors != nil }.map { part in
                    let detail = "\(part.field) is forbidden when subject kind is not '\(part.kind)'"
                    return .forbidden(path.child(part.field), detail)
                }
        }

        private static func errors(_ account: FlowControlV1.ServiceAccountSubject, _ path: FieldPath) -> [FieldError] {
            let name = path.child("serviceAccount.name")
            let namespace = path.child("serviceAccount.namespace")
            var errors: [FieldError] = []
            if account.name.isEmpty {
                errors.append(.required(name))
            } else if account.name != "*" {
                errors += Check.name(account.name, at: name, rule: NameRules.dnsSubdomain)
            }
            return errors
                + (account.namespace.isEmpty
                    ? [.required(namespace, "must specify namespace for service account")]
                    : Check.name(account.namespace, at: namespace, rule: NameRules.dnsLabel))
        }
    }
}
