internal import KubernetesAPI

/// Finds the flow schema of a request: the first that matches, by precedence and name.
struct FlowMatcher {
    /// The flow that a request belongs to.
    struct Flow {
        var schema: String
        var schemaUID: String
        var level: String
        var distinguisher: String
    }

    private let schemas: [Schema]

    init(_ schemas: [FlowControlV1.FlowSchema]) {
        self.schemas = schemas.sorted {
            ($0.spec.matchingPrecedence, $0.metadata.name) < ($1.spec.matchingPrecedence, $1.metadata.name)
        }
        .map { Schema($0) }
    }

    /// Nil when no schema matches, which the mandatory ones prevent.
    func flow(of request: ServerRequest) -> Flow? {
        guard let schema = self.schemas.first(where: { $0.matches(request) }) else { return nil }
        let distinguisher =
            switch schema.distinguisher {
            case .byUser: request.user.name
            case .byNamespace: request.info.namespace
            default: ""
            }
        return Flow(
            schema: schema.name,
            schemaUID: schema.uid,
            level: schema.level,
            distinguisher: distinguisher
        )
    }
}

/// A FlowSchema prepared for fast matching, because every request is matched under the shared lock.
private struct Schema {
    var name: String
    var uid: String
    var level: String
    var distinguisher: FlowControlV1.FlowDistinguisherMethodType
    var rules: [Rule]

    init(_ schema: FlowControlV1.FlowSchema) {
        self.name = schema.metadata.name
        self.uid = schema.metadata.uid
        self.level = schema.spec.priorityLevelConfiguration.name
        self.distinguisher = schema.spec.distinguisherMethod?.type ?? .unset
        self.rules = schema.spec.rules.map { rule in
            Rule(
                subjects: rule.subjects.compactMap { Subject($0) },
                resources: rule.resourceRules.map { ResourceRule($0) },
                paths: rule.nonResourceRules.map { PathRule($0) }
            )
        }
    }

    func matches(_ request: ServerRequest) -> Bool {
        self.rules.contains { rule in
            guard rule.subjects.contains(where: { $0.matches(request.user) }) else { return false }
            return request.info.isResourceRequest
                ? rule.resources.contains { $0.matches(request.info) }
                : rule.paths.contains { $0.matches(request.info) }
        }
    }
}

private struct Rule {
    var subjects: [Subject]
    var resources: [ResourceRule]
    var paths: [PathRule]
}

private enum Subject {
    case everybody
    case user(String)
    case group(String)
    case accounts(prefix: String)

    /// Nil where it names nobody.
    init?(_ subject: FlowControlV1.Subject) {
        switch subject.kind {
        case .user:
            guard let name = subject.user?.name else { return nil }
            self = name == "*" ? .everybody : .user(name)
        case .group:
            guard let name = subject.group?.name else { return nil }
            self = name == "*" ? .everybody : .group(name)
        case .serviceAccount:
            guard let account = subject.serviceAccount else { return nil }
            let prefix = "system:serviceaccount:\(account.namespace):"
            self = account.name == "*" ? .accounts(prefix: prefix) : .user(prefix + account.name)
        default: return nil
        }
    }

    func matches(_ user: User) -> Bool {
        switch self {
        case .everybody: true
        case .user(let name): user.name == name
        case .group(let name): user.groups.contains(name)
        case .accounts(let prefix): user.name.hasPrefix(prefix)
        }
    }
}

private struct ResourceRule {
    var verbs: TextSet
    var groups: TextSet
    var resources: TextSet
    var namespaces: TextSet
    var clusterScope: Bool

    init(_ rule: FlowControlV1.ResourcePolicyRule) {
        self.verbs = TextSet(rule.verbs)
        self.groups = TextSet(rule.apiGroups)
        self.resources = TextSet(rule.resources)
        self.namespaces = TextSet(rule.namespaces)
        self.clusterScope = rule.clusterScope
    }

    func matches(_ info: RequestInfo) -> Bool {
        func has(_ set: TextSet, _ value: String) -> Bool { set.contains("*") || set.contains(value) }
        let resource = info.subresource.isEmpty ? info.resource : "\(info.resource)/\(info.subresource)"
        guard has(self.verbs, info.verb), has(self.groups, info.group), has(self.resources, resource) else {
            return false
        }
        return info.namespace.isEmpty ? self.clusterScope : has(self.namespaces, info.namespace)
    }
}

private struct PathRule {
    var verbs: TextSet
    var urls: [String]

    init(_ rule: FlowControlV1.NonResourcePolicyRule) {
        self.verbs = TextSet(rule.verbs)
        self.urls = rule.nonResourceURLs
    }

    func matches(_ info: RequestInfo) -> Bool {
        guard self.verbs.contains("*") || self.verbs.contains(info.verb) else { return false }
        return self.urls.contains { url in
            url == "*" || url == info.path || (url.hasSuffix("/*") && info.path.hasPrefix(url.dropLast()))
        }
    }
}
