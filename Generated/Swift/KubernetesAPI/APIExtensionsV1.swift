// Made by protoc-gen-martlet from kubernetes/apiextensions/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.
@usableFromInline package enum APIExtensionsV1 {}

extension APIExtensionsV1 {
    /// The values of `APIResourceDiscovery.scope`, `CustomResourceDefinitionSpec.scope`.
    @usableFromInline package struct ResourceScope: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var cluster: Self { Self(rawValue: "Cluster") }
        @inlinable package static var namespaced: Self { Self(rawValue: "Namespaced") }
    }

    /// The values of `CustomResourceConversion.strategy`.
    @usableFromInline package struct ConversionStrategyType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
        @inlinable package static var webhook: Self { Self(rawValue: "Webhook") }
    }

    /// The values of `CustomResourceDefinitionCondition.type`.
    @usableFromInline package struct CustomResourceDefinitionConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var established: Self { Self(rawValue: "Established") }
        @inlinable package static var namesAccepted: Self { Self(rawValue: "NamesAccepted") }
        @inlinable package static var nonStructuralSchema: Self { Self(rawValue: "NonStructuralSchema") }
        @inlinable package static var terminating: Self { Self(rawValue: "Terminating") }
        @inlinable package static var kubernetesAPIApprovalPolicyConformant: Self { Self(rawValue: "KubernetesAPIApprovalPolicyConformant") }
        @inlinable package static var storageMigrating: Self { Self(rawValue: "StorageMigrating") }
    }

    /// The values of `ValidationRule.reason`.
    @usableFromInline package struct FieldValueErrorReason: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var fieldValueRequired: Self { Self(rawValue: "FieldValueRequired") }
        @inlinable package static var fieldValueDuplicate: Self { Self(rawValue: "FieldValueDuplicate") }
        @inlinable package static var fieldValueInvalid: Self { Self(rawValue: "FieldValueInvalid") }
        @inlinable package static var fieldValueForbidden: Self { Self(rawValue: "FieldValueForbidden") }
    }

    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ConversionRequest
    package struct ConversionRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 671) }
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
    package struct ConversionResponse: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 672) }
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
    package struct ConversionReview: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 673) }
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
    package struct CustomResourceColumnDefinition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 674) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The column's heading.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The type of the values: integer, number, string, boolean or date.
        package var type: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The form of the values.
        package var format: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What the column tells.
        package var description: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// 0 for columns that are always shown. The others only are with -o wide.
        package var priority: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Where in the object the value is, such as .spec.replicas.
        package var jsonPath: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// How objects are converted between versions.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion
    package struct CustomResourceConversion: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 675) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// None, the default, changes apiVersion only; Webhook calls a server.
        package var strategy: APIExtensionsV1.ConversionStrategyType {
            get { APIExtensionsV1.ConversionStrategyType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The server. Only with strategy Webhook.
        package var webhook: APIExtensionsV1.WebhookConversion? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Adds a kind to the API.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition
    package struct CustomResourceDefinition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 676) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The kind.
        package var spec: APIExtensionsV1.CustomResourceDefinitionSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the kind is served.
        package var status: APIExtensionsV1.CustomResourceDefinitionStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a CustomResourceDefinition.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition
    package struct CustomResourceDefinitionCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 677) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: APIExtensionsV1.CustomResourceDefinitionConditionType {
            get { APIExtensionsV1.CustomResourceDefinitionConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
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
        /// The generation of the CRD that this condition describes.
        package var observedGeneration: Int64 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A list of CustomResourceDefinition objects.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList
    package struct CustomResourceDefinitionList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 678) }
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
    package struct CustomResourceDefinitionNames: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 679) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The plural name, in small letters, as in paths.
        package var plural: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The singular name, in small letters. The kind in small letters by default.
        package var singular: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Shorter names for use in commands.
        package var shortNames: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The kind, in CamelCase.
        package var kind: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The kind of lists. The kind with List at its end by default.
        package var listKind: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Names that stand for several resources at once, such as all.
        package var categories: [String] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// A kind to add to the API.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec
    package struct CustomResourceDefinitionSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 680) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The kind's group. The definition's name is PLURAL.GROUP.
        package var group: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The kind's names.
        package var names: APIExtensionsV1.CustomResourceDefinitionNames {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Namespaced or Cluster.
        package var scope: APIExtensionsV1.ResourceScope {
            get { APIExtensionsV1.ResourceScope(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// The kind's versions.
        package var versions: [APIExtensionsV1.CustomResourceDefinitionVersion] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// How objects are converted between versions.
        package var conversion: APIExtensionsV1.CustomResourceConversion? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// Must be false. Use x-kubernetes-preserve-unknown-fields in the schema instead.
        package var preserveUnknownFields: Bool {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
    }

    /// Whether a kind is served.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus
    package struct CustomResourceDefinitionStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 681) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [APIExtensionsV1.CustomResourceDefinitionCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The names that are served. They may differ from those wanted when others have them.
        package var acceptedNames: APIExtensionsV1.CustomResourceDefinitionNames {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The versions in which objects may be stored. None of them may be taken out of versions.
        package var storedVersions: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The generation of the CRD that this status describes.
        package var observedGeneration: Int64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A version of a kind.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion
    package struct CustomResourceDefinitionVersion: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 682) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version's name, such as v1 or v1beta1.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the version is served.
        package var served: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether objects are stored in this version. It is true of just one.
        package var storage: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What objects look like.
        package var schema: APIExtensionsV1.CustomResourceValidation? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The subresources that objects have.
        package var subresources: APIExtensionsV1.CustomResourceSubresources? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Columns of tables besides the name. By default, the age.
        package var additionalPrinterColumns: [APIExtensionsV1.CustomResourceColumnDefinition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Whether clients are warned about the version. false by default.
        package var deprecated: Bool {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The warning, in place of the usual one.
        package var deprecationWarning: String? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Fields that field selectors can name.
        package var selectableFields: [APIExtensionsV1.SelectableField] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
    }

    /// How the number of pods stands in objects.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale
    package struct CustomResourceSubresourceScale: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 683) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Where the number wanted is, under .spec.
        package var specReplicasPath: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the number there is, under .status.
        package var statusReplicasPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Where the pods' selector is, as text, under .status or .spec.
        package var labelSelectorPath: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The subresource status. It has no settings.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceStatus
    package struct CustomResourceSubresourceStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 684) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// The subresources that objects have.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources
    package struct CustomResourceSubresources: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 685) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Parts the writing of status from that of the rest.
        package var status: APIExtensionsV1.CustomResourceSubresourceStatus? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Shows the number of pods in the form of all kinds.
        package var scale: APIExtensionsV1.CustomResourceSubresourceScale? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// What objects look like.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation
    package struct CustomResourceValidation: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 686) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The schema that objects must meet. Fields that it does not name are dropped.
        package var openAPIV3Schema: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// Where there is more to read.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ExternalDocumentation
    package struct ExternalDocumentation: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 687) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What it is.
        package var description: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The address.
        package var url: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Any value of JSON.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSON
    package struct JSON: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 688) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var raw: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A schema in the form of OpenAPI 3. Members whose meaning is not told here have that of JSON Schema.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps
    package struct JSONSchemaProps: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 689) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Not allowed.
        package var id: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The dialect of the schema.
        package var schema: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Not allowed.
        package var ref: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// What the value means, for people.
        package var description: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The type: object, array, string, integer, number or boolean.
        package var type: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The form of the value, such as date-time, int32 or byte. Unknown ones are not checked.
        package var format: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// A heading.
        package var title: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The value that is put in when there is none.
        package var `default`: APIExtensionsV1.JSON? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The largest number allowed.
        package var maximum: Double? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// Whether maximum itself is not allowed.
        package var exclusiveMaximum: Bool {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// The smallest number allowed.
        package var minimum: Double? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Whether minimum itself is not allowed.
        package var exclusiveMinimum: Bool {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// The largest number of characters.
        package var maxLength: Int64? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// The smallest number of characters.
        package var minLength: Int64? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// A regular expression that the text must match.
        package var pattern: String {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
        /// The largest number of items.
        package var maxItems: Int64? {
            get { self.underlying[optional: 16] }
            set { self.underlying[optional: 16] = newValue }
        }
        /// The smallest number of items.
        package var minItems: Int64? {
            get { self.underlying[optional: 17] }
            set { self.underlying[optional: 17] = newValue }
        }
        /// Must be false. Use x-kubernetes-list-type: set instead.
        package var uniqueItems: Bool {
            get { self.underlying[18] }
            set { self.underlying[18] = newValue }
        }
        /// A number that the value must be a multiple of.
        package var multipleOf: Double? {
            get { self.underlying[optional: 19] }
            set { self.underlying[optional: 19] = newValue }
        }
        /// The values allowed.
        package var `enum`: [APIExtensionsV1.JSON] {
            get { self.underlying[list: 20] }
            set { self.underlying[list: 20] = newValue }
        }
        /// The largest number of members.
        package var maxProperties: Int64? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// The smallest number of members.
        package var minProperties: Int64? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
        /// Members that must be there.
        package var required: [String] {
            get { self.underlying[list: 23] }
            set { self.underlying[list: 23] = newValue }
        }
        /// What the items look like.
        package var items: APIExtensionsV1.JSONSchemaPropsOrArray? {
            get { self.underlying[optional: 24] }
            set { self.underlying[optional: 24] = newValue }
        }
        /// Schemas that must all be met.
        package var allOf: [APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[list: 25] }
            set { self.underlying[list: 25] = newValue }
        }
        /// Schemas of which just one must be met.
        package var oneOf: [APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[list: 26] }
            set { self.underlying[list: 26] = newValue }
        }
        /// Schemas of which one must be met.
        package var anyOf: [APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[list: 27] }
            set { self.underlying[list: 27] = newValue }
        }
        /// A schema that must not be met.
        package var not: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 28] }
            set { self.underlying[optional: 28] = newValue }
        }
        /// What each member looks like, by name.
        package var properties: [String: APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[map: 29] }
            set { self.underlying[map: 29] = newValue }
        }
        /// What the members not named look like. Not along with properties.
        package var additionalProperties: APIExtensionsV1.JSONSchemaPropsOrBool? {
            get { self.underlying[optional: 30] }
            set { self.underlying[optional: 30] = newValue }
        }
        /// Not allowed.
        package var patternProperties: [String: APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[map: 31] }
            set { self.underlying[map: 31] = newValue }
        }
        /// Not allowed.
        package var dependencies: [String: APIExtensionsV1.JSONSchemaPropsOrStringArray] {
            get { self.underlying[map: 32] }
            set { self.underlying[map: 32] = newValue }
        }
        /// Not allowed.
        package var additionalItems: APIExtensionsV1.JSONSchemaPropsOrBool? {
            get { self.underlying[optional: 33] }
            set { self.underlying[optional: 33] = newValue }
        }
        /// Not allowed.
        package var definitions: [String: APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[map: 34] }
            set { self.underlying[map: 34] = newValue }
        }
        /// Where there is more to read.
        package var externalDocs: APIExtensionsV1.ExternalDocumentation? {
            get { self.underlying[optional: 35] }
            set { self.underlying[optional: 35] = newValue }
        }
        /// An example of the value.
        package var example: APIExtensionsV1.JSON? {
            get { self.underlying[optional: 36] }
            set { self.underlying[optional: 36] = newValue }
        }
        /// Whether null is allowed. false by default.
        package var nullable: Bool {
            get { self.underlying[37] }
            set { self.underlying[37] = newValue }
        }
        /// Keeps members that the schema does not name.
        package var xKubernetesPreserveUnknownFields: Bool? {
            get { self.underlying[optional: 38] }
            set { self.underlying[optional: 38] = newValue }
        }
        /// Says that the value is an object of the API, with apiVersion, kind and metadata.
        package var xKubernetesEmbeddedResource: Bool {
            get { self.underlying[39] }
            set { self.underlying[39] = newValue }
        }
        /// Allows an integer or a text. type must not be set.
        package var xKubernetesIntOrString: Bool {
            get { self.underlying[40] }
            set { self.underlying[40] = newValue }
        }
        /// Members that tell the items apart. Only with x-kubernetes-list-type: map.
        package var xKubernetesListMapKeys: [String] {
            get { self.underlying[list: 41] }
            set { self.underlying[list: 41] = newValue }
        }
        /// How lists are merged: atomic, the default, set or map.
        package var xKubernetesListType: String? {
            get { self.underlying[optional: 42] }
            set { self.underlying[optional: 42] = newValue }
        }
        /// How objects are merged: granular, the default, or atomic.
        package var xKubernetesMapType: String? {
            get { self.underlying[optional: 43] }
            set { self.underlying[optional: 43] = newValue }
        }
        /// Expressions of CEL that the value must meet.
        package var xKubernetesValidations: [APIExtensionsV1.ValidationRule] {
            get { self.underlying[list: 44] }
            set { self.underlying[list: 44] = newValue }
        }
    }

    /// A schema, or a list of them.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray
    package struct JSONSchemaPropsOrArray: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 690) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var schema: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        package var jSONSchemas: [APIExtensionsV1.JSONSchemaProps] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A schema, or true or false.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool
    package struct JSONSchemaPropsOrBool: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 691) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var allows: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var schema: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A schema, or a list of names.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray
    package struct JSONSchemaPropsOrStringArray: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 692) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var schema: APIExtensionsV1.JSONSchemaProps? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        package var property: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A field that field selectors can name.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.SelectableField
    package struct SelectableField: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 693) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Where in the object the field is, such as .spec.color.
        package var jsonPath: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Names a Service.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ServiceReference
    package struct ServiceReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 694) }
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

    /// An expression that a value must meet.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.ValidationRule
    package struct ValidationRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 695) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The expression of CEL. self is the value, oldSelf the one before the change.
        package var rule: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the client is told when it is false.
        package var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// An expression of CEL for the message. It goes before message.
        package var messageExpression: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The reason in the answer: FieldValueInvalid, the default, FieldValueForbidden, FieldValueRequired or
        /// FieldValueDuplicate.
        package var reason: APIExtensionsV1.FieldValueErrorReason? {
            get { self.underlying[optional: 4].map(APIExtensionsV1.FieldValueErrorReason.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// The member that the answer names, in place of the value itself.
        package var fieldPath: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Whether the rule is evaluated for new values too. oldSelf is then an optional value.
        package var optionalOldSelf: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// How to call a server.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig
    package struct WebhookClientConfig: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 696) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Service to call. Not along with url.
        package var service: APIExtensionsV1.ServiceReference? {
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

    /// A server that converts objects.
    ///
    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.WebhookConversion
    package struct WebhookConversion: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 697) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How to call it.
        package var clientConfig: APIExtensionsV1.WebhookClientConfig? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The versions of ConversionReview that it knows. The first that this server knows as well is used.
        package var conversionReviewVersions: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

}
