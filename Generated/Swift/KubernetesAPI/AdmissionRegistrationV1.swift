// Made by protoc-gen-martlet from kubernetes/admissionregistration/v1.proto. Do not edit.

/// The types of `k8s.io.api.admissionregistration.v1`.
public enum AdmissionRegistrationV1 {}

extension AdmissionRegistrationV1 {
    /// The values of `MatchResources.matchPolicy`, `MutatingWebhook.matchPolicy`, `ValidatingWebhook.matchPolicy`.
    public struct MatchPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Exact`.
        @inlinable public static var exact: Self { Self(rawValue: "Exact") }
        /// The value `Equivalent`.
        @inlinable public static var equivalent: Self { Self(rawValue: "Equivalent") }
    }

    /// The values of `MutatingAdmissionPolicySpec.failurePolicy`, `MutatingWebhook.failurePolicy`,
    /// `ValidatingAdmissionPolicySpec.failurePolicy`, `ValidatingWebhook.failurePolicy`.
    public struct FailurePolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Ignore`.
        @inlinable public static var ignore: Self { Self(rawValue: "Ignore") }
        /// The value `Fail`.
        @inlinable public static var fail: Self { Self(rawValue: "Fail") }
    }

    /// The values of `MutatingAdmissionPolicySpec.reinvocationPolicy`, `MutatingWebhook.reinvocationPolicy`.
    public struct ReinvocationPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Never`.
        @inlinable public static var never: Self { Self(rawValue: "Never") }
        /// The value `IfNeeded`.
        @inlinable public static var ifNeeded: Self { Self(rawValue: "IfNeeded") }
    }

    /// The values of `MutatingWebhook.sideEffects`, `ValidatingWebhook.sideEffects`.
    public struct SideEffectClass: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Unknown`.
        @inlinable public static var unknown: Self { Self(rawValue: "Unknown") }
        /// The value `None`.
        @inlinable public static var noneValue: Self { Self(rawValue: "None") }
        /// The value `Some`.
        @inlinable public static var someValue: Self { Self(rawValue: "Some") }
        /// The value `NoneOnDryRun`.
        @inlinable public static var noneOnDryRun: Self { Self(rawValue: "NoneOnDryRun") }
    }

    /// The values of `Mutation.patchType`.
    public struct PatchType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ApplyConfiguration`.
        @inlinable public static var applyConfiguration: Self { Self(rawValue: "ApplyConfiguration") }
        /// The value `JSONPatch`.
        @inlinable public static var jsonPatch: Self { Self(rawValue: "JSONPatch") }
    }

    /// The values of `ParamRef.parameterNotFoundAction`.
    public struct ParameterNotFoundAction: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Allow`.
        @inlinable public static var allow: Self { Self(rawValue: "Allow") }
        /// The value `Deny`.
        @inlinable public static var deny: Self { Self(rawValue: "Deny") }
    }

    /// The values of `Rule.scope`.
    public struct RuleScope: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Cluster`.
        @inlinable public static var cluster: Self { Self(rawValue: "Cluster") }
        /// The value `Namespaced`.
        @inlinable public static var namespaced: Self { Self(rawValue: "Namespaced") }
        /// The value `*`.
        @inlinable public static var all: Self { Self(rawValue: "*") }
    }

    /// The values of `RuleWithOperations.operations`.
    public struct OperationType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `*`.
        @inlinable public static var all: Self { Self(rawValue: "*") }
        /// The value `CREATE`.
        @inlinable public static var create: Self { Self(rawValue: "CREATE") }
        /// The value `UPDATE`.
        @inlinable public static var update: Self { Self(rawValue: "UPDATE") }
        /// The value `DELETE`.
        @inlinable public static var delete: Self { Self(rawValue: "DELETE") }
        /// The value `CONNECT`.
        @inlinable public static var connect: Self { Self(rawValue: "CONNECT") }
    }

    /// The values of `ValidatingAdmissionPolicyBindingSpec.validationActions`.
    public struct ValidationAction: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Deny`.
        @inlinable public static var deny: Self { Self(rawValue: "Deny") }
        /// The value `Warn`.
        @inlinable public static var warn: Self { Self(rawValue: "Warn") }
        /// The value `Audit`.
        @inlinable public static var audit: Self { Self(rawValue: "Audit") }
    }

    /// A mutation that is merged into the object, as server-side apply merges.
    ///
    /// k8s.io.api.admissionregistration.v1.ApplyConfiguration
    public struct ApplyConfiguration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 64) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            expression: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.expression = expression
        }
        /// A CEL expression that builds the fields to merge, such as `Object{spec: Object.spec{replicas: 3}}`. It may
        /// not change atomic lists, maps or structs.
        public var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// An annotation for the audit log.
    ///
    /// k8s.io.api.admissionregistration.v1.AuditAnnotation
    public struct AuditAnnotation: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 65) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            valueExpression: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.valueExpression = valueExpression
        }
        /// The annotation's key.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// An expression of CEL for its value. null leaves it out.
        public var valueExpression: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A doubt about an expression.
    ///
    /// k8s.io.api.admissionregistration.v1.ExpressionWarning
    public struct ExpressionWarning: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 66) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            fieldRef: String = "",
            warning: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.fieldRef = fieldRef
            self.warning = warning
        }
        /// Where the expression stands.
        public var fieldRef: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The doubt.
        public var warning: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A mutation in the form of a JSON patch (RFC 6902).
    ///
    /// k8s.io.api.admissionregistration.v1.JSONPatch
    public struct JSONPatch: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 67) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            expression: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.expression = expression
        }
        /// A CEL expression that gives a list of operations, such as `[JSONPatch{op: "add", path: "/spec/replicas",
        /// value: 3}]`.
        public var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// An expression that must be true of a request.
    ///
    /// k8s.io.api.admissionregistration.v1.MatchCondition
    public struct MatchCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 68) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            expression: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.expression = expression
        }
        /// A name for it, unique in the list.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The expression of CEL. It may use object, oldObject, request and authorizer.
        public var expression: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Requests, by what they are for.
    ///
    /// k8s.io.api.admissionregistration.v1.MatchResources
    public struct MatchResources: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 69) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            namespaceSelector: MetaV1.LabelSelector? = nil,
            objectSelector: MetaV1.LabelSelector? = nil,
            resourceRules: [AdmissionRegistrationV1.NamedRuleWithOperations] = [],
            excludeResourceRules: [AdmissionRegistrationV1.NamedRuleWithOperations] = [],
            matchPolicy: AdmissionRegistrationV1.MatchPolicy? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.namespaceSelector = namespaceSelector
            self.objectSelector = objectSelector
            self.resourceRules = resourceRules
            self.excludeResourceRules = excludeResourceRules
            self.matchPolicy = matchPolicy
        }
        /// The namespaces, by their labels. All when empty.
        public var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The objects, by their labels. All when empty.
        public var objectSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The requests. One must fit.
        public var resourceRules: [AdmissionRegistrationV1.NamedRuleWithOperations] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Requests that are left out all the same.
        public var excludeResourceRules: [AdmissionRegistrationV1.NamedRuleWithOperations] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Equivalent, the default, takes requests through other versions of the same resource too; Exact does not.
        public var matchPolicy: AdmissionRegistrationV1.MatchPolicy? {
            get { self.underlying[optional: 7].map(AdmissionRegistrationV1.MatchPolicy.init(rawValue:)) }
            set { self.underlying[optional: 7] = newValue?.rawValue }
        }
    }

    /// CEL expressions that change objects during admission. A policy acts only through its bindings.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicy
    public struct MutatingAdmissionPolicy: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 70) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AdmissionRegistrationV1.MutatingAdmissionPolicySpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The requests that the policy matches, and its changes.
        public var spec: AdmissionRegistrationV1.MutatingAdmissionPolicySpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Puts a MutatingAdmissionPolicy into force, and gives it parameters.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicyBinding
    public struct MutatingAdmissionPolicyBinding: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 71) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AdmissionRegistrationV1.MutatingAdmissionPolicyBindingSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The policy, its parameters, and the requests that it is limited to.
        public var spec: AdmissionRegistrationV1.MutatingAdmissionPolicyBindingSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of MutatingAdmissionPolicyBinding objects.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicyBindingList
    package struct MutatingAdmissionPolicyBindingList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 72) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AdmissionRegistrationV1.MutatingAdmissionPolicyBinding] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The settings of a MutatingAdmissionPolicyBinding.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec
    public struct MutatingAdmissionPolicyBindingSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 73) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            policyName: String = "",
            paramRef: AdmissionRegistrationV1.ParamRef? = nil,
            matchResources: AdmissionRegistrationV1.MatchResources? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.policyName = policyName
            self.paramRef = paramRef
            self.matchResources = matchResources
        }
        /// The name of the policy. The binding does nothing while that policy is missing.
        public var policyName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects that the policy sees as `params`. It is evaluated once for each.
        public var paramRef: AdmissionRegistrationV1.ParamRef? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Narrows the requests that the policy matches. They are not narrowed when this is not set.
        public var matchResources: AdmissionRegistrationV1.MatchResources? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A list of MutatingAdmissionPolicy objects.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicyList
    package struct MutatingAdmissionPolicyList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 74) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AdmissionRegistrationV1.MutatingAdmissionPolicy] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The settings of a MutatingAdmissionPolicy.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicySpec
    public struct MutatingAdmissionPolicySpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 75) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            paramKind: AdmissionRegistrationV1.ParamKind? = nil,
            matchConstraints: AdmissionRegistrationV1.MatchResources? = nil,
            variables: [AdmissionRegistrationV1.Variable] = [],
            mutations: [AdmissionRegistrationV1.Mutation] = [],
            failurePolicy: AdmissionRegistrationV1.FailurePolicy? = nil,
            matchConditions: [AdmissionRegistrationV1.MatchCondition] = [],
            reinvocationPolicy: AdmissionRegistrationV1.ReinvocationPolicy = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.paramKind = paramKind
            self.matchConstraints = matchConstraints
            self.variables = variables
            self.mutations = mutations
            self.failurePolicy = failurePolicy
            self.matchConditions = matchConditions
            self.reinvocationPolicy = reinvocationPolicy
        }
        /// The kind of the objects that bindings pass as `params`.
        public var paramKind: AdmissionRegistrationV1.ParamKind? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The resources and operations that the policy applies to. Deletions cannot be mutated.
        public var matchConstraints: AdmissionRegistrationV1.MatchResources? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Named expressions, which mutations and later variables read as `variables.NAME`.
        public var variables: [AdmissionRegistrationV1.Variable] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The changes, which are made in this order. There must be at least one.
        public var mutations: [AdmissionRegistrationV1.Mutation] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Whether an error in the policy refuses the request (Fail, the default) or is passed over (Ignore).
        public var failurePolicy: AdmissionRegistrationV1.FailurePolicy? {
            get { self.underlying[optional: 5].map(AdmissionRegistrationV1.FailurePolicy.init(rawValue:)) }
            set { self.underlying[optional: 5] = newValue?.rawValue }
        }
        /// Up to 64 CEL conditions, all of which a request must meet.
        public var matchConditions: [AdmissionRegistrationV1.MatchCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// With IfNeeded, the policy runs once more if a later admission step has changed the object. With Never, it
        /// runs once.
        public var reinvocationPolicy: AdmissionRegistrationV1.ReinvocationPolicy {
            get { AdmissionRegistrationV1.ReinvocationPolicy(rawValue: self.underlying[7]) }
            set { self.underlying[7] = newValue.rawValue }
        }
    }

    /// A server that is asked about requests.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingWebhook
    public struct MutatingWebhook: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 76) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            clientConfig: AdmissionRegistrationV1.WebhookClientConfig = .init(),
            rules: [AdmissionRegistrationV1.RuleWithOperations] = [],
            failurePolicy: AdmissionRegistrationV1.FailurePolicy? = nil,
            matchPolicy: AdmissionRegistrationV1.MatchPolicy? = nil,
            namespaceSelector: MetaV1.LabelSelector? = nil,
            objectSelector: MetaV1.LabelSelector? = nil,
            sideEffects: AdmissionRegistrationV1.SideEffectClass? = nil,
            timeoutSeconds: Int32? = nil,
            admissionReviewVersions: [String] = [],
            reinvocationPolicy: AdmissionRegistrationV1.ReinvocationPolicy? = nil,
            matchConditions: [AdmissionRegistrationV1.MatchCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.clientConfig = clientConfig
            self.rules = rules
            self.failurePolicy = failurePolicy
            self.matchPolicy = matchPolicy
            self.namespaceSelector = namespaceSelector
            self.objectSelector = objectSelector
            self.sideEffects = sideEffects
            self.timeoutSeconds = timeoutSeconds
            self.admissionReviewVersions = admissionReviewVersions
            self.reinvocationPolicy = reinvocationPolicy
            self.matchConditions = matchConditions
        }
        /// A full DNS name for it, unique in the list.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How to call it.
        public var clientConfig: AdmissionRegistrationV1.WebhookClientConfig {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The requests. One must fit.
        public var rules: [AdmissionRegistrationV1.RuleWithOperations] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// What happens when it cannot be decided: Fail, the default, refuses the request; Ignore lets it pass.
        public var failurePolicy: AdmissionRegistrationV1.FailurePolicy? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.FailurePolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// The namespaces, by their labels. All when empty.
        public var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// None, or NoneOnDryRun when it has effects unless the request is a dry run.
        public var sideEffects: AdmissionRegistrationV1.SideEffectClass? {
            get { self.underlying[optional: 6].map(AdmissionRegistrationV1.SideEffectClass.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// Seconds after which the call has failed: 1 to 30, 10 by default.
        public var timeoutSeconds: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The versions of AdmissionReview that it knows. The first that this server knows as well is used.
        public var admissionReviewVersions: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// Equivalent, the default, takes requests through other versions of the same resource too; Exact does not.
        public var matchPolicy: AdmissionRegistrationV1.MatchPolicy? {
            get { self.underlying[optional: 9].map(AdmissionRegistrationV1.MatchPolicy.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// Whether it is asked once more when others changed the object after it: Never, the default, or IfNeeded.
        public var reinvocationPolicy: AdmissionRegistrationV1.ReinvocationPolicy? {
            get { self.underlying[optional: 10].map(AdmissionRegistrationV1.ReinvocationPolicy.init(rawValue:)) }
            set { self.underlying[optional: 10] = newValue?.rawValue }
        }
        /// The objects, by their labels. All when empty.
        public var objectSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Expressions of CEL that must all be true of the request. At most 64.
        public var matchConditions: [AdmissionRegistrationV1.MatchCondition] {
            get { self.underlying[list: 12] }
            set { self.underlying[list: 12] = newValue }
        }
    }

    /// Servers that may change objects before they are stored.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingWebhookConfiguration
    public struct MutatingWebhookConfiguration: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 77) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            webhooks: [AdmissionRegistrationV1.MutatingWebhook] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.webhooks = webhooks
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The servers.
        public var webhooks: [AdmissionRegistrationV1.MutatingWebhook] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of MutatingWebhookConfiguration objects.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingWebhookConfigurationList
    package struct MutatingWebhookConfigurationList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 78) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AdmissionRegistrationV1.MutatingWebhookConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// One change that a policy makes.
    ///
    /// k8s.io.api.admissionregistration.v1.Mutation
    public struct Mutation: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 79) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            patchType: AdmissionRegistrationV1.PatchType = .unset,
            applyConfiguration: AdmissionRegistrationV1.ApplyConfiguration? = nil,
            jsonPatch: AdmissionRegistrationV1.JSONPatch? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.patchType = patchType
            self.applyConfiguration = applyConfiguration
            self.jsonPatch = jsonPatch
        }
        /// The form of the change, which says which of the other fields is set.
        public var patchType: AdmissionRegistrationV1.PatchType {
            get { AdmissionRegistrationV1.PatchType(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// Fields to merge into the object.
        public var applyConfiguration: AdmissionRegistrationV1.ApplyConfiguration? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A JSON patch for the object.
        public var jsonPatch: AdmissionRegistrationV1.JSONPatch? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Requests by operation, resource and name.
    ///
    /// k8s.io.api.admissionregistration.v1.NamedRuleWithOperations
    public struct NamedRuleWithOperations: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 80) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            resourceNames: [String] = [],
            operations: [AdmissionRegistrationV1.OperationType] = [],
            apiGroups: [String] = [],
            apiVersions: [String] = [],
            resources: [String] = [],
            scope: AdmissionRegistrationV1.RuleScope? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.resourceNames = resourceNames
            self.operations = operations
            self.apiGroups = apiGroups
            self.apiVersions = apiVersions
            self.resources = resources
            self.scope = scope
        }
        /// The names of the objects. All when empty.
        public var resourceNames: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The requests.
        public var ruleWithOperations: AdmissionRegistrationV1.RuleWithOperations {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// CREATE, UPDATE, DELETE or CONNECT. * means all.
        public var operations: [AdmissionRegistrationV1.OperationType] {
            get { self.ruleWithOperations.operations }
            set { self.ruleWithOperations.operations = newValue }
        }
        /// The groups. * means all.
        public var apiGroups: [String] {
            get { self.ruleWithOperations.apiGroups }
            set { self.ruleWithOperations.apiGroups = newValue }
        }
        /// The versions. * means all.
        public var apiVersions: [String] {
            get { self.ruleWithOperations.apiVersions }
            set { self.ruleWithOperations.apiVersions = newValue }
        }
        /// The resources, such as pods, pods/log or pods/*. * means all without subresources, */* all with them.
        public var resources: [String] {
            get { self.ruleWithOperations.resources }
            set { self.ruleWithOperations.resources = newValue }
        }
        /// Cluster, Namespaced, or *, the default, for both.
        public var scope: AdmissionRegistrationV1.RuleScope? {
            get { self.ruleWithOperations.scope }
            set { self.ruleWithOperations.scope = newValue }
        }
    }

    /// The kind of a policy's parameters.
    ///
    /// k8s.io.api.admissionregistration.v1.ParamKind
    public struct ParamKind: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 81) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            apiVersion: String = "",
            kind: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.apiVersion = apiVersion
            self.kind = kind
        }
        /// The kind's group and version.
        public var apiVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The kind's name.
        public var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The objects with a policy's parameters.
    ///
    /// k8s.io.api.admissionregistration.v1.ParamRef
    public struct ParamRef: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 82) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            namespace: String = "",
            selector: MetaV1.LabelSelector? = nil,
            parameterNotFoundAction: AdmissionRegistrationV1.ParameterNotFoundAction? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.namespace = namespace
            self.selector = selector
            self.parameterNotFoundAction = parameterNotFoundAction
        }
        /// The object's name. Not along with selector.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object's namespace. That of the request when not set.
        public var namespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The objects, by their labels.
        public var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What happens when there is none: Allow or Deny.
        public var parameterNotFoundAction: AdmissionRegistrationV1.ParameterNotFoundAction? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.ParameterNotFoundAction.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
    }

    /// Requests, by resource.
    ///
    /// k8s.io.api.admissionregistration.v1.Rule
    public struct Rule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 83) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            apiGroups: [String] = [],
            apiVersions: [String] = [],
            resources: [String] = [],
            scope: AdmissionRegistrationV1.RuleScope? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.apiGroups = apiGroups
            self.apiVersions = apiVersions
            self.resources = resources
            self.scope = scope
        }
        /// The groups. * means all.
        public var apiGroups: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The versions. * means all.
        public var apiVersions: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The resources, such as pods, pods/log or pods/*. * means all without subresources, */* all with them.
        public var resources: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Cluster, Namespaced, or *, the default, for both.
        public var scope: AdmissionRegistrationV1.RuleScope? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.RuleScope.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
    }

    /// Requests, by operation and resource.
    ///
    /// k8s.io.api.admissionregistration.v1.RuleWithOperations
    public struct RuleWithOperations: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 84) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            operations: [AdmissionRegistrationV1.OperationType] = [],
            apiGroups: [String] = [],
            apiVersions: [String] = [],
            resources: [String] = [],
            scope: AdmissionRegistrationV1.RuleScope? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.operations = operations
            self.apiGroups = apiGroups
            self.apiVersions = apiVersions
            self.resources = resources
            self.scope = scope
        }
        /// CREATE, UPDATE, DELETE or CONNECT. * means all.
        public var operations: [AdmissionRegistrationV1.OperationType] {
            get { self.underlying[list: 1].map(AdmissionRegistrationV1.OperationType.init(rawValue:)) }
            set { self.underlying[list: 1] = newValue.map { $0.rawValue } }
        }
        /// The resources.
        public var rule: AdmissionRegistrationV1.Rule {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The groups. * means all.
        public var apiGroups: [String] {
            get { self.rule.apiGroups }
            set { self.rule.apiGroups = newValue }
        }
        /// The versions. * means all.
        public var apiVersions: [String] {
            get { self.rule.apiVersions }
            set { self.rule.apiVersions = newValue }
        }
        /// The resources, such as pods, pods/log or pods/*. * means all without subresources, */* all with them.
        public var resources: [String] {
            get { self.rule.resources }
            set { self.rule.resources = newValue }
        }
        /// Cluster, Namespaced, or *, the default, for both.
        public var scope: AdmissionRegistrationV1.RuleScope? {
            get { self.rule.scope }
            set { self.rule.scope = newValue }
        }
    }

    /// Names a Service.
    ///
    /// k8s.io.api.admissionregistration.v1.ServiceReference
    public struct ServiceReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 85) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            namespace: String = "",
            name: String = "",
            path: String? = nil,
            port: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.namespace = namespace
            self.name = name
            self.path = path
            self.port = port
        }
        /// The Service's namespace.
        public var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The Service's name.
        public var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The path to ask for.
        public var path: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The port; 443 by default.
        public var port: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// What looking through a policy's expressions brought up.
    ///
    /// k8s.io.api.admissionregistration.v1.TypeChecking
    public struct TypeChecking: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 86) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            expressionWarnings: [AdmissionRegistrationV1.ExpressionWarning] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.expressionWarnings = expressionWarnings
        }
        /// The doubts.
        public var expressionWarnings: [AdmissionRegistrationV1.ExpressionWarning] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Expressions that requests must meet. It takes effect through bindings.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicy
    public struct ValidatingAdmissionPolicy: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 87) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AdmissionRegistrationV1.ValidatingAdmissionPolicySpec = .init(),
            status: AdmissionRegistrationV1.ValidatingAdmissionPolicyStatus = .init()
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
        /// The requests and the expressions.
        public var spec: AdmissionRegistrationV1.ValidatingAdmissionPolicySpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What looking through the expressions brought up.
        public var status: AdmissionRegistrationV1.ValidatingAdmissionPolicyStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Puts a policy into effect.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicyBinding
    public struct ValidatingAdmissionPolicyBinding: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 88) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AdmissionRegistrationV1.ValidatingAdmissionPolicyBindingSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The policy, its parameters and the requests.
        public var spec: AdmissionRegistrationV1.ValidatingAdmissionPolicyBindingSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ValidatingAdmissionPolicyBinding objects.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingList
    package struct ValidatingAdmissionPolicyBindingList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 89) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AdmissionRegistrationV1.ValidatingAdmissionPolicyBinding] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A policy, its parameters and the requests.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec
    public struct ValidatingAdmissionPolicyBindingSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 90) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            policyName: String = "",
            paramRef: AdmissionRegistrationV1.ParamRef? = nil,
            matchResources: AdmissionRegistrationV1.MatchResources? = nil,
            validationActions: [AdmissionRegistrationV1.ValidationAction] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.policyName = policyName
            self.paramRef = paramRef
            self.matchResources = matchResources
            self.validationActions = validationActions
        }
        /// The policy.
        public var policyName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects with the parameters.
        public var paramRef: AdmissionRegistrationV1.ParamRef? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The requests, within those of the policy. All of them when not set.
        public var matchResources: AdmissionRegistrationV1.MatchResources? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What happens when an expression is false: Deny refuses the request, Warn warns the client, Audit notes it in
        /// the audit log.
        public var validationActions: [AdmissionRegistrationV1.ValidationAction] {
            get { self.underlying[list: 4].map(AdmissionRegistrationV1.ValidationAction.init(rawValue:)) }
            set { self.underlying[list: 4] = newValue.map { $0.rawValue } }
        }
    }

    /// A list of ValidatingAdmissionPolicy objects.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicyList
    package struct ValidatingAdmissionPolicyList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 91) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AdmissionRegistrationV1.ValidatingAdmissionPolicy] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Requests, and expressions that they must meet.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicySpec
    public struct ValidatingAdmissionPolicySpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 92) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            paramKind: AdmissionRegistrationV1.ParamKind? = nil,
            matchConstraints: AdmissionRegistrationV1.MatchResources? = nil,
            validations: [AdmissionRegistrationV1.Validation] = [],
            failurePolicy: AdmissionRegistrationV1.FailurePolicy? = nil,
            auditAnnotations: [AdmissionRegistrationV1.AuditAnnotation] = [],
            matchConditions: [AdmissionRegistrationV1.MatchCondition] = [],
            variables: [AdmissionRegistrationV1.Variable] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.paramKind = paramKind
            self.matchConstraints = matchConstraints
            self.validations = validations
            self.failurePolicy = failurePolicy
            self.auditAnnotations = auditAnnotations
            self.matchConditions = matchConditions
            self.variables = variables
        }
        /// The kind of the parameters. There are none when not set.
        public var paramKind: AdmissionRegistrationV1.ParamKind? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The requests.
        public var matchConstraints: AdmissionRegistrationV1.MatchResources? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The expressions. At least one, unless there are auditAnnotations.
        public var validations: [AdmissionRegistrationV1.Validation] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// What happens when it cannot be decided: Fail, the default, refuses the request; Ignore lets it pass.
        public var failurePolicy: AdmissionRegistrationV1.FailurePolicy? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.FailurePolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// Annotations for the audit log.
        public var auditAnnotations: [AdmissionRegistrationV1.AuditAnnotation] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// Expressions of CEL that must all be true of the request. At most 64.
        public var matchConditions: [AdmissionRegistrationV1.MatchCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Names for expressions, to use in others.
        public var variables: [AdmissionRegistrationV1.Variable] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
    }

    /// The state of a policy.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus
    public struct ValidatingAdmissionPolicyStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 93) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            observedGeneration: Int64 = 0,
            typeChecking: AdmissionRegistrationV1.TypeChecking? = nil,
            conditions: [MetaV1.Condition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.observedGeneration = observedGeneration
            self.typeChecking = typeChecking
            self.conditions = conditions
        }
        /// The latest metadata.generation that the controller has acted on.
        public var observedGeneration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What looking through the expressions brought up.
        public var typeChecking: AdmissionRegistrationV1.TypeChecking? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// A server that is asked about requests.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingWebhook
    public struct ValidatingWebhook: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 94) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            clientConfig: AdmissionRegistrationV1.WebhookClientConfig = .init(),
            rules: [AdmissionRegistrationV1.RuleWithOperations] = [],
            failurePolicy: AdmissionRegistrationV1.FailurePolicy? = nil,
            matchPolicy: AdmissionRegistrationV1.MatchPolicy? = nil,
            namespaceSelector: MetaV1.LabelSelector? = nil,
            objectSelector: MetaV1.LabelSelector? = nil,
            sideEffects: AdmissionRegistrationV1.SideEffectClass? = nil,
            timeoutSeconds: Int32? = nil,
            admissionReviewVersions: [String] = [],
            matchConditions: [AdmissionRegistrationV1.MatchCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.clientConfig = clientConfig
            self.rules = rules
            self.failurePolicy = failurePolicy
            self.matchPolicy = matchPolicy
            self.namespaceSelector = namespaceSelector
            self.objectSelector = objectSelector
            self.sideEffects = sideEffects
            self.timeoutSeconds = timeoutSeconds
            self.admissionReviewVersions = admissionReviewVersions
            self.matchConditions = matchConditions
        }
        /// A full DNS name for it, unique in the list.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How to call it.
        public var clientConfig: AdmissionRegistrationV1.WebhookClientConfig {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The requests. One must fit.
        public var rules: [AdmissionRegistrationV1.RuleWithOperations] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// What happens when it cannot be decided: Fail, the default, refuses the request; Ignore lets it pass.
        public var failurePolicy: AdmissionRegistrationV1.FailurePolicy? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.FailurePolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// The namespaces, by their labels. All when empty.
        public var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// None, or NoneOnDryRun when it has effects unless the request is a dry run.
        public var sideEffects: AdmissionRegistrationV1.SideEffectClass? {
            get { self.underlying[optional: 6].map(AdmissionRegistrationV1.SideEffectClass.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// Seconds after which the call has failed: 1 to 30, 10 by default.
        public var timeoutSeconds: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The versions of AdmissionReview that it knows. The first that this server knows as well is used.
        public var admissionReviewVersions: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// Equivalent, the default, takes requests through other versions of the same resource too; Exact does not.
        public var matchPolicy: AdmissionRegistrationV1.MatchPolicy? {
            get { self.underlying[optional: 9].map(AdmissionRegistrationV1.MatchPolicy.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// The objects, by their labels. All when empty.
        public var objectSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Expressions of CEL that must all be true of the request. At most 64.
        public var matchConditions: [AdmissionRegistrationV1.MatchCondition] {
            get { self.underlying[list: 11] }
            set { self.underlying[list: 11] = newValue }
        }
    }

    /// Servers that may refuse objects before they are stored.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingWebhookConfiguration
    public struct ValidatingWebhookConfiguration: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 95) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            webhooks: [AdmissionRegistrationV1.ValidatingWebhook] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.webhooks = webhooks
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The servers.
        public var webhooks: [AdmissionRegistrationV1.ValidatingWebhook] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of ValidatingWebhookConfiguration objects.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingWebhookConfigurationList
    package struct ValidatingWebhookConfigurationList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 96) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AdmissionRegistrationV1.ValidatingWebhookConfiguration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// An expression that must be true of a request.
    ///
    /// k8s.io.api.admissionregistration.v1.Validation
    public struct Validation: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 97) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            expression: String = "",
            message: String = "",
            reason: MetaV1.StatusReason? = nil,
            messageExpression: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.expression = expression
            self.message = message
            self.reason = reason
            self.messageExpression = messageExpression
        }
        /// The expression of CEL. It may use object, oldObject, request, params, variables and authorizer.
        public var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the client is told when it is false.
        public var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The reason in the answer: Unauthorized, Forbidden, Invalid, the default, or RequestEntityTooLarge.
        public var reason: MetaV1.StatusReason? {
            get { self.underlying[optional: 3].map(MetaV1.StatusReason.init(rawValue:)) }
            set { self.underlying[optional: 3] = newValue?.rawValue }
        }
        /// An expression of CEL for the message. It goes before message.
        public var messageExpression: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A name for an expression.
    ///
    /// k8s.io.api.admissionregistration.v1.Variable
    public struct Variable: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 98) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            expression: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.expression = expression
        }
        /// The name. Other expressions use it as variables.NAME.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The expression of CEL.
        public var expression: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// How to call a server.
    ///
    /// k8s.io.api.admissionregistration.v1.WebhookClientConfig
    public struct WebhookClientConfig: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 99) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            url: String? = nil,
            service: AdmissionRegistrationV1.ServiceReference? = nil,
            caBundle: [UInt8] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.url = url
            self.service = service
            self.caBundle = caBundle
        }
        /// The Service to call. Not along with url.
        public var service: AdmissionRegistrationV1.ServiceReference? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The authorities whose certificates count, as PEM blocks in base64. The system's own when not set.
        public var caBundle: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The address to call, with https. Not along with service.
        public var url: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

}
