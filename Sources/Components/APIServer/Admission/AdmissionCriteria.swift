internal import KubernetesAPI

/// The match criteria of an admission webhook or policy.
struct AdmissionCriteria: Hashable, Sendable {
    /// A rule that a write must match, and the object names it is limited to; no names means any name.
    struct Rule: Hashable, Sendable {
        var names: [String] = []
        var rule: AdmissionRegistrationV1.RuleWithOperations
    }

    /// The rules of which at least one must match.
    var rules: [Rule]
    /// The rules of which none may match.
    var excluded: [Rule] = []
    /// True if an empty list of rules matches every write.
    var fitsWithoutRules = false
    var namespaceSelector: MetaV1.LabelSelector?
    var objectSelector: MetaV1.LabelSelector?
    /// True if rules also match the same objects in other API versions (`matchPolicy: Equivalent`).
    var matchesEquivalents: Bool
}

extension AdmissionCriteria {
    /// Creates criteria from a policy's `matchConstraints` or a binding's `matchResources`.
    init(_ resources: AdmissionRegistrationV1.MatchResources, fitsWithoutRules: Bool = false) {
        func rules(_ rules: [AdmissionRegistrationV1.NamedRuleWithOperations]) -> [Rule] {
            rules.map { Rule(names: $0.resourceNames, rule: $0.ruleWithOperations) }
        }
        self.init(
            rules: rules(resources.resourceRules),
            excluded: rules(resources.excludeResourceRules),
            fitsWithoutRules: fitsWithoutRules,
            namespaceSelector: resources.namespaceSelector,
            objectSelector: resources.objectSelector,
            matchesEquivalents: resources.matchPolicy != .exact
        )
    }
}
