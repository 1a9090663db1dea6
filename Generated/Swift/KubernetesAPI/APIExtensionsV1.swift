// Made by protoc-gen-martlet from kubernetes/apiextensions/v1.proto. Do not edit.

/// The types of `k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1`.
public enum APIExtensionsV1 {}

extension APIExtensionsV1 {
    /// The values of `APIResourceDiscovery.scope`, `CustomResourceDefinitionSpec.scope`.
    public struct ResourceScope: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Cluster`.
        @inlinable public static var cluster: Self { Self(rawValue: "Cluster") }
        /// The value `Namespaced`.
        @inlinable public static var namespaced: Self { Self(rawValue: "Namespaced") }
    }

    /// The values of `CustomResourceConversion.strategy`.
    public struct ConversionStrategyType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `None`.
        @inlinable public static var noneValue: Self { Self(rawValue: "None") }
        /// The value `Webhook`.
        @inlinable public static var webhook: Self { Self(rawValue: "Webhook") }
    }

    /// The values of `CustomResourceDefinitionCondition.type`.
    public struct CustomResourceDefinitionConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Established`.
        @inlinable public static var established: Self { Self(rawValue: "Established") }
        /// The value `NamesAccepted`.
        @inlinable public static var namesAccepted: Self { Self(rawValue: "NamesAccepted") }
        /// The value `NonStructuralSchema`.
        @inlinable public static var nonStructuralSchema: Self { Self(rawValue: "NonStructuralSchema") }
        /// The value `Terminating`.
        @inlinable public static var terminating: Self { Self(rawValue: "Terminating") }
        /// The value `KubernetesAPIApprovalPolicyConformant`.
        @inlinable public static var kubernetesAPIApprovalPolicyConformant: Self { Self(rawValue: "KubernetesAPIApprovalPolicyConformant") }
        /// The value `StorageMigrating`.
        @inlinable public static var storageMigrating: Self { Self(rawValue: "StorageMigrating") }
    }

    /// The values of `ValidationRule.reason`.
    public struct FieldValueErrorReason: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `FieldValueRequired`.
        @inlinable public static var fieldValueRequired: Self { Self(rawValue: "FieldValueRequired") }
        /// The value `FieldValueDuplicate`.
        @inlinable public static var fieldValueDuplicate: Self { Self(rawValue: "FieldValueDuplicate") }
        /// The value `FieldValueInvalid`.
        @inlinable public static var fieldValueInvalid: Self { Self(rawValue: "FieldValueInvalid") }
        /// The value `FieldValueForbidden`.
        @inlinable public static var fieldValueForbidden: Self { Self(rawValue: "FieldValueForbidden") }
    }

    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ConversionRequest
    package struct ConversionRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 105) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var uid: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var desiredAPIVersion: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var objects: [APIRuntime.RawExtension] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ConversionResponse
    package struct ConversionResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 106) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var uid: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var convertedObjects: [APIRuntime.RawExtension] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var result: MetaV1.Status {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ConversionReview
    package struct ConversionReview: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 107) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var request: APIExtensionsV1.ConversionRequest? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        package var response: APIExtensionsV1.ConversionResponse? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A column of tables.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition
    public struct CustomResourceColumnDefinition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 108) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            type: String = "",
            format: String = "",
            description: String = "",
            priority: Int32 = 0,
            jsonPath: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.type = type
            self.format = format
            self.description = description
            self.priority = priority
            self.jsonPath = jsonPath
        }
        /// The column's heading.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The type of the values: integer, number, string, boolean or date.
        public var type: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The form of the values.
        public var format: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What the column tells.
        public var description: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// 0 for columns that are always shown. The others only are with -o wide.
        public var priority: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Where in the object the value is, such as .spec.replicas.
        public var jsonPath: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// How objects are converted between versions.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion
    public struct CustomResourceConversion: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 109) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            strategy: APIExtensionsV1.ConversionStrategyType = .unset,
            webhook: APIExtensionsV1.WebhookConversion? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.strategy = strategy
            self.webhook = webhook
        }
        /// None, the default, changes apiVersion only; Webhook calls a server.
        public var strategy: APIExtensionsV1.ConversionStrategyType {
            get { APIExtensionsV1.ConversionStrategyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The server. Only with strategy Webhook.
        public var webhook: APIExtensionsV1.WebhookConversion? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Adds a kind to the API.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition
    public struct CustomResourceDefinition: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 110) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: APIExtensionsV1.CustomResourceDefinitionSpec = .init(),
            status: APIExtensionsV1.CustomResourceDefinitionStatus = .init()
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
        /// The kind.
        public var spec: APIExtensionsV1.CustomResourceDefinitionSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the kind is served.
        public var status: APIExtensionsV1.CustomResourceDefinitionStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a CustomResourceDefinition.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition
    public struct CustomResourceDefinitionCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 111) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: APIExtensionsV1.CustomResourceDefinitionConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = "",
            observedGeneration: Int64 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
            self.observedGeneration = observedGeneration
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: APIExtensionsV1.CustomResourceDefinitionConditionType {
            get { APIExtensionsV1.CustomResourceDefinitionConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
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
        /// The generation of the CRD that this condition describes.
        public var observedGeneration: Int64 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A list of CustomResourceDefinition objects.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList
    package struct CustomResourceDefinitionList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 112) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [APIExtensionsV1.CustomResourceDefinition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The names of a kind.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames
    public struct CustomResourceDefinitionNames: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 113) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            plural: String = "",
            singular: String = "",
            shortNames: [String] = [],
            kind: String = "",
            listKind: String = "",
            categories: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.plural = plural
            self.singular = singular
            self.shortNames = shortNames
            self.kind = kind
            self.listKind = listKind
            self.categories = categories
        }
        /// The plural name, in small letters, as in paths.
        public var plural: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The singular name, in small letters. The kind in small letters by default.
        public var singular: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Shorter names for use in commands.
        public var shortNames: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The kind, in CamelCase.
        public var kind: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The kind of lists. The kind with List at its end by default.
        public var listKind: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Names that stand for several resources at once, such as all.
        public var categories: [String] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// A kind to add to the API.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec
    public struct CustomResourceDefinitionSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 114) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            group: String = "",
            names: APIExtensionsV1.CustomResourceDefinitionNames = .init(),
            scope: APIExtensionsV1.ResourceScope = .unset,
            versions: [APIExtensionsV1.CustomResourceDefinitionVersion] = [],
            conversion: APIExtensionsV1.CustomResourceConversion? = nil,
            preserveUnknownFields: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.group = group
            self.names = names
            self.scope = scope
            self.versions = versions
            self.conversion = conversion
            self.preserveUnknownFields = preserveUnknownFields
        }
        /// The kind's group. The definition's name is PLURAL.GROUP.
        public var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The kind's names.
        public var names: APIExtensionsV1.CustomResourceDefinitionNames {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Namespaced or Cluster.
        public var scope: APIExtensionsV1.ResourceScope {
            get { APIExtensionsV1.ResourceScope(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// The kind's versions.
        public var versions: [APIExtensionsV1.CustomResourceDefinitionVersion] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// How objects are converted between versions.
        public var conversion: APIExtensionsV1.CustomResourceConversion? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// Must be false. Use x-kubernetes-preserve-unknown-fields in the schema instead.
        public var preserveUnknownFields: Bool {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
    }

    /// Whether a kind is served.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus
    public struct CustomResourceDefinitionStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 115) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditions: [APIExtensionsV1.CustomResourceDefinitionCondition] = [],
            acceptedNames: APIExtensionsV1.CustomResourceDefinitionNames = .init(),
            storedVersions: [String] = [],
            observedGeneration: Int64 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditions = conditions
            self.acceptedNames = acceptedNames
            self.storedVersions = storedVersions
            self.observedGeneration = observedGeneration
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [APIExtensionsV1.CustomResourceDefinitionCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The names that are served. They may differ from those wanted when others have them.
        public var acceptedNames: APIExtensionsV1.CustomResourceDefinitionNames {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The versions in which objects may be stored. None of them may be taken out of versions.
        public var storedVersions: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The generation of the CRD that this status describes.
        public var observedGeneration: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A version of a kind.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion
    public struct CustomResourceDefinitionVersion: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 116) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            served: Bool = false,
            storage: Bool = false,
            deprecated: Bool = false,
            deprecationWarning: String? = nil,
            schema: APIExtensionsV1.CustomResourceValidation? = nil,
            subresources: APIExtensionsV1.CustomResourceSubresources? = nil,
            additionalPrinterColumns: [APIExtensionsV1.CustomResourceColumnDefinition] = [],
            selectableFields: [APIExtensionsV1.SelectableField] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.served = served
            self.storage = storage
            self.deprecated = deprecated
            self.deprecationWarning = deprecationWarning
            self.schema = schema
            self.subresources = subresources
            self.additionalPrinterColumns = additionalPrinterColumns
            self.selectableFields = selectableFields
        }
        /// The version's name, such as v1 or v1beta1.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the version is served.
        public var served: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether objects are stored in this version. It is true of just one.
        public var storage: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What objects look like.
        public var schema: APIExtensionsV1.CustomResourceValidation? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The subresources that objects have.
        public var subresources: APIExtensionsV1.CustomResourceSubresources? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Columns of tables besides the name. By default, the age.
        public var additionalPrinterColumns: [APIExtensionsV1.CustomResourceColumnDefinition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Whether clients are warned about the version. false by default.
        public var deprecated: Bool {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The warning, in place of the usual one.
        public var deprecationWarning: String? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Fields that field selectors can name.
        public var selectableFields: [APIExtensionsV1.SelectableField] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
    }

    /// How the number of pods stands in objects.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale
    public struct CustomResourceSubresourceScale: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 117) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            specReplicasPath: String = "",
            statusReplicasPath: String = "",
            labelSelectorPath: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.specReplicasPath = specReplicasPath
            self.statusReplicasPath = statusReplicasPath
            self.labelSelectorPath = labelSelectorPath
        }
        /// Where the number wanted is, under .spec.
        public var specReplicasPath: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the number there is, under .status.
        public var statusReplicasPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Where the pods' selector is, as text, under .status or .spec.
        public var labelSelectorPath: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The subresource status. It has no settings.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceStatus
    public struct CustomResourceSubresourceStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 118) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
    }

    /// The subresources that objects have.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources
    public struct CustomResourceSubresources: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 119) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            status: APIExtensionsV1.CustomResourceSubresourceStatus? = nil,
            scale: APIExtensionsV1.CustomResourceSubresourceScale? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.status = status
            self.scale = scale
        }
        /// Parts the writing of status from that of the rest.
        public var status: APIExtensionsV1.CustomResourceSubresourceStatus? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Shows the number of pods in the form of all kinds.
        public var scale: APIExtensionsV1.CustomResourceSubresourceScale? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// What objects look like.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation
    public struct CustomResourceValidation: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 120) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            openAPIV3Schema: APIExtensionsV1.JSONSchemaProps? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.openAPIV3Schema = openAPIV3Schema
        }
        /// The schema that objects must meet. Fields that it does not name are dropped.
        public var openAPIV3Schema: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// Where there is more to read.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ExternalDocumentation
    public struct ExternalDocumentation: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 121) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            description: String = "",
            url: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.description = description
            self.url = url
        }
        /// What it is.
        public var description: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The address.
        public var url: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Any value of JSON.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSON
    public struct JSON: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 122) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            raw: [UInt8] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.raw = raw
        }
        /// The value as JSON text.
        public var raw: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A schema in the form of OpenAPI 3. Members whose meaning is not told here have that of JSON Schema.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps
    public struct JSONSchemaProps: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 123) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            id: String = "",
            schema: String = "",
            ref: String? = nil,
            description: String = "",
            type: String = "",
            format: String = "",
            title: String = "",
            `default`: APIExtensionsV1.JSON? = nil,
            maximum: Double? = nil,
            exclusiveMaximum: Bool = false,
            minimum: Double? = nil,
            exclusiveMinimum: Bool = false,
            maxLength: Int64? = nil,
            minLength: Int64? = nil,
            pattern: String = "",
            maxItems: Int64? = nil,
            minItems: Int64? = nil,
            uniqueItems: Bool = false,
            multipleOf: Double? = nil,
            `enum`: [APIExtensionsV1.JSON] = [],
            maxProperties: Int64? = nil,
            minProperties: Int64? = nil,
            required: [String] = [],
            items: APIExtensionsV1.JSONSchemaPropsOrArray? = nil,
            allOf: [APIExtensionsV1.JSONSchemaProps] = [],
            oneOf: [APIExtensionsV1.JSONSchemaProps] = [],
            anyOf: [APIExtensionsV1.JSONSchemaProps] = [],
            not: APIExtensionsV1.JSONSchemaProps? = nil,
            properties: [String: APIExtensionsV1.JSONSchemaProps] = [:],
            additionalProperties: APIExtensionsV1.JSONSchemaPropsOrBool? = nil,
            patternProperties: [String: APIExtensionsV1.JSONSchemaProps] = [:],
            dependencies: [String: APIExtensionsV1.JSONSchemaPropsOrStringArray] = [:],
            additionalItems: APIExtensionsV1.JSONSchemaPropsOrBool? = nil,
            definitions: [String: APIExtensionsV1.JSONSchemaProps] = [:],
            externalDocs: APIExtensionsV1.ExternalDocumentation? = nil,
            example: APIExtensionsV1.JSON? = nil,
            nullable: Bool = false,
            xKubernetesPreserveUnknownFields: Bool? = nil,
            xKubernetesEmbeddedResource: Bool = false,
            xKubernetesIntOrString: Bool = false,
            xKubernetesListMapKeys: [String] = [],
            xKubernetesListType: String? = nil,
            xKubernetesMapType: String? = nil,
            xKubernetesValidations: [APIExtensionsV1.ValidationRule] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.id = id
            self.schema = schema
            self.ref = ref
            self.description = description
            self.type = type
            self.format = format
            self.title = title
            self.`default` = `default`
            self.maximum = maximum
            self.exclusiveMaximum = exclusiveMaximum
            self.minimum = minimum
            self.exclusiveMinimum = exclusiveMinimum
            self.maxLength = maxLength
            self.minLength = minLength
            self.pattern = pattern
            self.maxItems = maxItems
            self.minItems = minItems
            self.uniqueItems = uniqueItems
            self.multipleOf = multipleOf
            self.`enum` = `enum`
            self.maxProperties = maxProperties
            self.minProperties = minProperties
            self.required = required
            self.items = items
            self.allOf = allOf
            self.oneOf = oneOf
            self.anyOf = anyOf
            self.not = not
            self.properties = properties
            self.additionalProperties = additionalProperties
            self.patternProperties = patternProperties
            self.dependencies = dependencies
            self.additionalItems = additionalItems
            self.definitions = definitions
            self.externalDocs = externalDocs
            self.example = example
            self.nullable = nullable
            self.xKubernetesPreserveUnknownFields = xKubernetesPreserveUnknownFields
            self.xKubernetesEmbeddedResource = xKubernetesEmbeddedResource
            self.xKubernetesIntOrString = xKubernetesIntOrString
            self.xKubernetesListMapKeys = xKubernetesListMapKeys
            self.xKubernetesListType = xKubernetesListType
            self.xKubernetesMapType = xKubernetesMapType
            self.xKubernetesValidations = xKubernetesValidations
        }
        /// Not allowed.
        public var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The dialect of the schema.
        public var schema: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Not allowed.
        public var ref: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What the value means, for people.
        public var description: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The type: object, array, string, integer, number or boolean.
        public var type: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The form of the value, such as date-time, int32 or byte. Unknown ones are not checked.
        public var format: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// A heading.
        public var title: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The value that is put in when there is none.
        public var `default`: APIExtensionsV1.JSON? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The largest number allowed.
        public var maximum: Double? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// Whether maximum itself is not allowed.
        public var exclusiveMaximum: Bool {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// The smallest number allowed.
        public var minimum: Double? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Whether minimum itself is not allowed.
        public var exclusiveMinimum: Bool {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// The largest number of characters.
        public var maxLength: Int64? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// The smallest number of characters.
        public var minLength: Int64? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// A regular expression that the text must match.
        public var pattern: String {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
        /// The largest number of items.
        public var maxItems: Int64? {
            get { self.underlying[optional: 16] }
            set { self.underlying[optional: 16] = newValue }
        }
        /// The smallest number of items.
        public var minItems: Int64? {
            get { self.underlying[optional: 17] }
            set { self.underlying[optional: 17] = newValue }
        }
        /// Must be false. Use x-kubernetes-list-type: set instead.
        public var uniqueItems: Bool {
            get { self.underlying[18] }
            set { self.underlying[18] = newValue }
        }
        /// A number that the value must be a multiple of.
        public var multipleOf: Double? {
            get { self.underlying[optional: 19] }
            set { self.underlying[optional: 19] = newValue }
        }
        /// The values allowed.
        public var `enum`: [APIExtensionsV1.JSON] {
            get { self.underlying[list: 20] }
            set { self.underlying[list: 20] = newValue }
        }
        /// The largest number of members.
        public var maxProperties: Int64? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// The smallest number of members.
        public var minProperties: Int64? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
        /// Members that must be there.
        public var required: [String] {
            get { self.underlying[list: 23] }
            set { self.underlying[list: 23] = newValue }
        }
        /// What the items look like.
        public var items: APIExtensionsV1.JSONSchemaPropsOrArray? {
            get { self.underlying[optional: 24] }
            set { self.underlying[optional: 24] = newValue }
        }
        /// Schemas that must all be met.
        public var allOf: [APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[list: 25] }
            set { self.underlying[list: 25] = newValue }
        }
        /// Schemas of which just one must be met.
        public var oneOf: [APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[list: 26] }
            set { self.underlying[list: 26] = newValue }
        }
        /// Schemas of which one must be met.
        public var anyOf: [APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[list: 27] }
            set { self.underlying[list: 27] = newValue }
        }
        /// A schema that must not be met.
        public var not: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 28] }
            set { self.underlying[optional: 28] = newValue }
        }
        /// What each member looks like, by name.
        public var properties: [String: APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[map: 29] }
            set { self.underlying[map: 29] = newValue }
        }
        /// What the members not named look like. Not along with properties.
        public var additionalProperties: APIExtensionsV1.JSONSchemaPropsOrBool? {
            get { self.underlying[optional: 30] }
            set { self.underlying[optional: 30] = newValue }
        }
        /// Not allowed.
        public var patternProperties: [String: APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[map: 31] }
            set { self.underlying[map: 31] = newValue }
        }
        /// Not allowed.
        public var dependencies: [String: APIExtensionsV1.JSONSchemaPropsOrStringArray] {
            get { self.underlying[map: 32] }
            set { self.underlying[map: 32] = newValue }
        }
        /// Not allowed.
        public var additionalItems: APIExtensionsV1.JSONSchemaPropsOrBool? {
            get { self.underlying[optional: 33] }
            set { self.underlying[optional: 33] = newValue }
        }
        /// Not allowed.
        public var definitions: [String: APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[map: 34] }
            set { self.underlying[map: 34] = newValue }
        }
        /// Where there is more to read.
        public var externalDocs: APIExtensionsV1.ExternalDocumentation? {
            get { self.underlying[optional: 35] }
            set { self.underlying[optional: 35] = newValue }
        }
        /// An example of the value.
        public var example: APIExtensionsV1.JSON? {
            get { self.underlying[optional: 36] }
            set { self.underlying[optional: 36] = newValue }
        }
        /// Whether null is allowed. false by default.
        public var nullable: Bool {
            get { self.underlying[37] }
            set { self.underlying[37] = newValue }
        }
        /// Keeps members that the schema does not name.
        public var xKubernetesPreserveUnknownFields: Bool? {
            get { self.underlying[optional: 38] }
            set { self.underlying[optional: 38] = newValue }
        }
        /// Says that the value is an object of the API, with apiVersion, kind and metadata.
        public var xKubernetesEmbeddedResource: Bool {
            get { self.underlying[39] }
            set { self.underlying[39] = newValue }
        }
        /// Allows an integer or a text. type must not be set.
        public var xKubernetesIntOrString: Bool {
            get { self.underlying[40] }
            set { self.underlying[40] = newValue }
        }
        /// Members that tell the items apart. Only with x-kubernetes-list-type: map.
        public var xKubernetesListMapKeys: [String] {
            get { self.underlying[list: 41] }
            set { self.underlying[list: 41] = newValue }
        }
        /// How lists are merged: atomic, the default, set or map.
        public var xKubernetesListType: String? {
            get { self.underlying[optional: 42] }
            set { self.underlying[optional: 42] = newValue }
        }
        /// How objects are merged: granular, the default, or atomic.
        public var xKubernetesMapType: String? {
            get { self.underlying[optional: 43] }
            set { self.underlying[optional: 43] = newValue }
        }
        /// Expressions of CEL that the value must meet.
        public var xKubernetesValidations: [APIExtensionsV1.ValidationRule] {
            get { self.underlying[list: 44] }
            set { self.underlying[list: 44] = newValue }
        }
    }

    /// A schema, or a list of them.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray
    public struct JSONSchemaPropsOrArray: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 124) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            schema: APIExtensionsV1.JSONSchemaProps? = nil,
            jSONSchemas: [APIExtensionsV1.JSONSchemaProps] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.schema = schema
            self.jSONSchemas = jSONSchemas
        }
        /// The schema of all elements.
        public var schema: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The schemas of the elements, one for each position.
        public var jSONSchemas: [APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A schema, or true or false.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool
    public struct JSONSchemaPropsOrBool: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 125) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            allows: Bool = false,
            schema: APIExtensionsV1.JSONSchemaProps? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.allows = allows
            self.schema = schema
        }
        /// True if further values are allowed.
        public var allows: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The schema of those values.
        public var schema: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A schema, or a list of names.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray
    public struct JSONSchemaPropsOrStringArray: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 126) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            schema: APIExtensionsV1.JSONSchemaProps? = nil,
            property: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.schema = schema
            self.property = property
        }
        /// The schema that must hold.
        public var schema: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The properties that must be present.
        public var property: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A field that field selectors can name.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.SelectableField
    public struct SelectableField: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 127) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            jsonPath: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.jsonPath = jsonPath
        }
        /// Where in the object the field is, such as .spec.color.
        public var jsonPath: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Names a Service.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ServiceReference
    public struct ServiceReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 128) }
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

    /// An expression that a value must meet.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ValidationRule
    public struct ValidationRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 129) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            rule: String = "",
            message: String = "",
            messageExpression: String = "",
            reason: APIExtensionsV1.FieldValueErrorReason? = nil,
            fieldPath: String = "",
            optionalOldSelf: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.rule = rule
            self.message = message
            self.messageExpression = messageExpression
            self.reason = reason
            self.fieldPath = fieldPath
            self.optionalOldSelf = optionalOldSelf
        }
        /// The expression of CEL. self is the value, oldSelf the one before the change.
        public var rule: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the client is told when it is false.
        public var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// An expression of CEL for the message. It goes before message.
        public var messageExpression: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The reason in the answer: FieldValueInvalid, the default, FieldValueForbidden, FieldValueRequired or
        /// FieldValueDuplicate.
        public var reason: APIExtensionsV1.FieldValueErrorReason? {
            get { self.underlying[optional: 4].map(APIExtensionsV1.FieldValueErrorReason.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// The member that the answer names, in place of the value itself.
        public var fieldPath: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Whether the rule is evaluated for new values too. oldSelf is then an optional value.
        public var optionalOldSelf: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// How to call a server.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig
    public struct WebhookClientConfig: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 130) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            url: String? = nil,
            service: APIExtensionsV1.ServiceReference? = nil,
            caBundle: [UInt8] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.url = url
            self.service = service
            self.caBundle = caBundle
        }
        /// The Service to call. Not along with url.
        public var service: APIExtensionsV1.ServiceReference? {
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

    /// A server that converts objects.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.WebhookConversion
    public struct WebhookConversion: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 131) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            clientConfig: APIExtensionsV1.WebhookClientConfig? = nil,
            conversionReviewVersions: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.clientConfig = clientConfig
            self.conversionReviewVersions = conversionReviewVersions
        }
        /// How to call it.
        public var clientConfig: APIExtensionsV1.WebhookClientConfig? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The versions of ConversionReview that it knows. The first that this server knows as well is used.
        public var conversionReviewVersions: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

}
