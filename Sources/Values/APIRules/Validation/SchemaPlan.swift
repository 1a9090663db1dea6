internal import KubernetesAPI
internal import Wire

/// The fields that `SchemaRules` checks in one message type, computed once: most need no check.
struct SchemaPlan: Sendable {
    /// An enum field: a string, or a list of strings, that must be one of a set of values.
    struct Words: Sendable {
        var number: Int
        var json: String
        /// Sorted, as messages list them.
        var words: [String]
    }

    /// A field whose messages have rules.
    struct Child: Sendable {
        var number: Int
        /// The field's JSON name; nil for an inline message.
        var json: String?
    }

    var required: [(number: Int, json: String)] = []
    var words: [Words] = []
    var children: [Child] = []
    /// The number of the bytes field that holds raw JSON.
    var rawJSON: Int?

    /// The fields that the published schema requires, but that may be empty strings.
    private static let mayBeEmpty: TextSet = [
        "k8s.io.api.apps.v1.StatefulSetSpec.serviceName", "k8s.io.api.core.v1.HTTPHeader.value",
        "k8s.io.api.core.v1.Sysctl.value", "k8s.io.api.storage.v1.TokenRequest.audience",
        "k8s.io.api.discovery.v1.ForZone.name", "k8s.io.apimachinery.pkg.apis.meta.v1.GroupResource.group",
    ]

    /// The enum fields for which the schema lists only some values. Their kinds have rules of their own.
    private static let incompleteEnums: TextSet = ["k8s.io.api.discovery.v1.EndpointSlice.addressType"]

    /// The messages that other rules validate completely, but report under a different path than their own.
    private static let ruledElsewhere: TextSet = [
        "k8s.io.api.core.v1.DownwardAPIVolumeFile", "k8s.io.api.core.v1.ObjectFieldSelector",
        "k8s.io.api.core.v1.ResourceFieldSelector", "k8s.io.api.core.v1.ServiceAccountTokenProjection",
        "k8s.io.api.core.v1.Taint", "k8s.io.api.core.v1.VolumeMount",
        "k8s.io.api.core.v1.ScopedResourceSelectorRequirement",
        APIExtensionsV1.CustomResourceColumnDefinition.schema.name,
        APIExtensionsV1.CustomResourceSubresourceScale.schema.name, APIExtensionsV1.SelectableField.schema.name,
        APIExtensionsV1.ServiceReference.schema.name,
    ]

    /// The plans of the message types that have rules, or hold messages that do.
    static let all: [MessageSchema: SchemaPlan] = {
        var plans: [MessageSchema: SchemaPlan] = [:]
        for schema in MessageSchema.all {
            if schema.jsonForm?.hasPrefix("raw-json") == true, let field = schema.fields.first {
                plans[schema] = SchemaPlan(rawJSON: field.number)
            }
            guard schema.jsonForm == nil else { continue }
            let plan = Self.ownRules(of: schema)
            if !plan.required.isEmpty || !plan.words.isEmpty { plans[schema] = plan }
        }
        // A type that contains one with rules needs a plan too.
        let schemas = MessageSchema.holders(of: Set(plans.keys))
        for schema in schemas {
            plans[schema, default: SchemaPlan()].children = schema.fieldsInJSONOrder.compactMap { field in
                guard let inner = field.message, schemas.contains(inner) else { return nil }
                return Child(number: field.number, json: field.json)
            }
        }
        return plans
    }()

    private static func ownRules(of schema: MessageSchema) -> SchemaPlan {
        var plan = SchemaPlan()
        guard !Self.ruledElsewhere.contains(schema.name) else { return plan }
        for field in schema.fieldsInJSONOrder {
            guard field.kind == .string, let json = field.json else { continue }
            let name = "\(schema.name).\(field.name)"
            let isText = field.label == .singular && !field.isPointer
            if field.isRequired, isText, !Self.mayBeEmpty.contains(name) { plan.required.append((field.number, json)) }
            if field.isEnumClosed, !Self.incompleteEnums.contains(name) {
                plan.words.append(Words(number: field.number, json: json, words: field.enumValues.sorted()))
            }
        }
        return plan
    }
}
