internal import Core
internal import KubernetesAPI

/// RBAC rule matching, and checks that rules cover other rules.
enum RuleMatching {
    /// The size that a rule is taken to have besides its strings.
    private static let ruleBytes = 64
    private static let askedBytesMax = 16 << 20
    private static let comparedBytesMax = 16 << 30

    /// True if the RBAC rule allows the request.
    static func allows(_ rule: RBACV1.PolicyRule, _ request: AuthorizationRequest) -> Bool {
        guard rule.verbs.contains(where: { $0 == "*" || $0 == request.verb }) else { return false }
        guard request.isResourceRequest else { return Self.names(rule.nonResourceURLs, request.path) }
        guard rule.apiGroups.contains(where: { $0 == "*" || $0 == request.group }) else { return false }
        guard Self.names(rule.resources, resource: request.fullResource) else { return false }
        return rule.resourceNames.isEmpty || rule.resourceNames.contains(request.name)
    }

    /// True if `uncovered(_:by:)` needs little enough time and memory for these rules.
    ///
    /// A rule stands for every combination of its groups, resources, verbs and names, and each combination is compared
    /// with all that is owned. The limits admit roughly 150,000 combinations.
    static func canCompare(_ asked: [RBACV1.PolicyRule], with owned: [RBACV1.PolicyRule]) -> Bool {
        func bytes(ofCombinations lists: [[String]]) -> Int {
            let longest = lists.reduce(Self.ruleBytes) { $0 + ($1.map(\.utf8.count).max() ?? 0) }
            return lists.reduce(longest) { $0.times($1.count) }
        }
        let askedBytes = asked.reduce(0) { (sum: Int, rule) in
            let names = rule.resourceNames.isEmpty ? [""] : rule.resourceNames
            return sum.plus(bytes(ofCombinations: [rule.apiGroups, rule.resources, rule.verbs, names]))
                .plus(bytes(ofCombinations: [rule.nonResourceURLs, rule.verbs]))
        }
        let ownedEntries = owned.flatMap {
            [$0.apiGroups, $0.resources, $0.verbs, $0.resourceNames, $0.nonResourceURLs]
        }
        .reduce(0) { $0 + $1.count }
        return askedBytes <= Self.askedBytesMax && askedBytes.times(ownedEntries) <= Self.comparedBytesMax
    }

    /// Splits `asked` into rules of one group, resource, name and verb (or one path and verb), and returns those that
    /// `owned` does not cover.
    static func uncovered(_ asked: [RBACV1.PolicyRule], by owned: [RBACV1.PolicyRule]) -> [RBACV1.PolicyRule] {
        asked.flatMap(Self.split).filter { part in !owned.contains { Self.covers($0, part) } }
    }

    /// Formats rules for error messages: sorted, with the verbs of the same resource merged.
    static func describe(_ rules: [RBACV1.PolicyRule]) -> [String] {
        var merged: [RBACV1.PolicyRule] = []
        var places: [[[String]]: Int] = [:]
        for rule in rules {
            let target = [rule.apiGroups, rule.resources, rule.resourceNames]
            if rule.nonResourceURLs.isEmpty, let place = places[target] {
                merged[place].verbs += rule.verbs
            } else {
                if rule.nonResourceURLs.isEmpty { places[target] = merged.count }
                merged.append(rule)
            }
        }
        return TextSet(merged.map(Self.text)).sorted()
    }

    private static func text(_ rule: RBACV1.PolicyRule) -> String {
        let parts = [
            ("APIGroups", rule.apiGroups), ("Resources", rule.resources), ("NonResourceURLs", rule.nonResourceURLs),
            ("ResourceNames", rule.resourceNames), ("Verbs", rule.verbs),
        ]
        let texts = parts.filter { !$0.1.isEmpty }.map { name, values in
            "\(name):[\(values.map(GoSyntax.quoted).joined(separator: " "))]"
        }
        return "{\(texts.joined(separator: ", "))}"
    }

    private static func split(_ rule: RBACV1.PolicyRule) -> [RBACV1.PolicyRule] {
        var parts: [RBACV1.PolicyRule] = []
        for group in rule.apiGroups {
            for resource in rule.resources {
                for verb in rule.verbs {
                    for name in rule.resourceNames.isEmpty ? [""] : rule.resourceNames {
                        parts.append(
                            RBACV1.PolicyRule {
                                $0.apiGroups = [group]
                                $0.resources = [resource]
                                $0.verbs = [verb]
                                if !rule.resourceNames.isEmpty { $0.resourceNames = [name] }
                            }
                        )
                    }
                }
            }
        }
        for url in rule.nonResourceURLs {
            for verb in rule.verbs {
                parts.append(
                    RBACV1.PolicyRule {
                        $0.nonResourceURLs = [url]
                        $0.verbs = [verb]
                    }
                )
            }
        }
        return parts
    }

    /// True if a rule covers a subrule; only `*` covers `*`.
    private static func covers(_ owner: RBACV1.PolicyRule, _ part: RBACV1.PolicyRule) -> Bool {
        func includes(_ values: [String], _ value: String?) -> Bool {
            values.contains("*") || value.map(values.contains) ?? false
        }
        guard includes(owner.verbs, part.verbs.first) else { return false }
        if let url = part.nonResourceURLs.first { return Self.names(owner.nonResourceURLs, url) }
        guard includes(owner.apiGroups, part.apiGroups.first), let resource = part.resources.first,
            Self.names(owner.resources, resource: resource)
        else { return false }
        return owner.resourceNames.isEmpty || part.resourceNames.first.map(owner.resourceNames.contains) ?? false
    }

    private static func names(_ resources: [String], resource: String) -> Bool {
        let subresource = resource.split(separator: "/", maxSplits: 1).dropFirst().first
        let ofAny = subresource.map { "*/\($0)" }
        return resources.contains { $0 == "*" || $0 == resource || $0 == ofAny }
    }

    private static func names(_ urls: [String], _ path: String) -> Bool {
        urls.contains { $0 == path || ($0.hasSuffix("*") && path.hasPrefix($0.dropLast())) }
    }
}
