internal import Documents
internal import KubernetesAPI

/// Reads a stored CustomResourceDefinition. kube-apiserver stores them as `v1beta1`, which it no longer serves, and
/// also reads the `v1` that Martlet writes.
enum StoredDefinition {
    /// The members that `v1beta1` has only once if all versions agree, with their names in a version.
    private static let shared = [
        ("validation", "schema"), ("subresources", "subresources"),
        ("additionalPrinterColumns", "additionalPrinterColumns"), ("selectableFields", "selectableFields"),
    ]

    static func decode(_ bytes: [UInt8]) throws -> Message {
        var json = try JSONParser.parse(bytes)
        if var root = json.object, root["apiVersion"] == "apiextensions.k8s.io/v1beta1" {
            root["apiVersion"] = "apiextensions.k8s.io/v1"
            root["spec"] = .object(Self.converted(spec: root["spec"]?.object ?? [:]))
            json = .object(root)
        }
        var decoder = MessageJSONDecoder()
        return try decoder.decode(json, as: APIExtensionsV1.CustomResourceDefinition.schema)
    }

    private static func converted(spec old: JSONObject) -> JSONObject {
        var spec = old
        let versions = (old["versions"]?.array ?? []).compactMap(\.object)
        spec["versions"] = .array(versions.map { .object(Self.converted(version: $0, of: old)) })
        // The default of `v1beta1` is the opposite of that of `v1`.
        spec["preserveUnknownFields"] = old["preserveUnknownFields"] ?? .bool(true)
        if var conversion = old["conversion"]?.object, let client = conversion["webhookClientConfig"] {
            let reviews: JSONValue = conversion["conversionReviewVersions"] ?? ["v1beta1"]
            conversion["webhook"] = ["clientConfig": client, "conversionReviewVersions": reviews]
            spec["conversion"] = .object(conversion)
        }
        return spec
    }

    private static func converted(version old: JSONObject, of spec: JSONObject) -> JSONObject {
        var version = old
        for (outer, inner) in Self.shared {
            if let value = spec[outer] { version[inner] = value }
        }
        let columns = (version["additionalPrinterColumns"]?.array ?? []).map { old in
            var column = old.object ?? [:]
            column["jsonPath"] = old["JSONPath"]
            return JSONValue.object(column)
        }
        version["additionalPrinterColumns"] = .array(columns)
        return version
    }
}
