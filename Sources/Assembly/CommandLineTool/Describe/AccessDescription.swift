internal import ClientSession
internal import KubernetesAPI
internal import Wire

/// `kubectl describe` of roles and of their bindings; neither has events.
struct AccessDescription {
    /// The target of RBAC rules: a resource, a named object of it, or a non-resource URL.
    private struct Place: Hashable {
        var group = ""
        var resource = ""
        var name = ""
        var path = ""

        /// "deployments.apps/scale"
        var resourceText: String {
            guard !self.group.isEmpty else { return self.resource }
            let parts = self.resource.split(separator: "/", maxSplits: 1)
            return "\(parts.first ?? "").\(self.group)" + parts.dropFirst().map { "/\($0)" }.joined()
        }
    }

    /// The columns of `rows`.
    static let titles = ["Resources", "Non-Resource URLs", "Resource Names", "Verbs"]

    /// Nil for objects of other kinds.
    static func text(of object: Message) -> String? {
        switch object.schema {
        case RBACV1.Role.schema: Self.role(object, RBACV1.Role(underlying: object).rules)
        case RBACV1.ClusterRole.schema: Self.role(object, RBACV1.ClusterRole(underlying: object).rules)
        case RBACV1.RoleBinding.schema:
            Self.binding(
                object,
                role: RBACV1.RoleBinding(underlying: object).roleRef,
                subjects: RBACV1.RoleBinding(underlying: object).subjects
            )
        case RBACV1.ClusterRoleBinding.schema:
            Self.binding(
                object,
                role: RBACV1.ClusterRoleBinding(underlying: object).roleRef,
                subjects: RBACV1.ClusterRoleBinding(underlying: object).subjects
            )
        default: nil
        }
    }

    private static func role(_ object: Message, _ rules: [RBACV1.PolicyRule]) -> String {
        var out = Self.head(object)
        out.line(0, "PolicyRule:")
        out.rows(Self.titles, Self.rows(rules))
        return out.formatted
    }

    private static func binding(_ object: Message, role: RBACV1.RoleRef, subjects: [RBACV1.Subject]) -> String {
        var out = Self.head(object)
        out.line(0, "Role:")
        out.line(1, "Kind:", role.kind)
        out.line(1, "Name:", role.name)
        out.line(0, "Subjects:")
        out.rows(["Kind", "Name", "Namespace"], subjects.map { [$0.kind, $0.name, $0.namespace] })
        return out.formatted
    }

    /// Returns the description's header, which omits the namespace, as kubectl does.
    private static func head(_ object: Message) -> Description {
        var out = Description()
        let metadata = object.objectMeta
        out.line(0, "Name:", metadata.name)
        out.pairs("Labels:", metadata.labels)
        out.annotations(metadata.annotations)
        return out
    }

    /// One row for each resource or object with all its verbs, and for each path of a rule; sorted by the verbs first.
    static func rows(_ rules: [RBACV1.PolicyRule]) -> [[String]] {
        var verbs: [Place: [String]] = [:]
        var grants: [(place: Place, verbs: [String])] = []
        for rule in rules {
            grants += rule.nonResourceURLs.map { (Place(path: $0), rule.verbs) }
            let names = rule.resourceNames.isEmpty ? [""] : rule.resourceNames
            let resources = rule.apiGroups.flatMap { group in rule.resources.map { Place(group: group, resource: $0) } }
            for var place in resources {
                for name in names {
                    place.name = name
                    let known = verbs[place] ?? []
                    verbs[place] = known + rule.verbs.filter { !known.contains($0) }
                }
            }
        }
        grants += verbs.map { ($0.key, $0.value) }
        let rows = grants.map { grant in
            let place = grant.place
            let verbs = "[\(grant.verbs.joined(separator: " "))]"
            let order = "\(verbs)[\(place.group)][\(place.resource)][\(place.name)][\(place.path)]"
            return (order: order, cells: [place.resourceText, "[\(place.path)]", "[\(place.name)]", verbs])
        }
        return rows.sorted { $0.order < $1.order }.map(\.cells)
    }
}
