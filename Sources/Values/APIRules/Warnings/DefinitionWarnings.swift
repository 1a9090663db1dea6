internal import Documents
internal import KubernetesAPI
internal import Wire

/// API warnings for CustomResourceDefinitions.
enum DefinitionWarnings {
    /// Names the parts of the schemas that have no effect, unless the old definition had them already.
    static func texts(of definition: Message, from old: Message?) -> [String] {
        let texts = Self.all(of: definition)
        guard !texts.isEmpty else { return [] }
        let known = TextSet(old.map(Self.all) ?? [])
        return texts.filter { !known.contains($0) }
    }

    private static func all(of definition: Message) -> [String] {
        let versions = definition.jsonValue["spec"]?["versions"]?.array ?? []
        let schemas = versions.compactMap { $0["schema"]?["openAPIV3Schema"] }
        let formats = schemas.flatMap(SchemaFormat.unrecognized).map { "unrecognized format \(GoSyntax.quoted($0))" }
        let types = schemas.flatMap(Self.itemTypesOfSets)
        let sets = ["array", "object"].filter { types.contains($0) }.map { type in
            "x-kubernetes-list-type: set for items of type \"\(type)\" is not supported by server-side apply or CEL "
                + "validation rules"
        }
        return formats + sets
    }

    private static func itemTypesOfSets(in schema: JSONValue) -> [String] {
        let inner = schema.innerSchemas.flatMap(Self.itemTypesOfSets)
        guard schema["x-kubernetes-list-type"] == "set", let type = schema["items"]?["type"]?.string else {
            return inner
        }
        return inner + [type]
    }
}
