// Made by protoc-gen-martlet from kubernetes/meta/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.apimachinery.pkg.apis.meta.v1.
@usableFromInline package enum MetaV1 {}

extension MetaV1 {
    /// The values of `Condition.status`, `CustomResourceDefinitionCondition.status`, `APIServiceCondition.status`,
    /// `ComponentCondition.status`, `NamespaceCondition.status`, `NodeCondition.status`,
    /// `PersistentVolumeClaimCondition.status`, `PodCondition.status`, `ReplicationControllerCondition.status`,
    /// `DaemonSetCondition.status`, `DeploymentCondition.status`, `ReplicaSetCondition.status`,
    /// `StatefulSetCondition.status`, `HorizontalPodAutoscalerCondition.status`, `JobCondition.status`,
    /// `PodFailurePolicyOnPodConditionsPattern.status`, `CertificateSigningRequestCondition.status`,
    /// `FlowSchemaCondition.status`, `PriorityLevelConfigurationCondition.status`.
    @usableFromInline package struct ConditionStatus: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var `true`: Self { Self(rawValue: "True") }
        @inlinable package static var `false`: Self { Self(rawValue: "False") }
        @inlinable package static var unknown: Self { Self(rawValue: "Unknown") }
    }

    /// The values of `DeleteOptions.propagationPolicy`.
    @usableFromInline package struct DeletionPropagation: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var orphan: Self { Self(rawValue: "Orphan") }
        @inlinable package static var background: Self { Self(rawValue: "Background") }
        @inlinable package static var foreground: Self { Self(rawValue: "Foreground") }
    }

    /// The values of `FieldSelectorRequirement.operator`, `LabelSelectorRequirement.operator`,
    /// `ScopedResourceSelectorRequirement.operator`.
    @usableFromInline package struct SelectorOperator: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var `in`: Self { Self(rawValue: "In") }
        @inlinable package static var notIn: Self { Self(rawValue: "NotIn") }
        @inlinable package static var exists: Self { Self(rawValue: "Exists") }
        @inlinable package static var doesNotExist: Self { Self(rawValue: "DoesNotExist") }
    }

    /// The values of `ListOptions.resourceVersionMatch`.
    @usableFromInline package struct ResourceVersionMatch: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var notOlderThan: Self { Self(rawValue: "NotOlderThan") }
        @inlinable package static var exact: Self { Self(rawValue: "Exact") }
    }

    /// The values of `ManagedFieldsEntry.operation`.
    @usableFromInline package struct ManagedFieldsOperationType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var apply: Self { Self(rawValue: "Apply") }
        @inlinable package static var update: Self { Self(rawValue: "Update") }
    }

    /// The values of `Status.reason`, `Validation.reason`.
    @usableFromInline package struct StatusReason: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var unauthorized: Self { Self(rawValue: "Unauthorized") }
        @inlinable package static var forbidden: Self { Self(rawValue: "Forbidden") }
        @inlinable package static var notFound: Self { Self(rawValue: "NotFound") }
        @inlinable package static var alreadyExists: Self { Self(rawValue: "AlreadyExists") }
        @inlinable package static var conflict: Self { Self(rawValue: "Conflict") }
        @inlinable package static var gone: Self { Self(rawValue: "Gone") }
        @inlinable package static var invalid: Self { Self(rawValue: "Invalid") }
        @inlinable package static var serverTimeout: Self { Self(rawValue: "ServerTimeout") }
        @inlinable package static var storageReadError: Self { Self(rawValue: "StorageReadError") }
        @inlinable package static var timeout: Self { Self(rawValue: "Timeout") }
        @inlinable package static var tooManyRequests: Self { Self(rawValue: "TooManyRequests") }
        @inlinable package static var badRequest: Self { Self(rawValue: "BadRequest") }
        @inlinable package static var methodNotAllowed: Self { Self(rawValue: "MethodNotAllowed") }
        @inlinable package static var notAcceptable: Self { Self(rawValue: "NotAcceptable") }
        @inlinable package static var requestEntityTooLarge: Self { Self(rawValue: "RequestEntityTooLarge") }
        @inlinable package static var unsupportedMediaType: Self { Self(rawValue: "UnsupportedMediaType") }
        @inlinable package static var internalError: Self { Self(rawValue: "InternalError") }
        @inlinable package static var expired: Self { Self(rawValue: "Expired") }
        @inlinable package static var serviceUnavailable: Self { Self(rawValue: "ServiceUnavailable") }
    }

    /// The values of `StatusCause.reason`.
    @usableFromInline package struct CauseType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var fieldValueNotFound: Self { Self(rawValue: "FieldValueNotFound") }
        @inlinable package static var fieldValueRequired: Self { Self(rawValue: "FieldValueRequired") }
        @inlinable package static var fieldValueDuplicate: Self { Self(rawValue: "FieldValueDuplicate") }
        @inlinable package static var fieldValueInvalid: Self { Self(rawValue: "FieldValueInvalid") }
        @inlinable package static var fieldValueNotSupported: Self { Self(rawValue: "FieldValueNotSupported") }
        @inlinable package static var fieldValueForbidden: Self { Self(rawValue: "FieldValueForbidden") }
        @inlinable package static var fieldValueTooLong: Self { Self(rawValue: "FieldValueTooLong") }
        @inlinable package static var fieldValueTooMany: Self { Self(rawValue: "FieldValueTooMany") }
        @inlinable package static var internalError: Self { Self(rawValue: "InternalError") }
        @inlinable package static var fieldValueTypeInvalid: Self { Self(rawValue: "FieldValueTypeInvalid") }
        @inlinable package static var unexpectedServerResponse: Self { Self(rawValue: "UnexpectedServerResponse") }
        @inlinable package static var fieldManagerConflict: Self { Self(rawValue: "FieldManagerConflict") }
        @inlinable package static var resourceVersionTooLarge: Self { Self(rawValue: "ResourceVersionTooLarge") }
    }

    /// The values of `TableOptions.includeObject`.
    @usableFromInline package struct IncludeObjectPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
        @inlinable package static var metadata: Self { Self(rawValue: "Metadata") }
        @inlinable package static var object: Self { Self(rawValue: "Object") }
    }

    /// An API group, with the versions of it that the server offers.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIGroup
    package struct APIGroup: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 570) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The group's name, such as apps.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The versions on offer.
        package var versions: [MetaV1.GroupVersionForDiscovery] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The version that the server recommends.
        package var preferredVersion: MetaV1.GroupVersionForDiscovery {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Which server address clients of which network should use.
        package var serverAddressByClientCIDRs: [MetaV1.ServerAddressByClientCIDR] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// All API groups that the server offers.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIGroupList
    package struct APIGroupList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 571) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The groups.
        package var groups: [MetaV1.APIGroup] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// One resource of an API version: what it is called, and what may be done with it.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIResource
    package struct APIResource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 572) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The plural name, as in paths. Subresources follow a slash: pods/log.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether objects of the resource belong to a namespace.
        package var namespaced: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The kind of the objects.
        package var kind: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What may be done: get, list, watch, create, update, patch, delete, deletecollection.
        package var verbs: MetaV1.Verbs {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Shorter names for use in commands, such as po for pods.
        package var shortNames: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// The singular name.
        package var singularName: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Names that stand for several resources at once, such as all.
        package var categories: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// The group of the kind, when it differs from that of the list.
        package var group: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The version of the kind, when it differs from that of the list.
        package var version: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// A hash of the version in which objects are stored. It changes when that version does.
        package var storageVersionHash: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
    }

    /// The resources of one API version.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIResourceList
    package struct APIResourceList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 573) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The group and version, such as apps/v1.
        package var groupVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The resources and their subresources.
        package var resources: [MetaV1.APIResource] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The versions of the core API that the server offers.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.APIVersions
    package struct APIVersions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 574) }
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
    package struct ApplyOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 575) }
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
    package struct Condition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 576) }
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
        /// The metadata.generation that the condition was judged from. An older number than the object's means that the
        /// condition is out of date.
        package var observedGeneration: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.CreateOptions
    package struct CreateOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 577) }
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
    package struct DeleteOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 578) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many seconds the object is given to end in an orderly way. 0 means at once; the kind's own default
        /// applies when not set.
        package var gracePeriodSeconds: Int64? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What must be true of the object, or else the request fails with a conflict.
        package var preconditions: MetaV1.Preconditions? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Superseded by propagationPolicy, with which it cannot be combined. true keeps the dependents and takes this
        /// owner from them.
        package var orphanDependents: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What becomes of the object's dependents: Orphan keeps them, Background deletes them afterwards, Foreground
        /// deletes them first.
        package var propagationPolicy: MetaV1.DeletionPropagation? {
            get { self.underlying[optional: 4].map(MetaV1.DeletionPropagation.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// All carries the request through every stage but the storing of its result.
        package var dryRun: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// Deletes an object whose stored bytes cannot be read, without finalizers and checks. Dangerous: it may leave
        /// what the object stood for behind. false by default.
        package var ignoreStoreReadErrorWithClusterBreakingPotential: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// A length of time, in units from nanoseconds to hours: "1h30m".
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.Duration
    package struct Duration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 579) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var duration: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A condition that a field of an object has to meet.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement
    package struct FieldSelectorRequirement: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 580) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The field, such as metadata.name.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How the field is compared: In, NotIn, Exists or DoesNotExist.
        package var `operator`: MetaV1.SelectorOperator {
            get { MetaV1.SelectorOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with. Needed by In and NotIn; must be empty for Exists and DoesNotExist.
        package var values: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// A set of fields, as a tree: f:NAME is a member of an object, k:{KEYS} an item found by its keys, v:VALUE an item
    /// of a set, i:INDEX an item by its place, and a dot the parent itself.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.FieldsV1
    package struct FieldsV1: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 581) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var raw: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GetOptions
    package struct GetOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 582) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var resourceVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupKind
    package struct GroupKind: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 583) }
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

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupResource
    package struct GroupResource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 584) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var resource: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupVersion
    package struct GroupVersion: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 585) }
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
    package struct GroupVersionForDiscovery: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 586) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The group and version, such as apps/v1.
        package var groupVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The version alone, such as v1.
        package var version: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.GroupVersionKind
    package struct GroupVersionKind: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 587) }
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
    package struct GroupVersionResource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 588) }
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
    package struct LabelSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 589) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Labels that must be there with just these values.
        package var matchLabels: [String: String] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// Requirements that must all hold.
        package var matchExpressions: [MetaV1.LabelSelectorRequirement] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A condition that a label has to meet.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement
    package struct LabelSelectorRequirement: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 590) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The label's key.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How the label is compared: In, NotIn, Exists or DoesNotExist.
        package var `operator`: MetaV1.SelectorOperator {
            get { MetaV1.SelectorOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with. Needed by In and NotIn; must be empty for Exists and DoesNotExist.
        package var values: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.List
    package struct List: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 591) }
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
    package struct ListMeta: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 592) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// No longer set.
        package var selfLink: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The version of the store at which the list was taken. A watch can start from it.
        package var resourceVersion: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// A token to ask for the next page with. Empty on the last page. It expires after some minutes.
        package var `continue`: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// How many items follow this page. Not set when the list was filtered by labels or fields.
        package var remainingItemCount: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Set if the list has only one shard of the collection.
        package var shardInfo: MetaV1.ShardInfo? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.ListOptions
    package struct ListOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 593) }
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
    package struct ManagedFieldsEntry: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 594) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Who set the fields.
        package var manager: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How they were set: Apply, or Update for every other kind of write.
        package var operation: MetaV1.ManagedFieldsOperationType {
            get { MetaV1.ManagedFieldsOperationType(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The version in which the fields are named.
        package var apiVersion: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When the manager last changed its set of fields.
        package var time: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The form of the set of fields; always FieldsV1.
        package var fieldsType: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The set of fields.
        package var fieldsV1: MetaV1.FieldsV1? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The subresource through which the fields were set; empty for the object itself.
        package var subresource: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
    }

    /// A moment in RFC 3339 form with microseconds.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.MicroTime
    package struct MicroTime: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 595) }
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

    /// What every stored object has: its names, its labels, and what the server keeps about it.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.ObjectMeta
    package struct ObjectMeta: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 596) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, unique among those of its kind in the namespace. It cannot be changed.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A beginning for the name: when name is empty, the server appends five random characters and uses the result.
        package var generateName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The namespace that the object lives in. Empty for kinds of the whole cluster. It cannot be changed.
        package var namespace: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// No longer set.
        package var selfLink: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// An identifier that no other object has, before or after. Set by the server.
        package var uid: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The version of the stored object. A write that names an older one is refused with a conflict. Compare it for
        /// equality only.
        package var resourceVersion: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// A count of changes to the wanted state. Set by the server.
        package var generation: Int64 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// When the object was created. Set by the server.
        package var creationTimestamp: MetaV1.Time {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// When the object is to be gone. Set by the server once deletion was asked for; the object stays until its
        /// finalizers are done.
        package var deletionTimestamp: MetaV1.Time? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// How many seconds the object was given to end in an orderly way. Set along with deletionTimestamp.
        package var deletionGracePeriodSeconds: Int64? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Keys and values by which objects are grouped and selected.
        package var labels: [String: String] {
            get { self.underlying[map: 11] }
            set { self.underlying[map: 11] = newValue }
        }
        /// Keys and values of any meaning, for tools and people. They cannot be selected by.
        package var annotations: [String: String] {
            get { self.underlying[map: 12] }
            set { self.underlying[map: 12] = newValue }
        }
        /// The objects that this one depends on. When all of them are gone, it is deleted too.
        package var ownerReferences: [MetaV1.OwnerReference] {
            get { self.underlying[list: 13] }
            set { self.underlying[list: 13] = newValue }
        }
        /// What has to be done before the object may go. Each is taken off by the one who is in charge of it; the
        /// object is removed when none is left.
        package var finalizers: [String] {
            get { self.underlying[list: 14] }
            set { self.underlying[list: 14] = newValue }
        }
        /// Who set which fields, kept for server-side apply. Set by the server.
        package var managedFields: [MetaV1.ManagedFieldsEntry] {
            get { self.underlying[list: 17] }
            set { self.underlying[list: 17] = newValue }
        }
    }

    /// Names an object that this one depends on. It is in the same namespace or belongs to the whole cluster.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.OwnerReference
    package struct OwnerReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 597) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The owner's kind.
        package var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The owner's name.
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The owner's identifier.
        package var uid: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The owner's group and version.
        package var apiVersion: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Marks the one owner that manages the object. false by default.
        package var controller: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// With foreground deletion, the owner is not removed before this object. false by default.
        package var blockOwnerDeletion: Bool? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.PartialObjectMetadata
    package struct PartialObjectMetadata: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 598) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A list of PartialObjectMetadata objects.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.PartialObjectMetadataList
    package struct PartialObjectMetadataList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 599) }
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
    package struct Patch: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 600) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.PatchOptions
    package struct PatchOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 601) }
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
    package struct Preconditions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 602) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The identifier that the object must have.
        package var uid: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The version that the object must have.
        package var resourceVersion: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.RootPaths
    package struct RootPaths: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 603) }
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
    package struct ServerAddressByClientCIDR: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 604) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The network, in CIDR form.
        package var clientCIDR: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The address: a host name, an IP address, or either with a port.
        package var serverAddress: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The part of a collection that a list covers.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.ShardInfo
    package struct ShardInfo: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 605) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The `shardSelector` of the request.
        package var selector: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// How a request went, where the answer is not an object.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.Status
    package struct Status: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 606) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, where there is one.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Success or Failure.
        package var status: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What happened, for people.
        package var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What happened, in one word, for programs.
        package var reason: MetaV1.StatusReason {
            get { MetaV1.StatusReason(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// More about the reason. Which parts are set depends on it.
        package var details: MetaV1.StatusDetails? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The HTTP status code.
        package var code: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// One of several causes of a failure.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.StatusCause
    package struct StatusCause: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 607) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The cause, in one word, for programs.
        package var reason: MetaV1.CauseType {
            get { MetaV1.CauseType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The cause, for people.
        package var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Where in the object the cause lies, such as spec.containers[0].image.
        package var field: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// What a failed request was about.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.StatusDetails
    package struct StatusDetails: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 608) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the object.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The group of the object.
        package var group: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The kind of the object, or its resource.
        package var kind: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The single causes of the failure.
        package var causes: [MetaV1.StatusCause] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// How many seconds to wait before the request is worth repeating.
        package var retryAfterSeconds: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The identifier of the object.
        package var uid: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.TableOptions
    package struct TableOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 609) }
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
    package struct Time: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 610) }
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

    /// k8s.io.apimachinery.pkg.apis.meta.v1.Timestamp
    package struct Timestamp: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 611) }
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
    package struct TypeMeta: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 612) }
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
    package struct UpdateOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 613) }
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
    package struct Verbs: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 614) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var items: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// One change that a watch reports.
    ///
    /// k8s.io.apimachinery.pkg.apis.meta.v1.WatchEvent
    package struct WatchEvent: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 615) }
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
