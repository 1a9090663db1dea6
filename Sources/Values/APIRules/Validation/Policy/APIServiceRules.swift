internal import KubernetesAPI
internal import Wire

/// Validation of APIServices, the group versions of aggregated API servers.
enum APIServiceRules {
    static func register(_ table: inout ValidationRules.Registration) {
        table.always(APIRegistrationV1.APIService.self) { service in
            let spec = service.spec
            return Self.name(service) + Self.identity(spec) + Self.priorities(spec) + Self.backend(spec)
        }
    }

    private static func name(_ service: APIRegistrationV1.APIService) -> [FieldError] {
        let wanted = "\(service.spec.version).\(service.spec.group)"
        let name = service.metadata.name
        // An empty or malformed name is reported by the metadata validation instead.
        guard name != wanted, !name.isEmpty, NameRules.pathSegment(name).isEmpty else { return [] }
        let detail = #"must be `spec.version+"."+spec.group`: "# + GoSyntax.quoted(wanted)
        return [.invalid("metadata.name", name, detail)]
    }

    private static func identity(_ spec: APIRegistrationV1.APIServiceSpec) -> [FieldError] {
        var errors: [FieldError] = []
        if spec.group.isEmpty {
            if spec.version != "v1" {
                let detail = "only v1 may have an empty group and it better be legacy kube"
                errors.append(.required("spec.group", detail))
            }
        } else {
            errors += Check.name(spec.group, at: "spec.group", rule: NameRules.dnsSubdomain)
        }
        return errors + Check.name(spec.version, at: "spec.version", rule: NameRules.dns1035Label)
    }

    private static func priorities(_ spec: APIRegistrationV1.APIServiceSpec) -> [FieldError] {
        let bounds: [(FieldPath, Int32, Int32)] = [
            ("spec.groupPriorityMinimum", spec.groupPriorityMinimum, 20_000),
            ("spec.versionPriority", spec.versionPriority, 1000),
        ]
        return bounds.filter { $0.1 <= 0 || $0.1 > $0.2 }.map { path, value, limit in
            .invalid(path, .integer(value), "must be positive and less than \(limit)")
        }
    }

    private static func backend(_ spec: APIRegistrationV1.APIServiceSpec) -> [FieldError] {
        guard let service = spec.service else {
            var errors: [FieldError] = []
            if !spec.caBundle.isEmpty {
                let value = "\(spec.caBundle.count) bytes"
                errors.append(.invalid("spec.caBundle", value, "local APIServices may not have a caBundle"))
            }
            if spec.insecureSkipTLSVerify {
                let detail = "local APIServices may not have insecureSkipTLSVerify"
                errors.append(.invalid("spec.insecureSkipTLSVerify", .bool(true), detail))
            }
            return errors
        }
        var errors = Check.required(service.namespace, "spec.service.namespace")
        errors += Check.required(service.name, "spec.service.name")
        let port = service.port ?? 0
        let problems = NameRules.portNumber(Int64(port))
        if !problems.isEmpty {
            let detail = "port is not valid: \(problems.joined(separator: ", "))"
            errors.append(.invalid("spec.service.port", .integer(port), detail))
        }
        if spec.insecureSkipTLSVerify, !spec.caBundle.isEmpty {
            let detail = "may not be true if caBundle is present"
            errors.append(.invalid("spec.insecureSkipTLSVerify", .bool(true), detail))
        }
        return errors
    }
}
