// Made by protoc-gen-martlet from kubernetes/authorization/v1.proto. Do not edit.

/// The types of `k8s.io.api.authorization.v1`.
public enum AuthorizationV1 {}

extension AuthorizationV1 {
    /// Further values about a user under one key.
    ///
    /// k8s.io.api.authorization.v1.ExtraValue
    public struct ExtraValue: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 426) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            items: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.items = items
        }
        /// The values.
        public var items: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Which objects a list is limited to.
    ///
    /// k8s.io.api.authorization.v1.FieldSelectorAttributes
    public struct FieldSelectorAttributes: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 427) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            rawSelector: String = "",
            requirements: [MetaV1.FieldSelectorRequirement] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.rawSelector = rawSelector
            self.requirements = requirements
        }
        /// The selector in the form that queries have. Not along with requirements.
        public var rawSelector: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The selector's requirements, which must all hold.
        public var requirements: [MetaV1.FieldSelectorRequirement] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Which objects a list is limited to.
    ///
    /// k8s.io.api.authorization.v1.LabelSelectorAttributes
    public struct LabelSelectorAttributes: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 428) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            rawSelector: String = "",
            requirements: [MetaV1.LabelSelectorRequirement] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.rawSelector = rawSelector
            self.requirements = requirements
        }
        /// The selector in the form that queries have. Not along with requirements.
        public var rawSelector: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The selector's requirements, which must all hold.
        public var requirements: [MetaV1.LabelSelectorRequirement] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Asks whether a user may do something in one namespace.
    ///
    /// k8s.io.api.authorization.v1.LocalSubjectAccessReview
    public struct LocalSubjectAccessReview: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 429) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AuthorizationV1.SubjectAccessReviewSpec = .init(),
            status: AuthorizationV1.SubjectAccessReviewStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The question.
        public var spec: AuthorizationV1.SubjectAccessReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        public var status: AuthorizationV1.SubjectAccessReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Something to do with a path that is no resource.
    ///
    /// k8s.io.api.authorization.v1.NonResourceAttributes
    public struct NonResourceAttributes: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 430) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            path: String = "",
            verb: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.path = path
            self.verb = verb
        }
        /// The path.
        public var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The method in small letters, such as get.
        public var verb: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Rights for paths that are no resources.
    ///
    /// k8s.io.api.authorization.v1.NonResourceRule
    public struct NonResourceRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 431) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            verbs: [String] = [],
            nonResourceURLs: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.verbs = verbs
            self.nonResourceURLs = nonResourceURLs
        }
        /// What may be done. * means everything.
        public var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The paths. * at the end stands for the rest.
        public var nonResourceURLs: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Something to do with a resource.
    ///
    /// k8s.io.api.authorization.v1.ResourceAttributes
    public struct ResourceAttributes: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 432) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            namespace: String = "",
            verb: String = "",
            group: String = "",
            version: String = "",
            resource: String = "",
            subresource: String = "",
            name: String = "",
            fieldSelector: AuthorizationV1.FieldSelectorAttributes? = nil,
            labelSelector: AuthorizationV1.LabelSelectorAttributes? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.namespace = namespace
            self.verb = verb
            self.group = group
            self.version = version
            self.resource = resource
            self.subresource = subresource
            self.name = name
            self.fieldSelector = fieldSelector
            self.labelSelector = labelSelector
        }
        /// The namespace. Empty for all, and for kinds of the whole cluster.
        public var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What is to be done, such as get. * means everything.
        public var verb: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The group. * means all.
        public var group: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The version. * means all.
        public var version: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The resource, such as pods. * means all.
        public var resource: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The subresource, such as log.
        public var subresource: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The object's name. Empty for all.
        public var name: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The fields that the objects are limited by.
        public var fieldSelector: AuthorizationV1.FieldSelectorAttributes? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The labels that the objects are limited by.
        public var labelSelector: AuthorizationV1.LabelSelectorAttributes? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

    /// Rights for resources.
    ///
    /// k8s.io.api.authorization.v1.ResourceRule
    public struct ResourceRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 433) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            verbs: [String] = [],
            apiGroups: [String] = [],
            resources: [String] = [],
            resourceNames: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.verbs = verbs
            self.apiGroups = apiGroups
            self.resources = resources
            self.resourceNames = resourceNames
        }
        /// What may be done. * means everything.
        public var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The groups. * means all.
        public var apiGroups: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The resources. * means all.
        public var resources: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The names of the objects. All when empty.
        public var resourceNames: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// Asks whether one may do something oneself.
    ///
    /// k8s.io.api.authorization.v1.SelfSubjectAccessReview
    public struct SelfSubjectAccessReview: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 434) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AuthorizationV1.SelfSubjectAccessReviewSpec = .init(),
            status: AuthorizationV1.SubjectAccessReviewStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The question.
        public var spec: AuthorizationV1.SelfSubjectAccessReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        public var status: AuthorizationV1.SubjectAccessReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Something to do.
    ///
    /// k8s.io.api.authorization.v1.SelfSubjectAccessReviewSpec
    public struct SelfSubjectAccessReviewSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 435) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            resourceAttributes: AuthorizationV1.ResourceAttributes? = nil,
            nonResourceAttributes: AuthorizationV1.NonResourceAttributes? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.resourceAttributes = resourceAttributes
            self.nonResourceAttributes = nonResourceAttributes
        }
        /// What is asked about, when it is a resource.
        public var resourceAttributes: AuthorizationV1.ResourceAttributes? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What is asked about, when it is a path. Just one of the two is set.
        public var nonResourceAttributes: AuthorizationV1.NonResourceAttributes? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Asks what one may do oneself in a namespace.
    ///
    /// k8s.io.api.authorization.v1.SelfSubjectRulesReview
    public struct SelfSubjectRulesReview: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 436) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AuthorizationV1.SelfSubjectRulesReviewSpec = .init(),
            status: AuthorizationV1.SubjectRulesReviewStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The question.
        public var spec: AuthorizationV1.SelfSubjectRulesReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        public var status: AuthorizationV1.SubjectRulesReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The namespace that is asked about.
    ///
    /// k8s.io.api.authorization.v1.SelfSubjectRulesReviewSpec
    public struct SelfSubjectRulesReviewSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 437) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            namespace: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.namespace = namespace
        }
        /// The namespace's name.
        public var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Asks whether a user may do something.
    ///
    /// k8s.io.api.authorization.v1.SubjectAccessReview
    public struct SubjectAccessReview: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 438) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AuthorizationV1.SubjectAccessReviewSpec = .init(),
            status: AuthorizationV1.SubjectAccessReviewStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The question.
        public var spec: AuthorizationV1.SubjectAccessReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        public var status: AuthorizationV1.SubjectAccessReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A user, and something to do.
    ///
    /// k8s.io.api.authorization.v1.SubjectAccessReviewSpec
    public struct SubjectAccessReviewSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 439) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            resourceAttributes: AuthorizationV1.ResourceAttributes? = nil,
            nonResourceAttributes: AuthorizationV1.NonResourceAttributes? = nil,
            user: String = "",
            groups: [String] = [],
            extra: [String: AuthorizationV1.ExtraValue] = [:],
            uid: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.resourceAttributes = resourceAttributes
            self.nonResourceAttributes = nonResourceAttributes
            self.user = user
            self.groups = groups
            self.extra = extra
            self.uid = uid
        }
        /// What is asked about, when it is a resource.
        public var resourceAttributes: AuthorizationV1.ResourceAttributes? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What is asked about, when it is a path. Just one of the two is set.
        public var nonResourceAttributes: AuthorizationV1.NonResourceAttributes? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The user's name.
        public var user: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The groups that the user is a member of.
        public var groups: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Further values about the user.
        public var extra: [String: AuthorizationV1.ExtraValue] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// The user's identifier.
        public var uid: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// Whether something may be done.
    ///
    /// k8s.io.api.authorization.v1.SubjectAccessReviewStatus
    public struct SubjectAccessReviewStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 440) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            allowed: Bool = false,
            denied: Bool = false,
            reason: String = "",
            evaluationError: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.allowed = allowed
            self.denied = denied
            self.reason = reason
            self.evaluationError = evaluationError
        }
        /// Whether it is allowed.
        public var allowed: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Why.
        public var reason: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What went wrong with the decision. It can be valid all the same.
        public var evaluationError: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether it is forbidden, whatever other authorizers say. When neither is true, nobody allows it.
        public var denied: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// What may be done. It may be incomplete.
    ///
    /// k8s.io.api.authorization.v1.SubjectRulesReviewStatus
    public struct SubjectRulesReviewStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 441) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            resourceRules: [AuthorizationV1.ResourceRule] = [],
            nonResourceRules: [AuthorizationV1.NonResourceRule] = [],
            incomplete: Bool = false,
            evaluationError: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.resourceRules = resourceRules
            self.nonResourceRules = nonResourceRules
            self.incomplete = incomplete
            self.evaluationError = evaluationError
        }
        /// Rights for resources.
        public var resourceRules: [AuthorizationV1.ResourceRule] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Rights for paths.
        public var nonResourceRules: [AuthorizationV1.NonResourceRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Whether there may be more rights than told.
        public var incomplete: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What went wrong. The rights told are valid all the same.
        public var evaluationError: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

}
