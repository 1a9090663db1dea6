internal import Documents
internal import KubernetesAPI
internal import Wire

/// API warnings for CustomResourceDefinitions.
enum DefinitionWarnings {
    /// Names the formats that are not checked, unless the old definition had them already.
    static func texts(of definition: Message, from old: Message?) -> [String] {
        let formats = Self.unrecognizedFormats(definition)
        guard !formats.isEmpty else { return [] }
        let known = TextSet(old.map(Self.unrecognizedFormats) ?? [])
        return formats.filter { !known.contains($0) }.map { "unrecognized format \(GoSyntax.quoted($0))" }
    }

    private static func unrecognizedFormats(_ definition: Message) -> [String] {
        let versions = definition.jsonValue["spec"]?["versions"]?.array ?? []
        return versions.compactMap { $0["schema"]?["openAPIV3Schema"] }.flatMap(SchemaFormat.unrecognized)
    }
}
