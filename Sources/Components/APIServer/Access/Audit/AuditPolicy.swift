internal import Documents
internal import KubernetesAPI

/// The audit policy, a `Policy` file of `audit.k8s.io/v1`: the first matching rule decides whether a request is logged,
/// and at which level.
struct AuditPolicy: Sendable {
    /// The audit policy's decision for one request.
    struct Verdict: Sendable {
        var level = Level.none
        var omittedStages: Set<AuditV1.Stage> = []
        var omitsManagedFields = false
    }

    /// A policy rule, parsed in advance because every request is matched against it.
    fileprivate struct Rule {
        var verdict: Verdict
        var users: TextSet
        var userGroups: [String]
        var verbs: TextSet
        var namespaces: TextSet
        var resources: [GroupResources]
        var nonResourceURLs: [String]
    }

    fileprivate struct GroupResources {
        var group: String
        var resources: TextSet
        var resourceNames: TextSet
    }

    private let rules: [Rule]

    init(yaml: String) throws {
        let value: JSONValue
        do {
            value = try YAMLReader.value(Array(yaml.utf8))
        } catch {
            throw AuditError(description: "audit policy: \(error.message)")
        }
        guard value["kind"]?.string == "Policy", value["apiVersion"]?.string == "audit.k8s.io/v1" else {
            throw AuditError(description: "audit policy: not of kind Policy of audit.k8s.io/v1")
        }
        var decoder = MessageJSONDecoder()
        let policy: AuditV1.Policy
        do {
            policy = AuditV1.Policy(underlying: try decoder.decode(value, as: AuditV1.Policy.schema))
        } catch {
            throw AuditError(description: "audit policy: \(error.message)")
        }
        if let field = decoder.unknownFields.first { throw AuditError(description: "audit policy: unknown \(field)") }
        try Self.check(policy)
        self.rules = policy.rules.map { Rule($0, of: policy) }
    }

    private static func check(_ policy: AuditV1.Policy) throws {
        guard !policy.rules.isEmpty else { throw AuditError(description: "audit policy: it has no rules") }
        for (index, rule) in policy.rules.enumerated() {
            guard Level(rawValue: rule.level.rawValue) != nil else {
                throw AuditError(
                    description: "audit policy: rules[\(index)].level: unsupported level \"\(rule.level)\""
                )
            }
            guard rule.nonResourceURLs.isEmpty || (rule.resources.isEmpty && rule.namespaces.isEmpty) else {
                throw AuditError(
                    description: "audit policy: rules[\(index)]: rules cannot apply to both regular resources and "
                        + "non-resource URLs"
                )
            }
        }
        for stage in policy.omitStages + policy.rules.flatMap(\.omitStages)
        where ![.requestReceived, .responseStarted, .responseComplete, .panic].contains(stage) {
            throw AuditError(description: "audit policy: unsupported stage \"\(stage)\"")
        }
    }

    /// The audit decision for a request. Requests that match no rule are not logged.
    func verdict(for request: ServerRequest) -> Verdict {
        self.rules.first { $0.matches(request) }?.verdict ?? Verdict()
    }
}

extension AuditPolicy.Rule {
    fileprivate init(_ rule: AuditV1.PolicyRule, of policy: AuditV1.Policy) {
        self.verdict = AuditPolicy.Verdict(
            level: AuditPolicy.Level(rawValue: rule.level.rawValue) ?? .none,
            omittedStages: Set(policy.omitStages + rule.omitStages),
            omitsManagedFields: rule.omitManagedFields ?? policy.omitManagedFields
        )
        self.users = TextSet(rule.users)
        self.userGroups = rule.userGroups
        self.verbs = TextSet(rule.verbs)
        self.namespaces = TextSet(rule.namespaces)
        self.resources = rule.resources.map {
            .init(group: $0.group, resources: TextSet($0.resources), resourceNames: TextSet($0.resourceNames))
        }
        self.nonResourceURLs = rule.nonResourceURLs
    }

    fileprivate func matches(_ request: ServerRequest) -> Bool {
        let user = request.user
        let info = request.info
        guard self.users.isEmpty || self.users.contains(user.name) else { return false }
        guard self.userGroups.isEmpty || self.userGroups.contains(where: user.groups.contains) else { return false }
        guard self.verbs.isEmpty || self.verbs.contains(info.verb) else { return false }
        if !self.namespaces.isEmpty || !self.resources.isEmpty {
            guard info.isResourceRequest else { return false }
            guard self.namespaces.isEmpty || self.namespaces.contains(info.namespace) else { return false }
            return self.resources.isEmpty || self.resources.contains { $0.holds(info) }
        }
        guard !self.nonResourceURLs.isEmpty else { return true }
        guard !info.isResourceRequest else { return false }
        return self.nonResourceURLs.contains { url in
            url == "*" || url == info.path || (url.hasSuffix("*") && info.path.hasPrefix(url.dropLast()))
        }
    }
}

extension AuditPolicy.GroupResources {
    fileprivate func holds(_ info: RequestInfo) -> Bool {
        guard self.group == info.group || self.group == "*" else { return false }
        guard !self.resources.isEmpty else { return true }
        guard self.resourceNames.isEmpty || self.resourceNames.contains(info.name) else { return false }
        guard !info.subresource.isEmpty else {
            return self.resources.contains(info.resource) || self.resources.contains("*")
                || self.resources.contains("\(info.resource)/*")
        }
        return ["*", "\(info.resource)/\(info.subresource)", "\(info.resource)/*", "*/\(info.subresource)"]
            .contains(where: self.resources.contains)
    }
}

extension AuditPolicy {
    /// The audit level: the amount of detail logged for a request.
    enum Level: String, Comparable, Sendable, CaseIterable {
        case none = "None"
        case metadata = "Metadata"
        case request = "Request"
        case requestResponse = "RequestResponse"

        private var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }

        static func < (left: Level, right: Level) -> Bool { left.rank < right.rank }
    }
}
