// Made by protoc-gen-martlet from kubernetes/flowcontrol/v1.proto. Do not edit.

/// The types of `k8s.io.api.flowcontrol.v1`.
public enum FlowControlV1 {}

extension FlowControlV1 {
    /// The values of `FlowDistinguisherMethod.type`.
    public struct FlowDistinguisherMethodType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ByUser`.
        @inlinable public static var byUser: Self { Self(rawValue: "ByUser") }
        /// The value `ByNamespace`.
        @inlinable public static var byNamespace: Self { Self(rawValue: "ByNamespace") }
    }

    /// The values of `LimitResponse.type`.
    public struct LimitResponseType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Queue`.
        @inlinable public static var queue: Self { Self(rawValue: "Queue") }
        /// The value `Reject`.
        @inlinable public static var reject: Self { Self(rawValue: "Reject") }
    }

    /// The values of `PriorityLevelConfigurationSpec.type`.
    public struct PriorityLevelEnablement: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Exempt`.
        @inlinable public static var exempt: Self { Self(rawValue: "Exempt") }
        /// The value `Limited`.
        @inlinable public static var limited: Self { Self(rawValue: "Limited") }
    }

    /// The values of `Subject.kind`.
    public struct SubjectKind: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `User`.
        @inlinable public static var user: Self { Self(rawValue: "User") }
        /// The value `Group`.
        @inlinable public static var group: Self { Self(rawValue: "Group") }
        /// The value `ServiceAccount`.
        @inlinable public static var serviceAccount: Self { Self(rawValue: "ServiceAccount") }
    }

    /// The share of requests that are never held up.
    ///
    /// k8s.io.api.flowcontrol.v1.ExemptPriorityLevelConfiguration
    public struct ExemptPriorityLevelConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 544) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            nominalConcurrencyShares: Int32? = nil,
            lendablePercent: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.nominalConcurrencyShares = nominalConcurrencyShares
            self.lendablePercent = lendablePercent
        }
        /// How large the level's share of the server is, against those of the others. 0 by default.
        public var nominalConcurrencyShares: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// How much of the share others may borrow, in percent. 0 by default.
        public var lendablePercent: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// How requests are told apart.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowDistinguisherMethod
    public struct FlowDistinguisherMethod: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 545) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: FlowControlV1.FlowDistinguisherMethodType = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
        }
        /// ByUser or ByNamespace.
        public var type: FlowControlV1.FlowDistinguisherMethodType {
            get { FlowControlV1.FlowDistinguisherMethodType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
    }

    /// Assigns requests to a priority level, and tells the flows among them apart.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowSchema
    public struct FlowSchema: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 546) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: FlowControlV1.FlowSchemaSpec = .init(),
            status: FlowControlV1.FlowSchemaStatus = .init()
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
        /// Which requests belong to it, and where they go.
        public var spec: FlowControlV1.FlowSchemaSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The state that was last observed. It is written by controllers; users only read it.
        public var status: FlowControlV1.FlowSchemaStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a FlowSchema.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowSchemaCondition
    public struct FlowSchemaCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 547) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: String = "",
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of FlowSchema objects.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowSchemaList
    package struct FlowSchemaList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 548) }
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
    public struct FlowSchemaSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 549) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            priorityLevelConfiguration: FlowControlV1.PriorityLevelConfigurationReference = .init(),
            matchingPrecedence: Int32 = 0,
            distinguisherMethod: FlowControlV1.FlowDistinguisherMethod? = nil,
            rules: [FlowControlV1.PolicyRulesWithSubjects] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.priorityLevelConfiguration = priorityLevelConfiguration
            self.matchingPrecedence = matchingPrecedence
            self.distinguisherMethod = distinguisherMethod
            self.rules = rules
        }
        /// The priority level.
        public var priorityLevelConfiguration: FlowControlV1.PriorityLevelConfigurationReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which of several schemas counts: the one with the lowest number. 1 to 10000; 1000 by default.
        public var matchingPrecedence: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What makes flows of the requests. They are one flow when not set.
        public var distinguisherMethod: FlowControlV1.FlowDistinguisherMethod? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The requests. One must fit.
        public var rules: [FlowControlV1.PolicyRulesWithSubjects] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// The state of a schema.
    ///
    /// k8s.io.api.flowcontrol.v1.FlowSchemaStatus
    public struct FlowSchemaStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 550) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditions: [FlowControlV1.FlowSchemaCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditions = conditions
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [FlowControlV1.FlowSchemaCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A group of users.
    ///
    /// k8s.io.api.flowcontrol.v1.GroupSubject
    public struct GroupSubject: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 551) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
        }
        /// The group's name. * means all.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// What becomes of requests that cannot run at once.
    ///
    /// k8s.io.api.flowcontrol.v1.LimitResponse
    public struct LimitResponse: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 552) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: FlowControlV1.LimitResponseType = .unset,
            queuing: FlowControlV1.QueuingConfiguration? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.queuing = queuing
        }
        /// Queue lets them wait, Reject refuses them.
        public var type: FlowControlV1.LimitResponseType {
            get { FlowControlV1.LimitResponseType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The queues. Only with type Queue.
        public var queuing: FlowControlV1.QueuingConfiguration? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The share of requests, and what becomes of more.
    ///
    /// k8s.io.api.flowcontrol.v1.LimitedPriorityLevelConfiguration
    public struct LimitedPriorityLevelConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 553) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            nominalConcurrencyShares: Int32? = nil,
            limitResponse: FlowControlV1.LimitResponse = .init(),
            lendablePercent: Int32? = nil,
            borrowingLimitPercent: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.nominalConcurrencyShares = nominalConcurrencyShares
            self.limitResponse = limitResponse
            self.lendablePercent = lendablePercent
            self.borrowingLimitPercent = borrowingLimitPercent
        }
        /// How large the level's share of the server is, against those of the others. 30 by default.
        public var nominalConcurrencyShares: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What becomes of requests that cannot run at once.
        public var limitResponse: FlowControlV1.LimitResponse {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How much of the share others may borrow, in percent. 0 by default.
        public var lendablePercent: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// How much the level may borrow, in percent of its share. No limit by default.
        public var borrowingLimitPercent: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Requests for paths that are no resources.
    ///
    /// k8s.io.api.flowcontrol.v1.NonResourcePolicyRule
    public struct NonResourcePolicyRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 554) }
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
        /// The methods in small letters. * means all.
        public var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The paths. * at the end stands for the rest.
        public var nonResourceURLs: [String] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// Requests by who sends them and what they are for.
    ///
    /// k8s.io.api.flowcontrol.v1.PolicyRulesWithSubjects
    public struct PolicyRulesWithSubjects: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 555) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            subjects: [FlowControlV1.Subject] = [],
            resourceRules: [FlowControlV1.ResourcePolicyRule] = [],
            nonResourceRules: [FlowControlV1.NonResourcePolicyRule] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.subjects = subjects
            self.resourceRules = resourceRules
            self.nonResourceRules = nonResourceRules
        }
        /// The users. One must fit.
        public var subjects: [FlowControlV1.Subject] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The resources. One of these or of nonResourceRules must fit.
        public var resourceRules: [FlowControlV1.ResourcePolicyRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The paths.
        public var nonResourceRules: [FlowControlV1.NonResourcePolicyRule] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// A share of the server, with queues for requests.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfiguration
    public struct PriorityLevelConfiguration: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 556) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: FlowControlV1.PriorityLevelConfigurationSpec = .init(),
            status: FlowControlV1.PriorityLevelConfigurationStatus = .init()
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
        /// The share and the queues.
        public var spec: FlowControlV1.PriorityLevelConfigurationSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The state that was last observed. It is written by controllers; users only read it.
        public var status: FlowControlV1.PriorityLevelConfigurationStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a PriorityLevelConfiguration.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfigurationCondition
    public struct PriorityLevelConfigurationCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 557) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: String = "",
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of PriorityLevelConfiguration objects.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfigurationList
    package struct PriorityLevelConfigurationList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 558) }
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
    public struct PriorityLevelConfigurationReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 559) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
        }
        /// The level's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A share of the server.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfigurationSpec
    public struct PriorityLevelConfigurationSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 560) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: FlowControlV1.PriorityLevelEnablement = .unset,
            limited: FlowControlV1.LimitedPriorityLevelConfiguration? = nil,
            exempt: FlowControlV1.ExemptPriorityLevelConfiguration? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.limited = limited
            self.exempt = exempt
        }
        /// Limited, or Exempt for requests that are never held up.
        public var type: FlowControlV1.PriorityLevelEnablement {
            get { FlowControlV1.PriorityLevelEnablement(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The share and the queues. Only with type Limited.
        public var limited: FlowControlV1.LimitedPriorityLevelConfiguration? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The share. Only with type Exempt.
        public var exempt: FlowControlV1.ExemptPriorityLevelConfiguration? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The state of a priority level.
    ///
    /// k8s.io.api.flowcontrol.v1.PriorityLevelConfigurationStatus
    public struct PriorityLevelConfigurationStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 561) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditions: [FlowControlV1.PriorityLevelConfigurationCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditions = conditions
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [FlowControlV1.PriorityLevelConfigurationCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Queues for requests.
    ///
    /// k8s.io.api.flowcontrol.v1.QueuingConfiguration
    public struct QueuingConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 562) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            queues: Int32 = 0,
            handSize: Int32 = 0,
            queueLengthLimit: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.queues = queues
            self.handSize = handSize
            self.queueLengthLimit = queueLengthLimit
        }
        /// How many queues there are. 64 by default.
        public var queues: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many queues a flow is spread over. 8 by default; not more than queues.
        public var handSize: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many requests may wait in a queue. Further ones are refused. 50 by default.
        public var queueLengthLimit: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Requests for resources.
    ///
    /// k8s.io.api.flowcontrol.v1.ResourcePolicyRule
    public struct ResourcePolicyRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 563) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            verbs: [String] = [],
            apiGroups: [String] = [],
            resources: [String] = [],
            clusterScope: Bool = false,
            namespaces: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.verbs = verbs
            self.apiGroups = apiGroups
            self.resources = resources
            self.clusterScope = clusterScope
            self.namespaces = namespaces
        }
        /// The verbs, such as get. * means all.
        public var verbs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The groups. * means all.
        public var apiGroups: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The resources, such as pods. * means all.
        public var resources: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Whether requests without a namespace fit. false by default.
        public var clusterScope: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The namespaces that fit. * means all.
        public var namespaces: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// A ServiceAccount.
    ///
    /// k8s.io.api.flowcontrol.v1.ServiceAccountSubject
    public struct ServiceAccountSubject: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 564) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            namespace: String = "",
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.namespace = namespace
            self.name = name
        }
        /// The account's namespace.
        public var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The account's name. * means all of the namespace.
        public var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Who sends requests. Besides kind, just the member that it names is set.
    ///
    /// k8s.io.api.flowcontrol.v1.Subject
    public struct Subject: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 565) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            kind: FlowControlV1.SubjectKind = .unset,
            user: FlowControlV1.UserSubject? = nil,
            group: FlowControlV1.GroupSubject? = nil,
            serviceAccount: FlowControlV1.ServiceAccountSubject? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.kind = kind
            self.user = user
            self.group = group
            self.serviceAccount = serviceAccount
        }
        /// User, Group or ServiceAccount.
        public var kind: FlowControlV1.SubjectKind {
            get { FlowControlV1.SubjectKind(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// A user.
        public var user: FlowControlV1.UserSubject? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A group of users.
        public var group: FlowControlV1.GroupSubject? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A ServiceAccount.
        public var serviceAccount: FlowControlV1.ServiceAccountSubject? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A user.
    ///
    /// k8s.io.api.flowcontrol.v1.UserSubject
    public struct UserSubject: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 566) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
        }
        /// The user's name. * means all.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

}
