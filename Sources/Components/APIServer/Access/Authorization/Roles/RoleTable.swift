internal import KubernetesAPI

/// The RBAC bootstrap policy: the roles and bindings that every cluster has, declared in this type's extensions.
///
/// The declarations run once, so nothing is inlined into them: that would only cost build time and code size.
struct RoleTable {
    /// An aggregated ClusterRole.
    enum Aggregate: String {
        case admin, edit, view

        fileprivate var label: String { "\(Group.rbac.rawValue)/aggregate-to-\(self.rawValue)" }
    }

    /// A subject of a binding; service accounts are those of `kube-system`.
    enum Subject {
        case user(String)
        case group(String)
        case serviceAccount(String)
    }

    static let builtIn: RoleTable = {
        var table = RoleTable()
        table.addClusterPolicy()
        table.addControllerPolicy()
        return table
    }()

    private(set) var clusterRoles: [RBACV1.ClusterRole] = []
    private(set) var roles: [RBACV1.Role] = []
    private(set) var clusterRoleBindings: [RBACV1.ClusterRoleBinding] = []
    private(set) var roleBindings: [RBACV1.RoleBinding] = []

    /// Declares a ClusterRole.
    /// - Parameters:
    ///   - aggregate: the label that its aggregation rule selects.
    ///   - targets: the aggregated roles that take in its rules.
    @inline(never)
    mutating func clusterRole(
        _ name: String,
        aggregating aggregate: Aggregate? = nil,
        aggregateTo targets: [Aggregate] = [],
        rules: (inout Rules) -> Void = { _ in }
    ) {
        var role = RBACV1.ClusterRole()
        role.metadata = Self.metadata(name)
        for target in targets { role.metadata.labels[target.label] = "true" }
        role.rules = Rules(rules).all
        if let aggregate {
            let selector = MetaV1.LabelSelector { $0.matchLabels = [aggregate.label: "true"] }
            role.aggregationRule = RBACV1.AggregationRule { $0.clusterRoleSelectors = [selector] }
        }
        self.clusterRoles.append(role)
    }

    /// Adds rules to a ClusterRole that has been declared.
    /// - Parameter resource: the resource of the rule that follows them in Kubernetes; nil if they come last.
    mutating func extend(clusterRole name: String, before resource: String? = nil, rules: (inout Rules) -> Void) {
        guard let place = self.clusterRoles.firstIndex(where: { $0.metadata.name == name }) else {
            preconditionFailure("the ClusterRole \(name) must have been declared")
        }
        let present = self.clusterRoles[place].rules
        let index = resource.flatMap { resource in present.firstIndex { $0.resources == [resource] } }
        self.clusterRoles[place].rules.insert(contentsOf: Rules(rules).all, at: index ?? present.endIndex)
    }

    /// Declares a Role.
    @inline(never)
    mutating func role(_ name: String, namespace: String, rules: (inout Rules) -> Void) {
        var role = RBACV1.Role()
        role.metadata = Self.metadata(name, namespace: namespace)
        role.rules = Rules(rules).all
        self.roles.append(role)
    }

    /// Declares the ClusterRole `system:controller:<account>` and binds it to that service account.
    @inline(never)
    mutating func controller(_ account: String, rules: (inout Rules) -> Void) {
        let name = "system:controller:" + account
        self.clusterRole(name, rules: rules)
        self.clusterRoleBinding(name, to: [.serviceAccount(account)])
    }

    /// Declares a ClusterRoleBinding of the ClusterRole of the same name.
    @inline(never)
    mutating func clusterRoleBinding(_ name: String, to subjects: [Subject]) {
        var binding = RBACV1.ClusterRoleBinding()
        binding.metadata = Self.metadata(name)
        binding.roleRef = Self.roleRef(kind: "ClusterRole", name: name)
        binding.subjects = subjects.map(Self.subject)
        self.clusterRoleBindings.append(binding)
    }

    /// Declares a RoleBinding, by default of the Role of the same name.
    @inline(never)
    mutating func roleBinding(_ name: String, namespace: String, role: String? = nil, to subjects: [Subject]) {
        var binding = RBACV1.RoleBinding()
        binding.metadata = Self.metadata(name, namespace: namespace)
        binding.roleRef = Self.roleRef(kind: "Role", name: role ?? name)
        binding.subjects = subjects.map(Self.subject)
        self.roleBindings.append(binding)
    }

