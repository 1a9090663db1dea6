internal import KubernetesAPI

/// A way to be allowed to impersonate (KEP-5284). All but `legacy` are constrained: the requester needs one permission
/// for the identity, and another for each action that it takes under it.
enum ImpersonationMode: String, Sendable {
    /// A pod's service account acts as the node that the pod runs on.
    case associatedNode = "associated-node"
    case arbitraryNode = "arbitrary-node"
    case serviceAccount = "serviceaccount"
    /// Any user that is neither a node nor a service account.
    case userInfo = "user-info"
    /// The verb `impersonate`, which lends all permissions of the identity.
    case legacy

    private static let group = "authentication.k8s.io"

    /// The constrained modes that can apply, narrowest first.
    static func constrained(for requester: User, as wanted: User) -> [ImpersonationMode] {
        let hasOnlyName = wanted.uid.isEmpty && wanted.groups.isEmpty && wanted.extra.isEmpty
        if Self.account(wanted) != nil { return hasOnlyName ? [.serviceAccount] : [] }
        guard let node = Self.node(wanted) else { return [.userInfo] }
        guard hasOnlyName else { return [] }
        let isThere = requester.extra["authentication.kubernetes.io/node-name"] == [node]
        return isThere && Self.account(requester) != nil ? [.associatedNode, .arbitraryNode] : [.arbitraryNode]
    }

    /// The verb that grants an identity.
    var verb: String { self == .legacy ? "impersonate" : "impersonate:\(self.rawValue)" }

    /// Returns what must be allowed, in order, with a denial in the place of what no permission can allow.
    /// - Parameter action: what the request does, with the requester as its user.
    func questions(for action: AuthorizationRequest, as wanted: User) -> [Result<AuthorizationRequest, StatusError>] {
        var action = action
        if self == .associatedNode {
            // The permission is the same on every node, so authorizers are not told which one it is.
            action.user.extra = ["authentication.kubernetes.io/associated-node-keys": action.user.extra.keys.sorted()]
        }
        var questions: [Result<AuthorizationRequest, StatusError>] = []
        func ask(_ resource: String, name: String, in namespace: String = "", key: String = "", problem: String? = nil)
        {
            var question = AuthorizationRequest(user: action.user, verb: self.verb)
            question.group = self != .legacy || ["uids", "userextras"].contains(resource) ? Self.group : ""
            question.version = "v1"
            question.resource = resource
            question.subresource = key
            question.namespace = namespace
            question.name = name
            questions.append(problem.map { .failure(question.forbidden("impersonating \($0)")) } ?? .success(question))
        }
        if self != .legacy {
            action.verb = "impersonate-on:\(self.rawValue):\(action.verb)"
            questions.append(.success(action))
        }
        if let account = Self.account(wanted) {
            ask("serviceaccounts", name: account.name, in: account.namespace)
        } else if self != .legacy, let node = Self.node(wanted) {
            ask("nodes", name: self == .associatedNode ? "*" : node)
        } else {
            ask("users", name: wanted.name)
        }
        if !wanted.uid.isEmpty { ask("uids", name: wanted.uid) }
        if self != .legacy, let group = ["", User.mastersGroup].first(where: { wanted.groups.contains($0) }) {
            ask("groups", name: group, problem: "the \(group.isEmpty ? "empty string" : group) group is not allowed")
        }
        for group in wanted.groups { ask("groups", name: group) }
        for (key, values) in wanted.extra.sorted(by: { $0.key < $1.key }) {
            if self != .legacy, let problem = Self.problem(ofExtra: key, values) {
                ask("userextras", name: "", problem: problem)
            }
            for value in values { ask("userextras", name: value, key: key) }
        }
        return questions
    }

    /// Adds the groups that go with an identity.
    func completed(_ wanted: User) -> User {
        var user = wanted
        if self == .associatedNode || self == .arbitraryNode { user.groups = ["system:nodes"] }
        if user.groups.isEmpty, let account = Self.account(user) {
            user.groups = ["system:serviceaccounts", "system:serviceaccounts:\(account.namespace)"]
        }
        let isKnown = !user.isAnonymous && !user.groups.contains(User.unauthenticatedGroup)
        let group = isKnown ? User.authenticatedGroup : User.unauthenticatedGroup
        if !user.groups.contains(group) { user.groups.append(group) }
        return user
    }

    private static func problem(ofExtra key: String, _ values: [String]) -> String? {
        guard !key.isEmpty else { return "the empty string key in extra is not allowed" }
        let parts = key.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 2, NameRules.dnsSubdomain(parts[0]).isEmpty, NameRules.httpPath(parts[1]).isEmpty else {
            return "an invalid key in extra is not allowed: extra.key: Invalid value: \(GoSyntax.quoted(key)): "
                + #"must be a domain-prefixed path (such as "acme.io/foo")"#
        }
        guard key == key.lowercased() else {
            return "a non-lowercase key in extra is not allowed: \(GoSyntax.quoted(key))"
        }
        return values.contains("") ? "the empty string value in extra is not allowed" : nil
    }

    private static func node(_ user: User) -> String? {
        let prefix = "system:node:"
        let name = String(user.name.dropFirst(prefix.count))
        return user.name.hasPrefix(prefix) && NameRules.dnsSubdomain(name).isEmpty ? name : nil
    }

    private static func account(_ user: User) -> (namespace: String, name: String)? {
        guard user.name.hasPrefix("system:serviceaccount:") else { return nil }
        let parts = user.name.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 4, NameRules.dnsLabel(parts[2]).isEmpty, NameRules.dnsSubdomain(parts[3]).isEmpty else {
            return nil
        }
        return (parts[2], parts[3])
    }
}
