// Made by protoc-gen-martlet from kubernetes/rbac/v1.proto. Do not edit.

/// The types of `k8s.io.api.rbac.v1`.
public enum RBACV1 {}

extension RBACV1 {
    /// Which other roles a ClusterRole is put together from.
    ///
    /// k8s.io.api.rbac.v1.AggregationRule
    public struct AggregationRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 622) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            clusterRoleSelectors: [MetaV1.LabelSelector] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.clusterRoleSelectors = clusterRoleSelectors
        }
        /// The other roles, by their labels. Those that any selector fits are taken.
        public var clusterRoleSelectors: [MetaV1.LabelSelector] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A set of rights, in all namespaces or, through a RoleBinding, in one.
    ///
    /// k8s.io.api.rbac.v1.ClusterRole
    public struct ClusterRole: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 623) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            rules: [RBACV1.PolicyRule] = [],
            aggregationRule: RBACV1.AggregationRule? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.rules = rules
            self.aggregationRule = aggregationRule
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The rights.
        public var rules: [RBACV1.PolicyRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The roles that the rights are put together from. rules is then written by a controller.
        public var aggregationRule: RBACV1.AggregationRule? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// Gives the rights of a ClusterRole everywhere.
    ///
    /// k8s.io.api.rbac.v1.ClusterRoleBinding
    public struct ClusterRoleBinding: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 624) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            subjects: [RBACV1.Subject] = [],
            roleRef: RBACV1.RoleRef = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.subjects = subjects
            self.roleRef = roleRef
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Who gets the rights.
        public var subjects: [RBACV1.Subject] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The role. It cannot be changed.
        public var roleRef: RBACV1.RoleRef {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of ClusterRoleBinding objects.
    ///
    /// k8s.io.api.rbac.v1.ClusterRoleBindingList
    package struct ClusterRoleBindingList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 625) }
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
    package struct ClusterRoleList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 626) }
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
    public struct PolicyRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 627) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            verbs: [String] = [],
            apiGroups: [String] = [],
            resources: [String] = [],
            resourceNames: [String] = [],
            nonResourceURLs: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.verbs = verbs
            self.apiGroups = apiGroups
            self.resources = resources
            self.resourceNames = resourceNames
            self.nonResourceURLs = nonResourceURLs
        }
        /// What may be done, such as get or delete. * means everything.
        public var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The groups of the resources. The empty text is the core group, * every group.
        public var apiGroups: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The resources, such as pods or pods/log. * means all.
        public var resources: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The names of the objects. All when empty.
        public var resourceNames: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Paths that are no resources, such as /healthz. * at the end stands for the rest. Only in a ClusterRole.
        public var nonResourceURLs: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// A set of rights in one namespace.
    ///
    /// k8s.io.api.rbac.v1.Role
    public struct Role: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 628) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            rules: [RBACV1.PolicyRule] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.rules = rules
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The rights.
        public var rules: [RBACV1.PolicyRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Gives the rights of a role in one namespace.
    ///
    /// k8s.io.api.rbac.v1.RoleBinding
    public struct RoleBinding: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 629) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            subjects: [RBACV1.Subject] = [],
            roleRef: RBACV1.RoleRef = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.subjects = subjects
            self.roleRef = roleRef
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Who gets the rights.
        public var subjects: [RBACV1.Subject] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The Role of the namespace, or the ClusterRole. It cannot be changed.
        public var roleRef: RBACV1.RoleRef {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of RoleBinding objects.
    ///
    /// k8s.io.api.rbac.v1.RoleBindingList
    package struct RoleBindingList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 630) }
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
    package struct RoleList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 631) }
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
    public struct RoleRef: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 632) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            apiGroup: String = "",
            kind: String = "",
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.apiGroup = apiGroup
            self.kind = kind
            self.name = name
        }
        /// The role's group, rbac.authorization.k8s.io.
        public var apiGroup: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Role or ClusterRole.
        public var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The role's name.
        public var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Who gets rights.
    ///
    /// k8s.io.api.rbac.v1.Subject
    public struct Subject: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 633) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            kind: String = "",
            apiGroup: String = "",
            name: String = "",
            namespace: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.kind = kind
            self.apiGroup = apiGroup
            self.name = name
            self.namespace = namespace
        }
        /// User, Group or ServiceAccount.
        public var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The subject's group: empty for a ServiceAccount, else rbac.authorization.k8s.io. Chosen when not set.
        public var apiGroup: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The name.
        public var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The namespace of a ServiceAccount.
        public var namespace: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

}
