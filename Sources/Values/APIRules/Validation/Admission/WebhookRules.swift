internal import KubernetesAPI
internal import Wire

/// Validation of admission webhook configurations.
enum WebhookRules {
    private static let reviewVersions = ["v1", "v1beta1"]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(AdmissionRegistrationV1.ValidatingWebhookConfiguration.self) { Self.errors($0.webhooks) }
        table.always(AdmissionRegistrationV1.MutatingWebhookConfiguration.self) { Self.errors($0.webhooks) }
    }

    private static func errors(_ hooks: [some AdmissionWebhook]) -> [FieldError] {
        var errors: [FieldError] = []
        var names: TextSet = []
        for (index, hook) in hooks.enumerated() {
            let path = FieldPath("webhooks").index(index)
            errors += Self.errors(hook, path)
            errors += Self.versionErrors(hook.admissionReviewVersions, path.child("admissionReviewVersions"))
            if !hook.name.isEmpty, !names.insert(hook.name).inserted {
                errors.append(.duplicate(path.child("name"), .string(hook.name)))
            }
        }
        return errors
    }

    private static func errors(_ hook: some AdmissionWebhook, _ path: FieldPath) -> [FieldError] {
        var errors = Self.nameErrors(hook.name, path.child("name"))
        for (index, rule) in hook.rules.enumerated() {
            errors += MatchResourceRules.errors(rule, path.child("rules").index(index))
        }
        func supported<Choice: OpenEnum>(_ name: String, value: Choice?, values: [Choice]) {
            guard let value, !values.contains(value) else { return }
            errors.append(.notSupported(path.child(name), value, values))
        }
        supported("failurePolicy", value: hook.failurePolicy, values: MatchResourceRules.failurePolicies)
        supported("matchPolicy", value: hook.matchPolicy, values: MatchResourceRules.matchPolicies)
        let effects: [AdmissionRegistrationV1.SideEffectClass] = [.noneValue, .noneOnDryRun]
        if hook.sideEffects == nil {
            let detail = "must specify one of \(effects.map(\.rawValue).joined(separator: ", "))"
            errors.append(.required(path.child("sideEffects"), detail))
        }
        supported("sideEffects", value: hook.sideEffects, values: effects)
        if let timeout = hook.timeoutSeconds, !(1...30).contains(timeout) {
            let detail = "the timeout value must be between 1 and 30 seconds"
            errors.append(.invalid(path.child("timeoutSeconds"), .integer(timeout), detail))
        }
        errors += Check.selector(hook.namespaceSelector, path.child("namespaceSelector"))
        errors += Check.selector(hook.objectSelector, path.child("objectSelector"))
        supported("reinvocationPolicy", value: hook.reinvocationPolicy, values: [.ifNeeded, .never])
        let service = hook.clientConfig.service.map { ($0.namespace, $0.name, $0.path, $0.port) }
        errors += WebhookClientRules.errors(url: hook.clientConfig.url, service: service, path.child("clientConfig"))
        return errors
            + MatchConditionRules.errors(hook.matchConditions, hasParams: false, path.child("matchConditions"))
    }

    private static func nameErrors(_ name: String, _ path: FieldPath) -> [FieldError] {
        if name.isEmpty { return [.required(path)] }
        let errors = Check.name(name, at: path, rule: NameRules.dnsSubdomain)
        if !errors.isEmpty { return errors }
        guard name.split(separator: ".").count < 3 else { return [] }
        return [.invalid(path, name, "should be a domain with at least three segments separated by dots")]
    }

    /// Validates the review versions of an admission or conversion webhook.
    static func versionErrors(_ versions: [String], _ path: FieldPath) -> [FieldError] {
        let list = Self.reviewVersions.joined(separator: ", ")
        if versions.isEmpty { return [.required(path, "must specify one of \(list)")] }
        var errors: [FieldError] = []
        var seen: TextSet = []
        for (index, version) in versions.enumerated() {
            guard seen.insert(version).inserted else {
                errors.append(.invalid(path.index(index), version, "duplicate version"))
                continue
            }
            errors += Check.name(version, at: path.index(index), rule: NameRules.dns1035Label)
        }
        if !versions.contains(where: Self.reviewVersions.contains) {
            let value = BadValue.list(versions)
            errors.append(.invalid(path, value, "must include at least one of \(list)"))
        }
        return errors
    }
}
