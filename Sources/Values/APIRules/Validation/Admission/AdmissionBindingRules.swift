internal import KubernetesAPI
internal import Wire

/// Validation of the bindings of admission policies.
enum AdmissionBindingRules {
    private static let actions: [AdmissionRegistrationV1.ValidationAction] = [.audit, .deny, .warn]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(AdmissionRegistrationV1.ValidatingAdmissionPolicyBinding.self) { binding in
            Self.commonErrors(binding.spec) + Self.errors(binding.spec.validationActions, "spec.validationActions")
        }
        table.always(AdmissionRegistrationV1.MutatingAdmissionPolicyBinding.self) { binding in
            Self.commonErrors(binding.spec)
                + MutationRules.operationErrors(binding.spec.matchResources, "spec.matchResources")
        }
    }

    private static func commonErrors(_ spec: some AdmissionBindingSpec) -> [FieldError] {
        var errors = Check.name(required: spec.policyName, "spec.policyName", NameRules.dnsSubdomain)
        if let params = spec.paramRef { errors += Self.errors(params, "spec.paramRef") }
        if let resources = spec.matchResources { errors += MatchResourceRules.errors(resources, "spec.matchResources") }
        return errors
    }

    private static func errors(_ params: AdmissionRegistrationV1.ParamRef, _ path: FieldPath) -> [FieldError] {
        let both = "name and selector are mutually exclusive"
        var errors: [FieldError] = []
        if !params.name.isEmpty {
            errors += Check.name(params.name, at: path.child("name"), rule: NameRules.pathSegment)
            if params.selector != nil { errors.append(.forbidden(path.child("name"), both)) }
        }
        if let selector = params.selector {
            errors += Check.selector(selector, path.child("selector"))
            if !params.name.isEmpty { errors.append(.forbidden(path.child("selector"), both)) }
        } else if params.name.isEmpty {
            errors.append(.required(path, "one of name or selector must be specified"))
        }
        let place = path.child("parameterNotFoundAction")
        return errors + Check.oneOf(params.parameterNotFoundAction ?? .unset, supported: [.deny, .allow], at: place)
    }

    private static func errors(_ actions: [AdmissionRegistrationV1.ValidationAction], _ path: FieldPath) -> [FieldError]
    {
        var errors: [FieldError] = []
        var seen: Set<AdmissionRegistrationV1.ValidationAction> = []
        for (index, action) in actions.enumerated() {
            if !Self.actions.contains(action) {
                errors.append(.notSupported(path.index(index), action, Self.actions))
            }
            if !seen.insert(action).inserted { errors.append(.duplicate(path.index(index), .string(action.rawValue))) }
        }
        if seen.contains(.deny), seen.contains(.warn) {
            let detail =
                "must not contain both Deny and Warn (repeating the same validation failure information in the API "
                + "response and headers serves no purpose)"
            errors.append(.invalid(path, .list(actions), detail))
        }
        if seen.isEmpty { errors += Check.missing(path) }
        return errors
    }
}
