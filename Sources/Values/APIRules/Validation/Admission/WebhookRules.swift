internal import KubernetesAPI
internal import Wire

/// Validation of admission webhook configurations.
enum WebhookRules {
    /// The validated fields common to mutating and validating webhooks.
    private struct Hook {
        var name: String
        var rules: [AdmissionRegistrationV1.RuleWithOperations]
        var failurePolicy: AdmissionRegistrationV1.FailurePolicy?
        var matchPolicy: AdmissionRegistrationV1.MatchPolicy?
        var sideEffects: AdmissionRegistrationV1.SideEffectClass?
        var timeoutSeconds: Int32?
        var selectors: [(String, MetaV1.LabelSelector?)]
        var reinvocationPolicy: AdmissionRegistrationV1.ReinvocationPolicy?
        var client: AdmissionRegistrationV1.WebhookClientConfig
        var conditions: [AdmissionRegistrationV1.MatchCondition]
        var versions: [String]
    }

    private static let reviewVersions = ["v1", "v1beta1"]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(AdmissionRegistrationV1.ValidatingWebhookConfiguration.self) { configuration in
            Self.errors(
                configuration.webhooks.map { hook in
                    Hook(
                        name: hook.name,
                        rules: hook.rules,
                        failurePolicy: hook.failurePolicy,
                        matchPolicy: hook.matchPolicy,
                        sideEffects: hook.sideEffects,
                        timeoutSeconds: hook.timeoutSeconds,
                        selectors: [
                            ("namespaceSelector", hook.namespaceSelector), ("objectSelector", hook.objectSelector),
                        ],
                        client: hook.clientConfig,
                        conditions: hook.matchConditions,
                        versions: hook.admissionReviewVersions
                    )
                }
            )
        }
        table.always(AdmissionRegistrationV1.MutatingWebhookConfiguration.self) { configuration in
            Self.errors(
                configuration.webhooks.map { hook in
                    Hook(
                        name: hook.name,
                        rules: hook.rules,
                        failurePolicy: hook.failurePolicy,
                        matchPolicy: hook.matchPolicy,
                        sideEffects: hook.sideEffects,
                        timeoutSeconds: hook.timeoutSeconds,
                        selectors: [
                            ("namespaceSelector", hook.namespaceSelector), ("objectSelector", hook.objectSelector),
                        ],
                        reinvocationPolicy: hook.reinvocationPolicy,
                        client: hook.clientConfig,
                        conditions: hook.matchConditions,
                        versions: hook.admissionReviewVersions
                    )
                }
            )
        }
    }

    private static func errors(_ hooks: [Hook]) -> [FieldError] {
        var errors: [FieldError] = []
        var names: TextSet = []
        for (index, hook) in hooks.enumerated() {
            let path = FieldPath("webhooks").index(index)
            errors += Self.errors(hook, path)
            errors += Self.versionErrors(hook.versions, path.child("admissionReviewVersions"))
            if !hook.name.isEmpty, !names.insert(hook.name).inserted {
                errors.append(.duplicate(path.child("name"), .string(hook.name)))
            }
        }
        return errors
    }

    private static func errors(_ hook: Hook, _ path: FieldPath) -> [FieldError] {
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
        for (name, selector) in hook.selectors { errors += Check.selector(selector, path.child(name)) }
        supported("reinvocationPolicy", value: hook.reinvocationPolicy, values: [.ifNeeded, .never])
        let service = hook.client.service.map { ($0.namespace, $0.name, $0.path, $0.port) }
        errors += WebhookClientRules.errors(url: hook.client.url, service: service, path.child("clientConfig"))
        return errors
            + MatchConditionRules.errors(hook.conditions, hasParams: false, path.child("matchConditions"))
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
