// Made by protoc-gen-martlet from kubernetes/audit/v1.proto. Do not edit.

/// The types of `k8s.io.apiserver.pkg.apis.audit.v1`.
@usableFromInline package enum AuditV1 {}

extension AuditV1 {
    /// The values of `Event.level`, `PolicyRule.level`.
    @usableFromInline package struct Level: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        /// The value `None`.
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
        /// The value `Metadata`.
        @inlinable package static var metadata: Self { Self(rawValue: "Metadata") }
        /// The value `Request`.
        @inlinable package static var request: Self { Self(rawValue: "Request") }
        /// The value `RequestResponse`.
        @inlinable package static var requestResponse: Self { Self(rawValue: "RequestResponse") }
    }

    /// The values of `Event.stage`, `Policy.omitStages`, `PolicyRule.omitStages`.
    @usableFromInline package struct Stage: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        /// The value `RequestReceived`.
        @inlinable package static var requestReceived: Self { Self(rawValue: "RequestReceived") }
        /// The value `ResponseStarted`.
        @inlinable package static var responseStarted: Self { Self(rawValue: "ResponseStarted") }
        /// The value `ResponseComplete`.
        @inlinable package static var responseComplete: Self { Self(rawValue: "ResponseComplete") }
        /// The value `Panic`.
        @inlinable package static var panic: Self { Self(rawValue: "Panic") }
    }

    /// Details of how a request got its identity.
    ///
    /// k8s.io.apiserver.pkg.apis.audit.v1.AuthenticationMetadata
    package struct AuthenticationMetadata: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 418) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The verb that permitted a constrained impersonation.
        package var impersonationConstraint: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.apiserver.pkg.apis.audit.v1.Event
    package struct Event: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 419) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var level: AuditV1.Level {
            get { AuditV1.Level(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        package var auditID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var stage: AuditV1.Stage {
            get { AuditV1.Stage(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        package var requestURI: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var verb: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var user: AuthenticationV1.UserInfo {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var impersonatedUser: AuthenticationV1.UserInfo? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        package var sourceIPs: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        package var objectRef: AuditV1.ObjectReference? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        package var responseStatus: MetaV1.Status? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        package var requestObject: APIRuntime.Unknown? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        package var responseObject: APIRuntime.Unknown? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        package var requestReceivedTimestamp: MetaV1.MicroTime {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        package var stageTimestamp: MetaV1.MicroTime {
            get { self.underlying[14] }
            set { self.underlying[14] = newValue }
        }
        package var annotations: [String: String] {
            get { self.underlying[map: 15] }
            set { self.underlying[map: 15] = newValue }
        }
        package var userAgent: String {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        /// Details of how the request got its identity.
        package var authenticationMetadata: AuditV1.AuthenticationMetadata? {
            get { self.underlying[optional: 17] }
            set { self.underlying[optional: 17] = newValue }
        }
    }

    /// A list of Event objects.
    ///
    /// k8s.io.apiserver.pkg.apis.audit.v1.EventList
    package struct EventList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 420) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AuditV1.Event] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.apiserver.pkg.apis.audit.v1.GroupResources
    package struct GroupResources: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 421) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var resources: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var resourceNames: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// k8s.io.apiserver.pkg.apis.audit.v1.ObjectReference
    package struct ObjectReference: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 422) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var resource: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var namespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var uid: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var apiGroup: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        package var apiVersion: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var resourceVersion: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var subresource: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
    }

    /// k8s.io.apiserver.pkg.apis.audit.v1.Policy
    package struct Policy: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 423) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var rules: [AuditV1.PolicyRule] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var omitStages: [AuditV1.Stage] {
            get { self.underlying[list: 3].map(AuditV1.Stage.init(rawValue:)) }
            set { self.underlying[list: 3] = newValue.map { $0.rawValue } }
        }
        package var omitManagedFields: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A list of Policy objects.
    ///
    /// k8s.io.apiserver.pkg.apis.audit.v1.PolicyList
    package struct PolicyList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 424) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [AuditV1.Policy] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.apiserver.pkg.apis.audit.v1.PolicyRule
    package struct PolicyRule: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 425) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var level: AuditV1.Level {
            get { AuditV1.Level(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        package var users: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var userGroups: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var verbs: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        package var resources: [AuditV1.GroupResources] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        package var namespaces: [String] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        package var nonResourceURLs: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        package var omitStages: [AuditV1.Stage] {
            get { self.underlying[list: 8].map(AuditV1.Stage.init(rawValue:)) }
            set { self.underlying[list: 8] = newValue.map { $0.rawValue } }
        }
        package var omitManagedFields: Bool? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

}
