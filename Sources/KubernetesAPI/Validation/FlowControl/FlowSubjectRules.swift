internal import Wire

/// Validation of a FlowSchema's subjects: each kind has a field of its own.
enum FlowSubjectRules {
    static func errors(_ subject: FlowControlV1.Subject, _ path: FieldPath) -> [FieldError] {
        let parts: [(kind: String, field: String, errors: [FieldError]?)] = [
            ("ServiceAccount", "serviceAccount", subject.serviceAccount.map { Self.errors($0, path) }),
            ("User", "user", subject.user.map { Check.required($0.name, path.child("user").child("name")) }),
            ("Group", "group", subject.group.map { Check.required($0.name, path.child("group").child("name")) }),
        ]
        guard let own = parts.first(where: { $0.kind == subject.kind }) else {
            return [.notSupported(path.child("kind"), subject.kind, parts.map(\.kind).sorted())]
        }
        let missing = "\(own.field) is required when subject kind is '\(own.kind)'"
        return (own.errors ?? [.required(path.child(own.field), missing)])
            + parts.filter { $0.kind != own.kind && $0.errors != nil }.map { part in
                let detail = "\(part.field) is forbidden when subject kind is not '\(part.kind)'"
                return .forbidden(path.child(part.field), detail)
            }
    }

    private static func errors(_ account: FlowControlV1.ServiceAccountSubject, _ path: FieldPath) -> [FieldError] {
        let (name, namespace) = (path.child("serviceAccount.name"), path.child("serviceAccount.namespace"))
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
