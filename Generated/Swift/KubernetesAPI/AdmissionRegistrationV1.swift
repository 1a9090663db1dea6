// Made by protoc-gen-martlet from kubernetes/admissionregistration/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.admissionregistration.v1.
@usableFromInline package enum AdmissionRegistrationV1 {}

extension AdmissionRegistrationV1 {
    /// The values of `MatchResources.matchPolicy`, `MutatingWebhook.matchPolicy`, `ValidatingWebhook.matchPolicy`.
    @usableFromInline package struct MatchPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var exact: Self { Self(rawValue: "Exact") }
        @inlinable package static var equivalent: Self { Self(rawValue: "Equivalent") }
    }

    /// The values of `MutatingAdmissionPolicySpec.failurePolicy`, `MutatingWebhook.failurePolicy`,
    /// `ValidatingAdmissionPolicySpec.failurePolicy`, `ValidatingWebhook.failurePolicy`.
    @usableFromInline package struct FailurePolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var ignore: Self { Self(rawValue: "Ignore") }
        @inlinable package static var fail: Self { Self(rawValue: "Fail") }
    }

    /// The values of `MutatingAdmissionPolicySpec.reinvocationPolicy`, `MutatingWebhook.reinvocationPolicy`.
    @usableFromInline package struct ReinvocationPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var never: Self { Self(rawValue: "Never") }
        @inlinable package static var ifNeeded: Self { Self(rawValue: "IfNeeded") }
    }

    /// The values of `MutatingWebhook.sideEffects`, `ValidatingWebhook.sideEffects`.
    @usableFromInline package struct SideEffectClass: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var unknown: Self { Self(rawValue: "Unknown") }
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
        @inlinable package static var someValue: Self { Self(rawValue: "Some") }
        @inlinable package static var noneOnDryRun: Self { Self(rawValue: "NoneOnDryRun") }
    }

    /// The values of `Mutation.patchType`.
    @usableFromInline package struct PatchType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var applyConfiguration: Self { Self(rawValue: "ApplyConfiguration") }
        @inlinable package static var jsonPatch: Self { Self(rawValue: "JSONPatch") }
    }

    /// The values of `ParamRef.parameterNotFoundAction`.
    @usableFromInline package struct ParameterNotFoundAction: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var allow: Self { Self(rawValue: "Allow") }
        @inlinable package static var deny: Self { Self(rawValue: "Deny") }
    }

    /// The values of `Rule.scope`.
    @usableFromInline package struct RuleScope: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var cluster: Self { Self(rawValue: "Cluster") }
        @inlinable package static var namespaced: Self { Self(rawValue: "Namespaced") }
        @inlinable package static var all: Self { Self(rawValue: "*") }
    }

    /// The values of `RuleWithOperations.operations`.
    @usableFromInline package struct OperationType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var all: Self { Self(rawValue: "*") }
        @inlinable package static var create: Self { Self(rawValue: "CREATE") }
        @inlinable package static var update: Self { Self(rawValue: "UPDATE") }
        @inlinable package static var delete: Self { Self(rawValue: "DELETE") }
        @inlinable package static var connect: Self { Self(rawValue: "CONNECT") }
    }

    /// The values of `ValidatingAdmissionPolicyBindingSpec.validationActions`.
    @usableFromInline package struct ValidationAction: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var deny: Self { Self(rawValue: "Deny") }
        @inlinable package static var warn: Self { Self(rawValue: "Warn") }
        @inlinable package static var audit: Self { Self(rawValue: "Audit") }
    }

    /// A mutation that is merged into the object, as server-side apply merges.
    ///
    /// k8s.io.api.admissionregistration.v1.ApplyConfiguration
    package struct ApplyConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 630) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A CEL expression that builds the fields to merge, such as `Object{spec: Object.spec{replicas: 3}}`. It may
        /// not change atomic lists, maps or structs.
        package var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// An annotation for the audit log.
    ///
    /// k8s.io.api.admissionregistration.v1.AuditAnnotation
    package struct AuditAnnotation: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 631) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The annotation's key.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// An expression of CEL for its value. null leaves it out.
        package var valueExpression: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A doubt about an expression.
    ///
    /// k8s.io.api.admissionregistration.v1.ExpressionWarning
    package struct ExpressionWarning: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 632) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Where the expression stands.
        package var fieldRef: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The doubt.
        package var warning: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A mutation in the form of a JSON patch (RFC 6902).
    ///
    /// k8s.io.api.admissionregistration.v1.JSONPatch
    package struct JSONPatch: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 633) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A CEL expression that gives a list of operations, such as `[JSONPatch{op: "add", path: "/spec/replicas",
        /// value: 3}]`.
        package var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// An expression that must be true of a request.
    ///
    /// k8s.io.api.admissionregistration.v1.MatchCondition
    package struct MatchCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 634) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A name for it, unique in the list.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The expression of CEL. It may use object, oldObject, request and authorizer.
        package var expression: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Requests, by what they are for.
    ///
    /// k8s.io.api.admissionregistration.v1.MatchResources
    package struct MatchResources: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 635) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The namespaces, by their labels. All when empty.
        package var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The objects, by their labels. All when empty.
        package var objectSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The requests. One must fit.
        package var resourceRules: [AdmissionRegistrationV1.NamedRuleWithOperations] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Requests that are left out all the same.
        package var excludeResourceRules: [AdmissionRegistrationV1.NamedRuleWithOperations] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Equivalent, the default, takes requests through other versions of the same resource too; Exact does not.
        package var matchPolicy: AdmissionRegistrationV1.MatchPolicy? {
            get { self.underlying[optional: 7].map(AdmissionRegistrationV1.MatchPolicy.init(rawValue:)) }
            set { self.underlying[optional: 7] = newValue?.rawValue }
        }
    }

    /// CEL expressions that change objects during admission. A policy acts only through its bindings.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicy
    package struct MutatingAdmissionPolicy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 636) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The requests that the policy matches, and its changes.
        package var spec: AdmissionRegistrationV1.MutatingAdmissionPolicySpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Puts a MutatingAdmissionPolicy into force, and gives it parameters.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicyBinding
    package struct MutatingAdmissionPolicyBinding: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 637) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The policy, its parameters, and the requests that it is limited to.
        package var spec: AdmissionRegistrationV1.MutatingAdmissionPolicyBindingSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of MutatingAdmissionPolicyBinding objects.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicyBindingList
    package struct MutatingAdmissionPolicyBindingList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 638) }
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
    package struct MutatingAdmissionPolicyBindingSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 639) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the policy. The binding does nothing while that policy is missing.
        package var policyName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects that the policy sees as `params`. It is evaluated once for each.
        package var paramRef: AdmissionRegistrationV1.ParamRef? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Narrows the requests that the policy matches. They are not narrowed when this is not set.
        package var matchResources: AdmissionRegistrationV1.MatchResources? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A list of MutatingAdmissionPolicy objects.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingAdmissionPolicyList
    package struct MutatingAdmissionPolicyList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 640) }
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
    package struct MutatingAdmissionPolicySpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 641) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The kind of the objects that bindings pass as `params`.
        package var paramKind: AdmissionRegistrationV1.ParamKind? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The resources and operations that the policy applies to. Deletions cannot be mutated.
        package var matchConstraints: AdmissionRegistrationV1.MatchResources? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Named expressions, which mutations and later variables read as `variables.NAME`.
        package var variables: [AdmissionRegistrationV1.Variable] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The changes, which are made in this order. There must be at least one.
        package var mutations: [AdmissionRegistrationV1.Mutation] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// Whether an error in the policy refuses the request (Fail, the default) or is passed over (Ignore).
        package var failurePolicy: AdmissionRegistrationV1.FailurePolicy? {
            get { self.underlying[optional: 5].map(AdmissionRegistrationV1.FailurePolicy.init(rawValue:)) }
            set { self.underlying[optional: 5] = newValue?.rawValue }
        }
        /// Up to 64 CEL conditions, all of which a request must meet.
        package var matchConditions: [AdmissionRegistrationV1.MatchCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// With IfNeeded, the policy runs once more if a later admission step has changed the object. With Never, it
        /// runs once.
        package var reinvocationPolicy: AdmissionRegistrationV1.ReinvocationPolicy {
            get { AdmissionRegistrationV1.ReinvocationPolicy(rawValue: self.underlying[7]) }
            set { self.underlying[7] = newValue.rawValue }
        }
    }

    /// A server that is asked about requests.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingWebhook
    package struct MutatingWebhook: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 642) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A full DNS name for it, unique in the list.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How to call it.
        package var clientConfig: AdmissionRegistrationV1.WebhookClientConfig {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The requests. One must fit.
        package var rules: [AdmissionRegistrationV1.RuleWithOperations] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// What happens when it cannot be decided: Fail, the default, refuses the request; Ignore lets it pass.
        package var failurePolicy: AdmissionRegistrationV1.FailurePolicy? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.FailurePolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// The namespaces, by their labels. All when empty.
        package var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// None, or NoneOnDryRun when it has effects unless the request is a dry run.
        package var sideEffects: AdmissionRegistrationV1.SideEffectClass? {
            get { self.underlying[optional: 6].map(AdmissionRegistrationV1.SideEffectClass.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// Seconds after which the call has failed: 1 to 30, 10 by default.
        package var timeoutSeconds: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The versions of AdmissionReview that it knows. The first that this server knows as well is used.
        package var admissionReviewVersions: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// Equivalent, the default, takes requests through other versions of the same resource too; Exact does not.
        package var matchPolicy: AdmissionRegistrationV1.MatchPolicy? {
            get { self.underlying[optional: 9].map(AdmissionRegistrationV1.MatchPolicy.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// Whether it is asked once more when others changed the object after it: Never, the default, or IfNeeded.
        package var reinvocationPolicy: AdmissionRegistrationV1.ReinvocationPolicy? {
            get { self.underlying[optional: 10].map(AdmissionRegistrationV1.ReinvocationPolicy.init(rawValue:)) }
            set { self.underlying[optional: 10] = newValue?.rawValue }
        }
        /// The objects, by their labels. All when empty.
        package var objectSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Expressions of CEL that must all be true of the request. At most 64.
        package var matchConditions: [AdmissionRegistrationV1.MatchCondition] {
            get { self.underlying[list: 12] }
            set { self.underlying[list: 12] = newValue }
        }
    }

    /// Servers that may change objects before they are stored.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingWebhookConfiguration
    package struct MutatingWebhookConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 643) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The servers.
        package var webhooks: [AdmissionRegistrationV1.MutatingWebhook] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of MutatingWebhookConfiguration objects.
    ///
    /// k8s.io.api.admissionregistration.v1.MutatingWebhookConfigurationList
    package struct MutatingWebhookConfigurationList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 644) }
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
    package struct Mutation: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 645) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The form of the change, which says which of the other fields is set.
        package var patchType: AdmissionRegistrationV1.PatchType {
            get { AdmissionRegistrationV1.PatchType(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// Fields to merge into the object.
        package var applyConfiguration: AdmissionRegistrationV1.ApplyConfiguration? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A JSON patch for the object.
        package var jsonPatch: AdmissionRegistrationV1.JSONPatch? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Requests by operation, resource and name.
    ///
    /// k8s.io.api.admissionregistration.v1.NamedRuleWithOperations
    package struct NamedRuleWithOperations: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 646) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The names of the objects. All when empty.
        package var resourceNames: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The requests.
        package var ruleWithOperations: AdmissionRegistrationV1.RuleWithOperations {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The kind of a policy's parameters.
    ///
    /// k8s.io.api.admissionregistration.v1.ParamKind
    package struct ParamKind: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 647) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The kind's group and version.
        package var apiVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The kind's name.
        package var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The objects with a policy's parameters.
    ///
    /// k8s.io.api.admissionregistration.v1.ParamRef
    package struct ParamRef: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 648) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name. Not along with selector.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object's namespace. That of the request when not set.
        package var namespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The objects, by their labels.
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What happens when there is none: Allow or Deny.
        package var parameterNotFoundAction: AdmissionRegistrationV1.ParameterNotFoundAction? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.ParameterNotFoundAction.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
    }

    /// Requests, by resource.
    ///
    /// k8s.io.api.admissionregistration.v1.Rule
    package struct Rule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 649) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The groups. * means all.
        package var apiGroups: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The versions. * means all.
        package var apiVersions: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The resources, such as pods, pods/log or pods/*. * means all without subresources, */* all with them.
        package var resources: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Cluster, Namespaced, or *, the default, for both.
        package var scope: AdmissionRegistrationV1.RuleScope? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.RuleScope.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
    }

    /// Requests, by operation and resource.
    ///
    /// k8s.io.api.admissionregistration.v1.RuleWithOperations
    package struct RuleWithOperations: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 650) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// CREATE, UPDATE, DELETE or CONNECT. * means all.
        package var operations: [AdmissionRegistrationV1.OperationType] {
            get { self.underlying[list: 1].map(AdmissionRegistrationV1.OperationType.init(rawValue:)) }
            set { self.underlying[list: 1] = newValue.map { $0.rawValue } }
        }
        /// The resources.
        package var rule: AdmissionRegistrationV1.Rule {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Names a Service.
    ///
    /// k8s.io.api.admissionregistration.v1.ServiceReference
    package struct ServiceReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 651) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Service's namespace.
        package var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The Service's name.
        package var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The path to ask for.
        package var path: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The port; 443 by default.
        package var port: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// What looking through a policy's expressions brought up.
    ///
    /// k8s.io.api.admissionregistration.v1.TypeChecking
    package struct TypeChecking: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 652) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The doubts.
        package var expressionWarnings: [AdmissionRegistrationV1.ExpressionWarning] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Expressions that requests must meet. It takes effect through bindings.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicy
    package struct ValidatingAdmissionPolicy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 653) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The requests and the expressions.
        package var spec: AdmissionRegistrationV1.ValidatingAdmissionPolicySpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What looking through the expressions brought up.
        package var status: AdmissionRegistrationV1.ValidatingAdmissionPolicyStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Puts a policy into effect.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicyBinding
    package struct ValidatingAdmissionPolicyBinding: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 654) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The policy, its parameters and the requests.
        package var spec: AdmissionRegistrationV1.ValidatingAdmissionPolicyBindingSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ValidatingAdmissionPolicyBinding objects.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingList
    package struct ValidatingAdmissionPolicyBindingList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 655) }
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
    package struct ValidatingAdmissionPolicyBindingSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 656) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The policy.
        package var policyName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects with the parameters.
        package var paramRef: AdmissionRegistrationV1.ParamRef? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The requests, within those of the policy. All of them when not set.
        package var matchResources: AdmissionRegistrationV1.MatchResources? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What happens when an expression is false: Deny refuses the request, Warn warns the client, Audit notes it in
        /// the audit log.
        package var validationActions: [AdmissionRegistrationV1.ValidationAction] {
            get { self.underlying[list: 4].map(AdmissionRegistrationV1.ValidationAction.init(rawValue:)) }
            set { self.underlying[list: 4] = newValue.map { $0.rawValue } }
        }
    }

    /// A list of ValidatingAdmissionPolicy objects.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicyList
    package struct ValidatingAdmissionPolicyList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 657) }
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
    package struct ValidatingAdmissionPolicySpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 658) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The kind of the parameters. There are none when not set.
        package var paramKind: AdmissionRegistrationV1.ParamKind? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The requests.
        package var matchConstraints: AdmissionRegistrationV1.MatchResources? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The expressions. At least one, unless there are auditAnnotations.
        package var validations: [AdmissionRegistrationV1.Validation] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// What happens when it cannot be decided: Fail, the default, refuses the request; Ignore lets it pass.
        package var failurePolicy: AdmissionRegistrationV1.FailurePolicy? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.FailurePolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// Annotations for the audit log.
        package var auditAnnotations: [AdmissionRegistrationV1.AuditAnnotation] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// Expressions of CEL that must all be true of the request. At most 64.
        package var matchConditions: [AdmissionRegistrationV1.MatchCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Names for expressions, to use in others.
        package var variables: [AdmissionRegistrationV1.Variable] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
    }

    /// The state of a policy.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus
    package struct ValidatingAdmissionPolicyStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 659) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest metadata.generation that the controller has acted on.
        package var observedGeneration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What looking through the expressions brought up.
        package var typeChecking: AdmissionRegistrationV1.TypeChecking? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// A server that is asked about requests.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingWebhook
    package struct ValidatingWebhook: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 660) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A full DNS name for it, unique in the list.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How to call it.
        package var clientConfig: AdmissionRegistrationV1.WebhookClientConfig {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The requests. One must fit.
        package var rules: [AdmissionRegistrationV1.RuleWithOperations] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// What happens when it cannot be decided: Fail, the default, refuses the request; Ignore lets it pass.
        package var failurePolicy: AdmissionRegistrationV1.FailurePolicy? {
            get { self.underlying[optional: 4].map(AdmissionRegistrationV1.FailurePolicy.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// The namespaces, by their labels. All when empty.
        package var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// None, or NoneOnDryRun when it has effects unless the request is a dry run.
        package var sideEffects: AdmissionRegistrationV1.SideEffectClass? {
            get { self.underlying[optional: 6].map(AdmissionRegistrationV1.SideEffectClass.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// Seconds after which the call has failed: 1 to 30, 10 by default.
        package var timeoutSeconds: Int32? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The versions of AdmissionReview that it knows. The first that this server knows as well is used.
        package var admissionReviewVersions: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// Equivalent, the default, takes requests through other versions of the same resource too; Exact does not.
        package var matchPolicy: AdmissionRegistrationV1.MatchPolicy? {
            get { self.underlying[optional: 9].map(AdmissionRegistrationV1.MatchPolicy.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// The objects, by their labels. All when empty.
        package var objectSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Expressions of CEL that must all be true of the request. At most 64.
        package var matchConditions: [AdmissionRegistrationV1.MatchCondition] {
            get { self.underlying[list: 11] }
            set { self.underlying[list: 11] = newValue }
        }
    }

    /// Servers that may refuse objects before they are stored.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingWebhookConfiguration
    package struct ValidatingWebhookConfiguration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 661) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The servers.
        package var webhooks: [AdmissionRegistrationV1.ValidatingWebhook] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of ValidatingWebhookConfiguration objects.
    ///
    /// k8s.io.api.admissionregistration.v1.ValidatingWebhookConfigurationList
    package struct ValidatingWebhookConfigurationList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 662) }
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
    package struct Validation: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 663) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The expression of CEL. It may use object, oldObject, request, params, variables and authorizer.
        package var expression: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the client is told when it is false.
        package var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The reason in the answer: Unauthorized, Forbidden, Invalid, the default, or RequestEntityTooLarge.
        package var reason: MetaV1.StatusReason? {
            get { self.underlying[optional: 3].map(MetaV1.StatusReason.init(rawValue:)) }
            set { self.underlying[optional: 3] = newValue?.rawValue }
        }
        /// An expression of CEL for the message. It goes before message.
        package var messageExpression: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A name for an expression.
    ///
    /// k8s.io.api.admissionregistration.v1.Variable
    package struct Variable: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 664) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name. Other expressions use it as variables.NAME.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The expression of CEL.
        package var expression: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// How to call a server.
    ///
    /// k8s.io.api.admissionregistration.v1.WebhookClientConfig
    package struct WebhookClientConfig: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 665) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Service to call. Not along with url.
        package var service: AdmissionRegistrationV1.ServiceReference? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The authorities whose certificates count, as PEM blocks in base64. The system's own when not set.
        package var caBundle: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The address to call, with https. Not along with service.
        package var url: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

}
