// Made by protoc-gen-martlet from kubernetes/flowcontrol/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.flowcontrol.v1.
@usableFromInline package enum FlowControlV1 {}

extension FlowControlV1 {
    /// The values of `FlowDistinguisherMethod.type`.
    @usableFromInline package struct FlowDistinguisherMethodType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var byUser: Self { Self(rawValue: "ByUser") }
        @inlinable package static var byNamespace: Self { Self(rawValue: "ByNamespace") }
    }

    /// The values of `LimitResponse.type`.
    @usableFromInline package struct LimitResponseType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var queue: Self { Self(rawValue: "Queue") }
        @inlinable package static var reject: Self { Self(rawValue: "Reject") }
    }

    /// The values of `PriorityLevelConfigurationSpec.type`.
    @usableFromInline package struct PriorityLevelEnablement: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var exempt: Self { Self(rawValue: "Exempt") }
        @inlinable package static var limited: Self { Self(rawValue: "Limited") }
    }

    /// The values of `Subject.kind`.
    @usableFromInline package struct SubjectKind: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var user: Self { Self(rawValue: "User") }
        @inlinable package static var group: Self { Self(rawValue: "Group") }
        @inlinable package static var serviceAccount: Self { Self(rawValue: "ServiceAccount") }
    }

    /// The share of requests that are never held up.
    ///
    /// k8s.io.api.flowcontrol.v1.ExemptPriorityLevelConfiguration
    package struct ExemptPriorityLevelConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1087) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How large the level's share of the server is, against those of the others. 0 by default.
        package var nominalConcurrencyShares: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How much of the share others may borrow, in percent. 0 by default.
        package var lendablePercent: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// How requests are told apart.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowDistinguisherMethod
    package struct FlowDistinguisherMethod: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1088) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// ByUser or ByNamespace.
        package var type: FlowControlV1.FlowDistinguisherMethodType {
            get { FlowControlV1.FlowDistinguisherMethodType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
    }

    /// Assigns requests to a priority level, and tells the flows among them apart.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowSchema
    package struct FlowSchema: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1089) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which requests belong to it, and where they go.
        package var spec: FlowControlV1.FlowSchemaSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The state that was last observed. It is written by controllers; users only read it.
        package var status: FlowControlV1.FlowSchemaStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a FlowSchema.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowSchemaCondition
    package struct FlowSchemaCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1090) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of FlowSchema objects.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowSchemaList
    package struct FlowSchemaList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1091) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [FlowControlV1.FlowSchema] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Which requests belong to a schema, and where they go.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowSchemaSpec
    package struct FlowSchemaSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1092) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The priority level.
        package var priorityLevelConfiguration: FlowControlV1.PriorityLevelConfigurationReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which of several schemas counts: the one with the lowest number. 1 to 10000; 1000 by default.
        package var matchingPrecedence: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What makes flows of the requests. They are one flow when not set.
        package var distinguisherMethod: FlowControlV1.FlowDistinguisherMethod? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The requests. One must fit.
        package var rules: [FlowControlV1.PolicyRulesWithSubjects] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// The state of a schema.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowSchemaStatus
    package struct FlowSchemaStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1093) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [FlowControlV1.FlowSchemaCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A group of users.
    ///
    /// k8s.io.api.flowcontrol.v1.GroupSubject
    package struct GroupSubject: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1094) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The group's name. * means all.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// What becomes of requests that cannot run at once.
    ///
    /// k8s.io.api.flowcontrol.v1.LimitResponse
    package struct LimitResponse: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1095) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Queue lets them wait, Reject refuses them.
        package var type: FlowControlV1.LimitResponseType {
            get { FlowControlV1.LimitResponseType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The queues. Only with type Queue.
        package var queuing: FlowControlV1.QueuingConfiguration? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The share of requests, and what becomes of more.
    ///
    /// k8s.io.api.flowcontrol.v1.LimitedPriorityLevelConfiguration
    package struct LimitedPriorityLevelConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1096) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How large the level's share of the server is, against those of the others. 30 by default.
        package var nominalConcurrencyShares: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What becomes of requests that cannot run at once.
        package var limitResponse: FlowControlV1.LimitResponse {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How much of the share others may borrow, in percent. 0 by default.
        package var lendablePercent: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// How much the level may borrow, in percent of its share. No limit by default.
        package var borrowingLimitPercent: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Requests for paths that are no resources.
    ///
    /// k8s.io.api.flowcontrol.v1.NonResourcePolicyRule
    package struct NonResourcePolicyRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1097) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The methods in small letters. * means all.
        package var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The paths. * at the end stands for the rest.
        package var nonResourceURLs: [String] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// Requests by who sends them and what they are for.
    ///
    /// k8s.io.api.flowcontrol.v1.PolicyRulesWithSubjects
    package struct PolicyRulesWithSubjects: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1098) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The users. One must fit.
        package var subjects: [FlowControlV1.Subject] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The resources. One of these or of nonResourceRules must fit.
        package var resourceRules: [FlowControlV1.ResourcePolicyRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The paths.
        package var nonResourceRules: [FlowControlV1.NonResourcePolicyRule] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// A share of the server, with queues for requests.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfiguration
    package struct PriorityLevelConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1099) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The share and the queues.
        package var spec: FlowControlV1.PriorityLevelConfigurationSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The state that was last observed. It is written by controllers; users only read it.
        package var status: FlowControlV1.PriorityLevelConfigurationStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a PriorityLevelConfiguration.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfigurationCondition
    package struct PriorityLevelConfigurationCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1100) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of PriorityLevelConfiguration objects.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfigurationList
    package struct PriorityLevelConfigurationList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1101) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [FlowControlV1.PriorityLevelConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Names a priority level.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfigurationReference
    package struct PriorityLevelConfigurationReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1102) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The level's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A share of the server.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfigurationSpec
    package struct PriorityLevelConfigurationSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1103) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Limited, or Exempt for requests that are never held up.
        package var type: FlowControlV1.PriorityLevelEnablement {
            get { FlowControlV1.PriorityLevelEnablement(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The share and the queues. Only with type Limited.
        package var limited: FlowControlV1.LimitedPriorityLevelConfiguration? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The share. Only with type Exempt.
        package var exempt: FlowControlV1.ExemptPriorityLevelConfiguration? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The state of a priority level.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfigurationStatus
    package struct PriorityLevelConfigurationStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1104) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [FlowControlV1.PriorityLevelConfigurationCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Queues for requests.
    ///
    /// k8s.io.api.flowcontrol.v1.QueuingConfiguration
    package struct QueuingConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1105) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many queues there are. 64 by default.
        package var queues: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many queues a flow is spread over. 8 by default; not more than queues.
        package var handSize: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many requests may wait in a queue. Further ones are refused. 50 by default.
        package var queueLengthLimit: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Requests for resources.
    ///
    /// k8s.io.api.flowcontrol.v1.ResourcePolicyRule
    package struct ResourcePolicyRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1106) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The verbs, such as get. * means all.
        package var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The groups. * means all.
        package var apiGroups: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The resources, such as pods. * means all.
        package var resources: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Whether requests without a namespace fit. false by default.
        package var clusterScope: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The namespaces that fit. * means all.
        package var namespaces: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// A ServiceAccount.
    ///
    /// k8s.io.api.flowcontrol.v1.ServiceAccountSubject
    package struct ServiceAccountSubject: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1107) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The account's namespace.
        package var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The account's name. * means all of the namespace.
        package var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Who sends requests. Besides kind, just the member that it names is set.
    ///
    /// k8s.io.api.flowcontrol.v1.Subject
    package struct Subject: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1108) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// User, Group or ServiceAccount.
        package var kind: FlowControlV1.SubjectKind {
            get { FlowControlV1.SubjectKind(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// A user.
        package var user: FlowControlV1.UserSubject? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A group of users.
        package var group: FlowControlV1.GroupSubject? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A ServiceAccount.
        package var serviceAccount: FlowControlV1.ServiceAccountSubject? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A user.
    ///
    /// k8s.io.api.flowcontrol.v1.UserSubject
    package struct UserSubject: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1109) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The user's name. * means all.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

}