    private static func metadata(_ name: String, namespace: String = "") -> MetaV1.ObjectMeta {
        MetaV1.ObjectMeta {
            $0.name = name
            $0.namespace = namespace
            $0.labels = ["kubernetes.io/bootstrapping": "rbac-defaults"]
            $0.annotations = ["rbac.authorization.kubernetes.io/autoupdate": "true"]
        }
    }

    private static func roleRef(kind: String, name: String) -> RBACV1.RoleRef {
        RBACV1.RoleRef {
            $0.apiGroup = Group.rbac.rawValue
            $0.kind = kind
            $0.name = name
        }
    }

    private static func subject(_ subject: Subject) -> RBACV1.Subject {
        RBACV1.Subject {
            switch subject {
            case .user(let name):
                $0.kind = "User"
                $0.apiGroup = Group.rbac.rawValue
                $0.name = name
            case .group(let name):
                $0.kind = "Group"
                $0.apiGroup = Group.rbac.rawValue
                $0.name = name
            case .serviceAccount(let name):
                $0.kind = "ServiceAccount"
                $0.namespace = "kube-system"
                $0.name = name
            }
        }
    }
}

extension RoleTable {
    /// An RBAC verb, or a set of them.
    enum Verbs: String {
        case create, delete, deletecollection, get, list, patch, update, watch
        case approve, attest, escalate, impersonate, proxy, sign
        case read, write, readWrite
        case any = "*"

        fileprivate var names: [String] {
            switch self {
            case .read: ["get", "list", "watch"]
            case .write: ["create", "delete", "deletecollection", "patch", "update"]
            case .readWrite: Self.read.names + Self.write.names
            default: [self.rawValue]
            }
        }
    }

    /// An API group, served here or not.
    enum Group: String {
        case core = ""
        case any = "*"
        case admissionRegistration = "admissionregistration.k8s.io"
        case apiExtensions = "apiextensions.k8s.io"
        case apps
        case authentication = "authentication.k8s.io"
        case authorization = "authorization.k8s.io"
        case autoscaling
        case batch
        case certificates = "certificates.k8s.io"
        case coordination = "coordination.k8s.io"
        case customMetrics = "custom.metrics.k8s.io"
        case discovery = "discovery.k8s.io"
        case events = "events.k8s.io"
        case extensions
        case externalMetrics = "external.metrics.k8s.io"
        case metrics = "metrics.k8s.io"
        case networking = "networking.k8s.io"
        case node = "node.k8s.io"
        case policy
        case rbac = "rbac.authorization.k8s.io"
        case resource = "resource.k8s.io"
        case storage = "storage.k8s.io"
        case storageMigration = "storagemigration.k8s.io"
    }

    /// The policy rules of one role. `RoleTableTests` checks the resources that they name against the registry.
    struct Rules {
        private(set) var all: [RBACV1.PolicyRule] = []

        fileprivate init(_ declare: (inout Rules) -> Void) { declare(&self) }

        /// Adds a rule on resources; `names` limits it to those objects.
        @inline(never)
        mutating func allow(
            _ verbs: [Verbs],
            on resources: [String],
            in groups: [Group] = [.core],
            names: [String] = []
        ) {
            var rule = RBACV1.PolicyRule()
            rule.verbs = verbs.flatMap(\.names).sorted()
            rule.apiGroups = groups.map(\.rawValue)
            rule.resources = resources
            rule.resourceNames = names
            self.all.append(rule)
        }

        /// Adds a rule on non-resource URLs.
        @inline(never)
        mutating func allow(_ verbs: [Verbs], urls: [String]) {
            var rule = RBACV1.PolicyRule()
            rule.verbs = verbs.flatMap(\.names).sorted()
            rule.nonResourceURLs = urls
            self.all.append(rule)
        }

        /// Adds the rule that an event recorder needs.
        @inline(never)
        mutating func allowRecordingEvents() {
            self.allow([.create, .patch, .update], on: ["events"], in: [.core, .events])
        }
    }
}
