// Made by protoc-gen-martlet from kubernetes/authorization/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.authorization.v1.
package enum AuthorizationV1 {}

extension AuthorizationV1 {
    /// Further values about a user under one key.
    ///
    /// k8s.io.api.authorization.v1.ExtraValue
    package struct ExtraValue: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 986) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var items: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Which objects a list is limited to.
    ///
    /// k8s.io.api.authorization.v1.FieldSelectorAttributes
    package struct FieldSelectorAttributes: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 987) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The selector in the form that queries have. Not along with requirements.
        package var rawSelector: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The selector's requirements, which must all hold.
        package var requirements: [MetaV1.FieldSelectorRequirement] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Which objects a list is limited to.
    ///
    /// k8s.io.api.authorization.v1.LabelSelectorAttributes
    package struct LabelSelectorAttributes: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 988) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The selector in the form that queries have. Not along with requirements.
        package var rawSelector: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The selector's requirements, which must all hold.
        package var requirements: [MetaV1.LabelSelectorRequirement] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Asks whether a user may do something in one namespace.
    ///
    /// k8s.io.api.authorization.v1.LocalSubjectAccessReview
    package struct LocalSubjectAccessReview: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 989) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The question.
        package var spec: AuthorizationV1.SubjectAccessReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        package var status: AuthorizationV1.SubjectAccessReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Something to do with a path that is no resource.
    ///
    /// k8s.io.api.authorization.v1.NonResourceAttributes
    package struct NonResourceAttributes: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 990) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The path.
        package var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The method in small letters, such as get.
        package var verb: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Rights for paths that are no resources.
    ///
    /// k8s.io.api.authorization.v1.NonResourceRule
    package struct NonResourceRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 991) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What may be done. * means everything.
        package var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The paths. * at the end stands for the rest.
        package var nonResourceURLs: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Something to do with a resource.
    ///
    /// k8s.io.api.authorization.v1.ResourceAttributes
    package struct ResourceAttributes: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 992) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The namespace. Empty for all, and for kinds of the whole cluster.
        package var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What is to be done, such as get. * means everything.
        package var verb: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The group. * means all.
        package var group: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The version. * means all.
        package var version: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The resource, such as pods. * means all.
        package var resource: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The subresource, such as log.
        package var subresource: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The object's name. Empty for all.
        package var name: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The fields that the objects are limited by.
        package var fieldSelector: AuthorizationV1.FieldSelectorAttributes? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The labels that the objects are limited by.
        package var labelSelector: AuthorizationV1.LabelSelectorAttributes? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

    /// Rights for resources.
    ///
    /// k8s.io.api.authorization.v1.ResourceRule
    package struct ResourceRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 993) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What may be done. * means everything.
        package var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The groups. * means all.
        package var apiGroups: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The resources. * means all.
        package var resources: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The names of the objects. All when empty.
        package var resourceNames: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// Asks whether one may do something oneself.
    ///
    /// k8s.io.api.authorization.v1.SelfSubjectAccessReview
    package struct SelfSubjectAccessReview: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 994) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The question.
        package var spec: AuthorizationV1.SelfSubjectAccessReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        package var status: AuthorizationV1.SubjectAccessReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Something to do.
    ///
    /// k8s.io.api.authorization.v1.SelfSubjectAccessReviewSpec
    package struct SelfSubjectAccessReviewSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 995) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What is asked about, when it is a resource.
        package var resourceAttributes: AuthorizationV1.ResourceAttributes? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What is asked about, when it is a path. Just one of the two is set.
        package var nonResourceAttributes: AuthorizationV1.NonResourceAttributes? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Asks what one may do oneself in a namespace.
    ///
    /// k8s.io.api.authorization.v1.SelfSubjectRulesReview
    package struct SelfSubjectRulesReview: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 996) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The question.
        package var spec: AuthorizationV1.SelfSubjectRulesReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        package var status: AuthorizationV1.SubjectRulesReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The namespace that is asked about.
    ///
    /// k8s.io.api.authorization.v1.SelfSubjectRulesReviewSpec
    package struct SelfSubjectRulesReviewSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 997) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The namespace's name.
        package var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Asks whether a user may do something.
    ///
    /// k8s.io.api.authorization.v1.SubjectAccessReview
    package struct SubjectAccessReview: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 998) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The question.
        package var spec: AuthorizationV1.SubjectAccessReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        package var status: AuthorizationV1.SubjectAccessReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A user, and something to do.
    ///
    /// k8s.io.api.authorization.v1.SubjectAccessReviewSpec
    package struct SubjectAccessReviewSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 999) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What is asked about, when it is a resource.
        package var resourceAttributes: AuthorizationV1.ResourceAttributes? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What is asked about, when it is a path. Just one of the two is set.
        package var nonResourceAttributes: AuthorizationV1.NonResourceAttributes? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The user's name.
        package var user: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The groups that the user is a member of.
        package var groups: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Further values about the user.
        package var extra: [String: AuthorizationV1.ExtraValue] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// The user's identifier.
        package var uid: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// Whether something may be done.
    ///
    /// k8s.io.api.authorization.v1.SubjectAccessReviewStatus
    package struct SubjectAccessReviewStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1000) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether it is allowed.
        package var allowed: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Why.
        package var reason: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What went wrong with the decision. It can be valid all the same.
        package var evaluationError: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether it is forbidden, whatever other authorizers say. When neither is true, nobody allows it.
        package var denied: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// What may be done. It may be incomplete.
    ///
    /// k8s.io.api.authorization.v1.SubjectRulesReviewStatus
    package struct SubjectRulesReviewStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1001) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Rights for resources.
        package var resourceRules: [AuthorizationV1.ResourceRule] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Rights for paths.
        package var nonResourceRules: [AuthorizationV1.NonResourceRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Whether there may be more rights than told.
        package var incomplete: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What went wrong. The rights told are valid all the same.
        package var evaluationError: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

}
