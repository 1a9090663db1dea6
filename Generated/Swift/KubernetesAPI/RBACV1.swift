// Made by protoc-gen-martlet from kubernetes/rbac/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.rbac.v1.
package enum RBACV1 {}

extension RBACV1 {
    /// Which other roles a ClusterRole is put together from.
    ///
    /// k8s.io.api.rbac.v1.AggregationRule
    package struct AggregationRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1160) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The other roles, by their labels. Those that any selector fits are taken.
        package var clusterRoleSelectors: [MetaV1.LabelSelector] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A set of rights, in all namespaces or, through a RoleBinding, in one.
    ///
    /// k8s.io.api.rbac.v1.ClusterRole
    package struct ClusterRole: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1161) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The rights.
        package var rules: [RBACV1.PolicyRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The roles that the rights are put together from. rules is then written by a controller.
        package var aggregationRule: RBACV1.AggregationRule? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// Gives the rights of a ClusterRole everywhere.
    ///
    /// k8s.io.api.rbac.v1.ClusterRoleBinding
    package struct ClusterRoleBinding: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1162) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Who gets the rights.
        package var subjects: [RBACV1.Subject] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The role. It cannot be changed.
        package var roleRef: RBACV1.RoleRef {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of ClusterRoleBinding objects.
    ///
    /// k8s.io.api.rbac.v1.ClusterRoleBindingList
    package struct ClusterRoleBindingList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1163) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [RBACV1.ClusterRoleBinding] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of ClusterRole objects.
    ///
    /// k8s.io.api.rbac.v1.ClusterRoleList
    package struct ClusterRoleList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1164) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [RBACV1.ClusterRole] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Rights to do something with something. There is no way to take rights away.
    ///
    /// k8s.io.api.rbac.v1.PolicyRule
    package struct PolicyRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1165) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What may be done, such as get or delete. * means everything.
        package var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The groups of the resources. The empty text is the core group, * every group.
        package var apiGroups: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The resources, such as pods or pods/log. * means all.
        package var resources: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The names of the objects. All when empty.
        package var resourceNames: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Paths that are no resources, such as /healthz. * at the end stands for the rest. Only in a ClusterRole.
        package var nonResourceURLs: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// A set of rights in one namespace.
    ///
    /// k8s.io.api.rbac.v1.Role
    package struct Role: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1166) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The rights.
        package var rules: [RBACV1.PolicyRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Gives the rights of a role in one namespace.
    ///
    /// k8s.io.api.rbac.v1.RoleBinding
    package struct RoleBinding: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1167) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Who gets the rights.
        package var subjects: [RBACV1.Subject] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The Role of the namespace, or the ClusterRole. It cannot be changed.
        package var roleRef: RBACV1.RoleRef {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of RoleBinding objects.
    ///
    /// k8s.io.api.rbac.v1.RoleBindingList
    package struct RoleBindingList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1168) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [RBACV1.RoleBinding] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of Role objects.
    ///
    /// k8s.io.api.rbac.v1.RoleList
    package struct RoleList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1169) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [RBACV1.Role] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Names a role.
    ///
    /// k8s.io.api.rbac.v1.RoleRef
    package struct RoleRef: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1170) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The role's group, rbac.authorization.k8s.io.
        package var apiGroup: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Role or ClusterRole.
        package var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The role's name.
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Who gets rights.
    ///
    /// k8s.io.api.rbac.v1.Subject
    package struct Subject: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1171) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// User, Group or ServiceAccount.
        package var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The subject's group: empty for a ServiceAccount, else rbac.authorization.k8s.io. Chosen when not set.
        package var apiGroup: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The name.
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The namespace of a ServiceAccount.
        package var namespace: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

}
