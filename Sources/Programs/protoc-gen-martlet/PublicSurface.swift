/// The messages that the KubernetesAPI library shows to other packages: the kinds, and all that they are made of.
struct PublicSurface {
    /// Messages with object metadata that only servers use.
    private static let hidden: Set<String> = [
        "APIDiscoveryV2.APIGroupDiscovery", "AuditV1.Policy", "CoreV1.RangeAllocation", "Unstructured.Object",
    ]
    /// Kinds that have no resource of their own.
    private static let unserved: Set<String> = [
        "AuthenticationV1.TokenRequest", "AutoscalingV1.Scale", "MetaV1.PartialObjectMetadata", "PolicyV1.Eviction",
    ]
    /// Messages that clients need although no object holds them.
    private static let others: Set<String> = [
        "MetaV1.APIGroupList", "MetaV1.APIResourceList", "MetaV1.Duration", "MetaV1.Status",
    ]

    /// The protocols of each public message, by its full protobuf name.
    private(set) var protocols: [String: String] = [:]

    init(_ model: SchemaModel) {
        var parts: [String] = []
        for message in model.messages {
            guard let name = model.swiftNames[message.fullName], !Self.hidden.contains(name) else { continue }
            if Self.others.contains(name) { parts.append(message.fullName) }
            guard message.typeMeta, message.metadata == "object" else { continue }
            self.protocols[message.fullName] = Self.unserved.contains(name) ? "APIValue, APIObject" : "BuiltInObject"
            parts += message.fields.map(\.typeName)
        }
        while let name = parts.popLast() {
            guard self.protocols[name] == nil, let part = model.byName[name] ?? model.mapEntries[name] else { continue }
            self.protocols[name] = "APIValue"
            parts += part.fields.map(\.typeName)
        }
    }
}
