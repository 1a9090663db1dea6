internal import KubernetesAPI

/// Finds the rules of webhooks that name a review, such as a TokenReview. Reviews pass no admission, because the
/// webhooks' own access depends on them.
enum IneffectiveRules {
    private static let reviews: [String: TextSet] = [
        "authentication.k8s.io": ["selfsubjectreviews", "tokenreviews"],
        "authorization.k8s.io": [
            "localsubjectaccessreviews", "selfsubjectaccessreviews", "selfsubjectrulesreviews", "subjectaccessreviews",
        ],
    ]

    /// Returns the warnings for a webhook configuration, and none for an object of another kind.
    static func warnings(of object: Message) -> [String] {
        let hooks =
            object.as(AdmissionRegistrationV1.MutatingWebhookConfiguration.self)?.webhooks.map(\.rules)
            ?? object.as(AdmissionRegistrationV1.ValidatingWebhookConfiguration.self)?.webhooks.map(\.rules) ?? []
        return hooks.enumerated().flatMap { hook, rules in
            rules.enumerated().flatMap { index, rule in
                Self.reviews(namedBy: rule).map {
                    "webhooks[\(hook)].rules[\(index)]: \($0) is excluded from admission webhooks; this rule will have "
                        + "no effect"
                }
            }
        }
    }

    private static func reviews(namedBy rule: AdmissionRegistrationV1.RuleWithOperations) -> [String] {
        guard !rule.rule.resources.contains("*") else { return [] }
        let resources = rule.rule.resources.distinct
        return rule.rule.apiGroups.distinct.flatMap { group -> [String] in
            guard let names = Self.reviews[group] else { return [] }
            return resources.filter { names.contains($0) }.map { "\($0).\(group)" }
        }
    }
}
