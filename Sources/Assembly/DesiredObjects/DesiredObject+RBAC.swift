internal import Identity
package import KubernetesAPI
internal import KubernetesClient

/// Roles and bindings. Each is in a namespace if one is given, and otherwise of the cluster.
extension DesiredObject {
    /// The fate of the rules or subjects that somebody has added.
    package enum Additions: Sendable {
        /// They stay, as in Kubernetes' own roles.
        case kept
        case removed

        fileprivate func merge<Item: Equatable>(_ wanted: [Item], into found: [Item]) -> [Item] {
            self == .kept ? found + wanted.filter { !found.contains($0) } : wanted
        }
    }

    /// Keeps a role.
    package static func role(
        _ name: String,
        in namespace: String = "",
        rules: [RBACV1.PolicyRule],
        additions: Additions = .kept,
        labels: [String: String] = [:]
    ) -> DesiredObject {
        func desired<T: BuiltInObject>(_ path: any WritableKeyPath<T, [RBACV1.PolicyRule]> & Sendable, of empty: T)
            -> DesiredObject
        {
            var role = Self.reconciled(empty, name: name, in: namespace)
            role.objectMeta.labels = labels
            role[keyPath: path] = rules
            // A cluster may have many large ClusterRoles.
            return DesiredObject(role, scope: namespace.isEmpty ? .object : .namespace) { found in
                var right = found
                if !Self.isTakenOver(found) {
                    right[keyPath: path] = additions.merge(rules, into: found[keyPath: path])
                }
                return right
            }
        }
        return namespace.isEmpty ? desired(\.rules, of: RBACV1.ClusterRole()) : desired(\.rules, of: RBACV1.Role())
    }

    /// Keeps a binding.
    /// - Parameter role: the name of the role, if it is not that of the binding.
    package static func binding(
        _ name: String,
        in namespace: String = "",
        role: String? = nil,
        subjects: [RBACV1.Subject],
        additions: Additions = .kept,
        annotations: [String: String] = [:]
    ) -> DesiredObject {
        let reference = RBACV1.RoleRef(kind: namespace.isEmpty ? "ClusterRole" : "Role", name: role ?? name)
        func desired<T: BuiltInObject>(
            _ path: any WritableKeyPath<T, [RBACV1.Subject]> & Sendable,
            reference referencePath: any WritableKeyPath<T, RBACV1.RoleRef> & Sendable,
            of empty: T
        ) -> DesiredObject {
            var binding = Self.reconciled(empty, name: name, in: namespace)
            binding.objectMeta.annotations.merge(annotations) { $1 }
            binding[keyPath: path] = subjects
            binding[keyPath: referencePath] = reference
            return DesiredObject(binding, scope: .namespace) { found in
                guard !Self.isTakenOver(found) else { return found }
                // The role of a binding cannot be changed.
                guard found[keyPath: referencePath] == reference else { return nil }
                var right = found
                right.objectMeta.annotations.merge(annotations) { $1 }
                right[keyPath: path] = additions.merge(subjects, into: found[keyPath: path])
                return right
            }
        }
        guard namespace.isEmpty else { return desired(\.subjects, reference: \.roleRef, of: RBACV1.RoleBinding()) }
        return desired(\.subjects, reference: \.roleRef, of: RBACV1.ClusterRoleBinding())
    }

    /// Keeps a role, and a binding of the same name that gives it to some subjects.
    package static func grant(
        _ name: String,
        in namespace: String = "",
        rules: [RBACV1.PolicyRule],
        to subjects: [RBACV1.Subject],
        additions: Additions = .kept
    ) -> [DesiredObject] {
        [
            .role(name, in: namespace, rules: rules, additions: additions),
            .binding(name, in: namespace, subjects: subjects, additions: additions),
        ]
    }

    /// Keeps the ClusterRole of a controller that Kubernetes does not have, and its binding to the service account.
    package static func controller(account: String, rules: [RBACV1.PolicyRule]) -> [DesiredObject] {
        let subject = RBACV1.Subject {
            $0.kind = "ServiceAccount"
            $0.namespace = "kube-system"
            $0.name = account
        }
        return Self.grant("martlet:" + account, rules: rules, to: [subject])
    }

    /// True if an administrator has asked that an object be left alone.
    package static func isTakenOver(_ object: some BuiltInObject) -> Bool {
        object.objectMeta.annotations[Self.autoupdate] == "false"
    }

    private static func reconciled<T: BuiltInObject>(_ empty: T, name: String, in namespace: String) -> T {
        var object = empty
        object.objectMeta.namespace = namespace
        object.objectMeta.name = name
        object.objectMeta.annotations = [Self.autoupdate: "true"]
        return object
    }
}

extension RBACV1.RoleRef {
    package init(kind: String, name: String) {
        self.init()
        self.apiGroup = "rbac.authorization.k8s.io"
        self.kind = kind
        self.name = name
    }
}

extension RBACV1.Subject {
    /// The group of the tokens with which nodes join.
    package static let bootstrappers = RBACV1.Subject(kind: "Group", name: BootstrapToken.nodeGroup)
    /// The group of all nodes.
    package static let nodes = RBACV1.Subject(kind: "Group", name: "system:nodes")
    /// The user of the components on a control plane's own node.
    package static let controlPlaneProxies = RBACV1.Subject(kind: "User", name: "system:kube-proxy")

    package init(kind: String, name: String) {
        self.init()
        self.apiGroup = "rbac.authorization.k8s.io"
        self.kind = kind
        self.name = name
    }
}

extension RBACV1.PolicyRule {
    package init(_ verbs: [String], on resources: [String], group: String = "", names: [String] = []) {
        self.init()
        self.verbs = verbs
        self.apiGroups = [group]
        self.resources = resources
        self.resourceNames = names
    }
}
