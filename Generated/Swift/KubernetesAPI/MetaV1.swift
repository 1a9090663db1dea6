// Made by protoc-gen-martlet from kubernetes/meta/v1.proto. Do not edit.

/// The types of `k8s.io.apimachinery.pkg.apis.meta.v1`.
public enum MetaV1 {}

extension MetaV1 {
    /// The values of `Condition.status`, `CustomResourceDefinitionCondition.status`, `APIServiceCondition.status`,
    /// `ComponentCondition.status`, `NamespaceCondition.status`, `NodeCondition.status`,
    /// `PersistentVolumeClaimCondition.status`, `PodCondition.status`, `ReplicationControllerCondition.status`,
    /// `DaemonSetCondition.status`, `DeploymentCondition.status`, `ReplicaSetCondition.status`,
    /// `StatefulSetCondition.status`, `HorizontalPodAutoscalerCondition.status`, `JobCondition.status`,
    /// `PodFailurePolicyOnPodConditionsPattern.status`, `CertificateSigningRequestCondition.status`,
    /// `FlowSchemaCondition.status`, `PriorityLevelConfigurationCondition.status`.
    public struct ConditionStatus: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `True`.
        @inlinable public static var `true`: Self { Self(rawValue: "True") }
        /// The value `False`.
        @inlinable public static var `false`: Self { Self(rawValue: "False") }
        /// The value `Unknown`.
        @inlinable public static var unknown: Self { Self(rawValue: "Unknown") }
    }

    /// The values of `DeleteOptions.propagationPolicy`.
    public struct DeletionPropagation: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Orphan`.
        @inlinable public static var orphan: Self { Self(rawValue: "Orphan") }
        /// The value `Background`.
        @inlinable public static var background: Self { Self(rawValue: "Background") }
        /// The value `Foreground`.
        @inlinable public static var foreground: Self { Self(rawValue: "Foreground") }
    }

    /// The values of `FieldSelectorRequirement.operator`, `LabelSelectorRequirement.operator`,
    /// `ScopedResourceSelectorRequirement.operator`.
    public struct SelectorOperator: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `In`.
        @inlinable public static var `in`: Self { Self(rawValue: "In") }
        /// The value `NotIn`.
        @inlinable public static var notIn: Self { Self(rawValue: "NotIn") }
        /// The value `Exists`.
        @inlinable public static var exists: Self { Self(rawValue: "Exists") }
        /// The value `DoesNotExist`.
        @inlinable public static var doesNotExist: Self { Self(rawValue: "DoesNotExist") }
    }

    /// The values of `ListOptions.resourceVersionMatch`.
    public struct ResourceVersionMatch: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `NotOlderThan`.
        @inlinable public static var notOlderThan: Self { Self(rawValue: "NotOlderThan") }
        /// The value `Exact`.
        @inlinable public static var exact: Self { Self(rawValue: "Exact") }
    }

    /// The values of `ManagedFieldsEntry.operation`.
    public struct ManagedFieldsOperationType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Apply`.
        @inlinable public static var apply: Self { Self(rawValue: "Apply") }
        /// The value `Update`.
        @inlinable public static var update: Self { Self(rawValue: "Update") }
    }

    /// The values of `Status.reason`, `Validation.reason`.
    public struct StatusReason: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Unauthorized`.
        @inlinable public static var unauthorized: Self { Self(rawValue: "Unauthorized") }
        /// The value `Forbidden`.
        @inlinable public static var forbidden: Self { Self(rawValue: "Forbidden") }
        /// The value `NotFound`.
        @inlinable public static var notFound: Self { Self(rawValue: "NotFound") }
        /// The value `AlreadyExists`.
        @inlinable public static var alreadyExists: Self { Self(rawValue: "AlreadyExists") }
        /// The value `Conflict`.
        @inlinable public static var conflict: Self { Self(rawValue: "Conflict") }
        /// The value `Gone`.
        @inlinable public static var gone: Self { Self(rawValue: "Gone") }
        /// The value `Invalid`.
        @inlinable public static var invalid: Self { Self(rawValue: "Invalid") }
        /// The value `ServerTimeout`.
        @inlinable public static var serverTimeout: Self { Self(rawValue: "ServerTimeout") }
        /// The value `StorageReadError`.
        @inlinable public static var storageReadError: Self { Self(rawValue: "StorageReadError") }
        /// The value `Timeout`.
        @inlinable public static var timeout: Self { Self(rawValue: "Timeout") }
        /// The value `TooManyRequests`.
        @inlinable public static var tooManyRequests: Self { Self(rawValue: "TooManyRequests") }
        /// The value `BadRequest`.
        @inlinable public static var badRequest: Self { Self(rawValue: "BadRequest") }
        /// The value `MethodNotAllowed`.
        @inlinable public static var methodNotAllowed: Self { Self(rawValue: "MethodNotAllowed") }
        /// The value `NotAcceptable`.
        @inlinable public static var notAcceptable: Self { Self(rawValue: "NotAcceptable") }
        /// The value `RequestEntityTooLarge`.
        @inlinable public static var requestEntityTooLarge: Self { Self(rawValue: "RequestEntityTooLarge") }
        /// The value `UnsupportedMediaType`.
        @inlinable public static var unsupportedMediaType: Self { Self(rawValue: "UnsupportedMediaType") }
        /// The value `InternalError`.
        @inlinable public static var internalError: Self { Self(rawValue: "InternalError") }
        /// The value `Expired`.
        @inlinable public static var expired: Self { Self(rawValue: "Expired") }
        /// The value `ServiceUnavailable`.
        @inlinable public static var serviceUnavailable: Self { Self(rawValue: "ServiceUnavailable") }
    }

    /// The values of `StatusCause.reason`.
    public struct CauseType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `FieldValueNotFound`.
        @inlinable public static var fieldValueNotFound: Self { Self(rawValue: "FieldValueNotFound") }
        /// The value `FieldValueRequired`.
        @inlinable public static var fieldValueRequired: Self { Self(rawValue: "FieldValueRequired") }
        /// The value `FieldValueDuplicate`.
        @inlinable public static var fieldValueDuplicate: Self { Self(rawValue: "FieldValueDuplicate") }
        /// The value `FieldValueInvalid`.
        @inlinable public static var fieldValueInvalid: Self { Self(rawValue: "FieldValueInvalid") }
        /// The value `FieldValueNotSupported`.
        @inlinable public static var fieldValueNotSupported: Self { Self(rawValue: "FieldValueNotSupported") }
        /// The value `FieldValueForbidden`.
        @inlinable public static var fieldValueForbidden: Self { Self(rawValue: "FieldValueForbidden") }
        /// The value `FieldValueTooLong`.
        @inlinable public static var fieldValueTooLong: Self { Self(rawValue: "FieldValueTooLong") }
        /// The value `FieldValueTooMany`.
        @inlinable public static var fieldValueTooMany: Self { Self(rawValue: "FieldValueTooMany") }
        /// The value `InternalError`.
        @inlinable public static var internalError: Self { Self(rawValue: "InternalError") }
        /// The value `FieldValueTypeInvalid`.
        @inlinable public static var fieldValueTypeInvalid: Self { Self(rawValue: "FieldValueTypeInvalid") }
        /// The value `UnexpectedServerResponse`.
        @inlinable public static var unexpectedServerResponse: Self { Self(rawValue: "UnexpectedServerResponse") }
        /// The value `FieldManagerConflict`.
        @inlinable public static var fieldManagerConflict: Self { Self(rawValue: "FieldManagerConflict") }
        /// The value `ResourceVersionTooLarge`.
        @inlinable public static var resourceVersionTooLarge: Self { Self(rawValue: "ResourceVersionTooLarge") }
    }

    /// The values of `TableOptions.includeObject`.
    public struct IncludeObjectPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `None`.
        @inlinable public static var noneValue: Self { Self(rawValue: "None") }
        /// The value `Metadata`.
        @inlinable public static var metadata: Self { Self(rawValue: "Metadata") }
        /// The value `Object`.
        @inlinable public static var object: Self { Self(rawValue: "Object") }
    }

    /// An API group, with the versions of it that the server offers.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIGroup
    public struct APIGroup: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 3) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            versions: [MetaV1.GroupVersionForDiscovery] = [],
            preferredVersion: MetaV1.GroupVersionForDiscovery = .init(),
            serverAddressByClientCIDRs: [MetaV1.ServerAddressByClientCIDR] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.versions = versions
            self.preferredVersion = preferredVersion
            self.serverAddressByClientCIDRs = serverAddressByClientCIDRs
        }
        /// The group's name, such as apps.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The versions on offer.
        public var versions: [MetaV1.GroupVersionForDiscovery] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The version that the server recommends.
        public var preferredVersion: MetaV1.GroupVersionForDiscovery {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Which server address clients of which network should use.
        public var serverAddressByClientCIDRs: [MetaV1.ServerAddressByClientCIDR] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// All API groups that the server offers.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIGroupList
    public struct APIGroupList: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 4) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            groups: [MetaV1.APIGroup] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.groups = groups
        }
        /// The groups.
        public var groups: [MetaV1.APIGroup] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// One resource of an API version: what it is called, and what may be done with it.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIResource
    public struct APIResource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 5) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            singularName: String = "",
            namespaced: Bool = false,
            group: String = "",
            version: String = "",
            kind: String = "",
            verbs: MetaV1.Verbs = .init(),
            shortNames: [String] = [],
            categories: [String] = [],
            storageVersionHash: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.singularName = singularName
            self.namespaced = namespaced
            self.group = group
            self.version = version
            self.kind = kind
            self.verbs = verbs
            self.shortNames = shortNames
            self.categories = categories
            self.storageVersionHash = storageVersionHash
        }
        /// The plural name, as in paths. Subresources follow a slash: pods/log.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether objects of the resource belong to a namespace.
        public var namespaced: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The kind of the objects.
        public var kind: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What may be done: get, list, watch, create, update, patch, delete, deletecollection.
        public var verbs: MetaV1.Verbs {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Shorter names for use in commands, such as po for pods.
        public var shortNames: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// The singular name.
        public var singularName: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Names that stand for several resources at once, such as all.
        public var categories: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// The group of the kind, when it differs from that of the list.
        public var group: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The version of the kind, when it differs from that of the list.
        public var version: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// A hash of the version in which objects are stored. It changes when that version does.
        public var storageVersionHash: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
    }

    /// The resources of one API version.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIResourceList
    public struct APIResourceList: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 6) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            groupVersion: String = "",
            resources: [MetaV1.APIResource] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.groupVersion = groupVersion
            self.resources = resources
        }
        /// The group and version, such as apps/v1.
        public var groupVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The resources and their subresources.
        public var resources: [MetaV1.APIResource] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The versions of the core API that the server offers.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIVersions
    package struct APIVersions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 7) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The versions on offer.
        package var versions: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Which server address clients of which network should use.
        package var serverAddressByClientCIDRs: [MetaV1.ServerAddressByClientCIDR] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.ApplyOptions
    package struct ApplyOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 8) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var dryRun: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var force: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var fieldManager: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about an object's state.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.Condition
    public struct Condition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 9) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: String = "",
            status: MetaV1.ConditionStatus = .unset,
            observedGeneration: Int64 = 0,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.observedGeneration = observedGeneration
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
        /// The metadata.generation that the condition was judged from. An older number than the object's means that the
        /// condition is out of date.
        public var observedGeneration: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.CreateOptions
    package struct CreateOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 10) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var dryRun: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var fieldManager: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var fieldValidation: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// How an object is to be deleted.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.DeleteOptions
    public struct DeleteOptions: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 11) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            gracePeriodSeconds: Int64? = nil,
            preconditions: MetaV1.Preconditions? = nil,
            orphanDependents: Bool? = nil,
            propagationPolicy: MetaV1.DeletionPropagation? = nil,
            dryRun: [String] = [],
            ignoreStoreReadErrorWithClusterBreakingPotential: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.gracePeriodSeconds = gracePeriodSeconds
            self.preconditions = preconditions
            self.orphanDependents = orphanDependents
            self.propagationPolicy = propagationPolicy
            self.dryRun = dryRun
            self.ignoreStoreReadErrorWithClusterBreakingPotential = ignoreStoreReadErrorWithClusterBreakingPotential
        }
        /// How many seconds the object is given to end in an orderly way. 0 means at once; the kind's own default
        /// applies when not set.
        public var gracePeriodSeconds: Int64? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What must be true of the object, or else the request fails with a conflict.
        public var preconditions: MetaV1.Preconditions? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Superseded by propagationPolicy, with which it cannot be combined. true keeps the dependents and takes this
        /// owner from them.
        public var orphanDependents: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What becomes of the object's dependents: Orphan keeps them, Background deletes them afterwards, Foreground
        /// deletes them first.
        public var propagationPolicy: MetaV1.DeletionPropagation? {
            get { self.underlying[optional: 4].map(MetaV1.DeletionPropagation.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// All carries the request through every stage but the storing of its result.
        public var dryRun: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// Deletes an object whose stored bytes cannot be read, without finalizers and checks. Dangerous: it may leave
        /// what the object stood for behind. false by default.
        public var ignoreStoreReadErrorWithClusterBreakingPotential: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// A length of time, in units from nanoseconds to hours: "1h30m".
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.Duration
    public struct Duration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 12) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            duration: Int64 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.duration = duration
        }
        /// The length in nanoseconds.
        public var duration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A condition that a field of an object has to meet.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement
    public struct FieldSelectorRequirement: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 13) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            `operator`: MetaV1.SelectorOperator = .unset,
            values: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.`operator` = `operator`
            self.values = values
        }
        /// The field, such as metadata.name.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How the field is compared: In, NotIn, Exists or DoesNotExist.
        public var `operator`: MetaV1.SelectorOperator {
            get { MetaV1.SelectorOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with. Needed by In and NotIn; must be empty for Exists and DoesNotExist.
        public var values: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// A set of fields, as a tree: f:NAME is a member of an object, k:{KEYS} an item found by its keys, v:VALUE an item
    /// of a set, i:INDEX an item by its place, and a dot the parent itself.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.FieldsV1
    public struct FieldsV1: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 14) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            raw: [UInt8] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.raw = raw
        }
        /// The set as JSON text.
        public var raw: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GetOptions
    package struct GetOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 15) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var resourceVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupKind
    package struct GroupKind: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 16) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The name of a resource in any version.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupResource
    public struct GroupResource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 17) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            group: String = "",
            resource: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.group = group
            self.resource = resource
        }
        /// The API group; empty for the core group.
        public var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The plural name.
        public var resource: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupVersion
    package struct GroupVersion: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 18) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var version: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A group and version, and the version alone.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery
    public struct GroupVersionForDiscovery: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 19) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            groupVersion: String = "",
            version: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.groupVersion = groupVersion
            self.version = version
        }
        /// The group and version, such as apps/v1.
        public var groupVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The version alone, such as v1.
        public var version: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupVersionKind
    package struct GroupVersionKind: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 20) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var version: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var kind: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupVersionResource
    package struct GroupVersionResource: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 21) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var version: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var resource: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A question to the labels of objects. Every part must hold. An empty selector selects everything; none at all
    /// selects nothing.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.LabelSelector
    public struct LabelSelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 22) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            matchLabels: [String: String] = [:],
            matchExpressions: [MetaV1.LabelSelectorRequirement] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.matchLabels = matchLabels
            self.matchExpressions = matchExpressions
        }
        /// Labels that must be there with just these values.
        public var matchLabels: [String: String] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// Requirements that must all hold.
        public var matchExpressions: [MetaV1.LabelSelectorRequirement] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A condition that a label has to meet.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement
    public struct LabelSelectorRequirement: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 23) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            `operator`: MetaV1.SelectorOperator = .unset,
            values: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.`operator` = `operator`
            self.values = values
        }
        /// The label's key.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How the label is compared: In, NotIn, Exists or DoesNotExist.
        public var `operator`: MetaV1.SelectorOperator {
            get { MetaV1.SelectorOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with. Needed by In and NotIn; must be empty for Exists and DoesNotExist.
        public var values: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.List
    package struct List: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 24) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [APIRuntime.RawExtension] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What the server tells about a list.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.ListMeta
    public struct ListMeta: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 25) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            selfLink: String = "",
            resourceVersion: String = "",
            `continue`: String = "",
            remainingItemCount: Int64? = nil,
            shardInfo: MetaV1.ShardInfo? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.selfLink = selfLink
            self.resourceVersion = resourceVersion
            self.`continue` = `continue`
            self.remainingItemCount = remainingItemCount
            self.shardInfo = shardInfo
        }
        /// No longer set.
        public var selfLink: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The version of the store at which the list was taken. A watch can start from it.
        public var resourceVersion: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// A token to ask for the next page with. Empty on the last page. It expires after some minutes.
        public var `continue`: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How many items follow this page. Not set when the list was filtered by labels or fields.
        public var remainingItemCount: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Set if the list has only one shard of the collection.
        public var shardInfo: MetaV1.ShardInfo? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.ListOptions
    package struct ListOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 26) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var labelSelector: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var fieldSelector: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var watch: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var resourceVersion: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var timeoutSeconds: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        package var limit: Int64 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        package var `continue`: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        package var allowWatchBookmarks: Bool {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        package var resourceVersionMatch: MetaV1.ResourceVersionMatch {
            get { MetaV1.ResourceVersionMatch(rawValue: self.underlying[10]) }
            set { self.underlying[10] = newValue.rawValue }
        }
        package var sendInitialEvents: Bool? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Limits the answer to the objects whose hash lies in certain ranges.
        package var shardSelector: String {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
    }

    /// The fields that one manager has set in one way.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry
    public struct ManagedFieldsEntry: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 27) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            manager: String = "",
            operation: MetaV1.ManagedFieldsOperationType = .unset,
            apiVersion: String = "",
            time: MetaV1.Time? = nil,
            fieldsType: String = "",
            fieldsV1: MetaV1.FieldsV1? = nil,
            subresource: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.manager = manager
            self.operation = operation
            self.apiVersion = apiVersion
            self.time = time
            self.fieldsType = fieldsType
            self.fieldsV1 = fieldsV1
            self.subresource = subresource
        }
        /// Who set the fields.
        public var manager: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How they were set: Apply, or Update for every other kind of write.
        public var operation: MetaV1.ManagedFieldsOperationType {
            get { MetaV1.ManagedFieldsOperationType(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The version in which the fields are named.
        public var apiVersion: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When the manager last changed its set of fields.
        public var time: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The form of the set of fields; always FieldsV1.
        public var fieldsType: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The set of fields.
        public var fieldsV1: MetaV1.FieldsV1? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The subresource through which the fields were set; empty for the object itself.
        public var subresource: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
    }

    /// A moment in RFC 3339 form with microseconds.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.MicroTime
    public struct MicroTime: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 28) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            seconds: Int64 = 0,
            nanos: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.seconds = seconds
            self.nanos = nanos
        }
        /// The seconds since the Unix epoch.
        public var seconds: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The nanoseconds past that second.
        public var nanos: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// What every stored object has: its names, its labels, and what the server keeps about it.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.ObjectMeta
    public struct ObjectMeta: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 29) }
        public var underlying: Message
        var origin = ObjectOrigin()
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            generateName: String = "",
            namespace: String = "",
            selfLink: String = "",
            uid: String = "",
            resourceVersion: String = "",
            generation: Int64 = 0,
            creationTimestamp: MetaV1.Time = .init(),
            deletionTimestamp: MetaV1.Time? = nil,
            deletionGracePeriodSeconds: Int64? = nil,
            labels: [String: String] = [:],
            annotations: [String: String] = [:],
            ownerReferences: [MetaV1.OwnerReference] = [],
            finalizers: [String] = [],
            managedFields: [MetaV1.ManagedFieldsEntry] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.generateName = generateName
            self.namespace = namespace
            self.selfLink = selfLink
            self.uid = uid
            self.resourceVersion = resourceVersion
            self.generation = generation
            self.creationTimestamp = creationTimestamp
            self.deletionTimestamp = deletionTimestamp
            self.deletionGracePeriodSeconds = deletionGracePeriodSeconds
            self.labels = labels
            self.annotations = annotations
            self.ownerReferences = ownerReferences
            self.finalizers = finalizers
            self.managedFields = managedFields
        }
        /// The object's name, unique among those of its kind in the namespace. It cannot be changed.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A beginning for the name: when name is empty, the server appends five random characters and uses the result.
        public var generateName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The namespace that the object lives in. Empty for kinds of the whole cluster. It cannot be changed.
        public var namespace: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// No longer set.
        public var selfLink: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// An identifier that no other object has, before or after. Set by the server.
        public var uid: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The version of the stored object. A write that names an older one is refused with a conflict. Compare it for
        /// equality only.
        public var resourceVersion: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// A count of changes to the wanted state. Set by the server.
        public var generation: Int64 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// When the object was created. Set by the server.
        public var creationTimestamp: MetaV1.Time {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// When the object is to be gone. Set by the server once deletion was asked for; the object stays until its
        /// finalizers are done.
        public var deletionTimestamp: MetaV1.Time? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// How many seconds the object was given to end in an orderly way. Set along with deletionTimestamp.
        public var deletionGracePeriodSeconds: Int64? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Keys and values by which objects are grouped and selected.
        public var labels: [String: String] {
            get { self.underlying[map: 11] }
            set { self.underlying[map: 11] = newValue }
        }
        /// Keys and values of any meaning, for tools and people. They cannot be selected by.
        public var annotations: [String: String] {
            get { self.underlying[map: 12] }
            set { self.underlying[map: 12] = newValue }
        }
        /// The objects that this one depends on. When all of them are gone, it is deleted too.
        public var ownerReferences: [MetaV1.OwnerReference] {
            get { self.underlying[list: 13] }
            set { self.underlying[list: 13] = newValue }
        }
        /// What has to be done before the object may go. Each is taken off by the one who is in charge of it; the
        /// object is removed when none is left.
        public var finalizers: [String] {
            get { self.underlying[list: 14] }
            set { self.underlying[list: 14] = newValue }
        }
        /// Who set which fields, kept for server-side apply. Set by the server.
        public var managedFields: [MetaV1.ManagedFieldsEntry] {
            get { self.underlying[list: 17] }
            set { self.underlying[list: 17] = newValue }
        }
    }

    /// Names an object that this one depends on. It is in the same namespace or belongs to the whole cluster.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.OwnerReference
    public struct OwnerReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 30) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            apiVersion: String = "",
            kind: String = "",
            name: String = "",
            uid: String = "",
            controller: Bool? = nil,
            blockOwnerDeletion: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.apiVersion = apiVersion
            self.kind = kind
            self.name = name
            self.uid = uid
            self.controller = controller
            self.blockOwnerDeletion = blockOwnerDeletion
        }
        /// The owner's kind.
        public var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The owner's name.
        public var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The owner's identifier.
        public var uid: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The owner's group and version.
        public var apiVersion: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Marks the one owner that manages the object. false by default.
        public var controller: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// With foreground deletion, the owner is not removed before this object. false by default.
        public var blockOwnerDeletion: Bool? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// An object of any kind, of which only the metadata are given.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.PartialObjectMetadata
    public struct PartialObjectMetadata: APIValue, APIObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 31) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A list of PartialObjectMetadata objects.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.PartialObjectMetadataList
    package struct PartialObjectMetadataList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 32) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [MetaV1.PartialObjectMetadata] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A change to an object. Its form is given by the request's content type.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.Patch
    package struct Patch: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 33) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.PatchOptions
    package struct PatchOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 34) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var dryRun: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var force: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var fieldManager: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var fieldValidation: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// What must be true of an object for a request to be carried out.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.Preconditions
    public struct Preconditions: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 35) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            uid: String? = nil,
            resourceVersion: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.uid = uid
            self.resourceVersion = resourceVersion
        }
        /// The identifier that the object must have.
        public var uid: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The version that the object must have.
        public var resourceVersion: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.RootPaths
    package struct RootPaths: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 36) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var paths: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// The server address for clients of one network.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR
    public struct ServerAddressByClientCIDR: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 37) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            clientCIDR: String = "",
            serverAddress: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.clientCIDR = clientCIDR
            self.serverAddress = serverAddress
        }
        /// The network, in CIDR form.
        public var clientCIDR: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The address: a host name, an IP address, or either with a port.
        public var serverAddress: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The part of a collection that a list covers.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.ShardInfo
    public struct ShardInfo: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 38) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            selector: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.selector = selector
        }
        /// The `shardSelector` of the request.
        public var selector: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// How a request went, where the answer is not an object.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.Status
    public struct Status: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 39) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ListMeta = .init(),
            status: String = "",
            message: String = "",
            reason: MetaV1.StatusReason = .unset,
            details: MetaV1.StatusDetails? = nil,
            code: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.status = status
            self.message = message
            self.reason = reason
            self.details = details
            self.code = code
        }
        /// The version of the list, where there is one.
        public var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Success or Failure.
        public var status: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What happened, for people.
        public var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What happened, in one word, for programs.
        public var reason: MetaV1.StatusReason {
            get { MetaV1.StatusReason(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// More about the reason. Which parts are set depends on it.
        public var details: MetaV1.StatusDetails? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The HTTP status code.
        public var code: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// One of several causes of a failure.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.StatusCause
    public struct StatusCause: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 40) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            reason: MetaV1.CauseType = .unset,
            message: String = "",
            field: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.reason = reason
            self.message = message
            self.field = field
        }
        /// The cause, in one word, for programs.
        public var reason: MetaV1.CauseType {
            get { MetaV1.CauseType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The cause, for people.
        public var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Where in the object the cause lies, such as spec.containers[0].image.
        public var field: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// What a failed request was about.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.StatusDetails
    public struct StatusDetails: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 41) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            group: String = "",
            kind: String = "",
            uid: String = "",
            causes: [MetaV1.StatusCause] = [],
            retryAfterSeconds: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.group = group
            self.kind = kind
            self.uid = uid
            self.causes = causes
            self.retryAfterSeconds = retryAfterSeconds
        }
        /// The name of the object.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The group of the object.
        public var group: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The kind of the object, or its resource.
        public var kind: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The single causes of the failure.
        public var causes: [MetaV1.StatusCause] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// How many seconds to wait before the request is worth repeating.
        public var retryAfterSeconds: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The identifier of the object.
        public var uid: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.TableOptions
    package struct TableOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 42) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var includeObject: MetaV1.IncludeObjectPolicy {
            get { MetaV1.IncludeObjectPolicy(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
    }

    /// A moment in RFC 3339 form, to the second.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.Time
    public struct Time: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 43) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            seconds: Int64 = 0,
            nanos: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.seconds = seconds
            self.nanos = nanos
        }
        /// The seconds since the Unix epoch.
        public var seconds: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The nanoseconds past that second.
        public var nanos: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.Timestamp
    package struct Timestamp: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 44) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var seconds: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var nanos: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.TypeMeta
    package struct TypeMeta: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 45) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var apiVersion: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.UpdateOptions
    package struct UpdateOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 46) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var dryRun: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        package var fieldManager: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var fieldValidation: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of what can be asked of a resource.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.Verbs
    public struct Verbs: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 47) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            items: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.items = items
        }
        /// The verbs.
        public var items: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// One change that a watch reports.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.WatchEvent
    package struct WatchEvent: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 48) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What happened: ADDED, MODIFIED, DELETED, BOOKMARK or ERROR.
        package var type: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object after the change, or before it for DELETED; a Status for ERROR.
        package var object: APIRuntime.RawExtension {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
