internal import Documents
internal import KubernetesAPI
internal import Wire

/// A resource that a server serves: what commands need to know of it.
struct ServedResource: Hashable, Sendable {
    var group: String
    var version: String
    var kind: String
    var plural: String
    var singular: String
    var shortNames: [String]
    var categories: [String]
    var isNamespaced: Bool
    /// Empty unless the server has told them.
    var verbs: [String] = []
    /// False if a field `status` is written together with the rest of an object.
    var hasStatusSubresource = true

    var groupVersionKind: GroupVersionKind {
        GroupVersionKind(group: self.group, version: self.version, kind: self.kind)
    }
    var groupVersionResource: GroupVersionResource {
        GroupVersionResource(group: self.group, version: self.version, resource: self.plural)
    }
    /// "pod", "deployment.apps": how kubectl names the kind of an object.
    var objectPrefix: String {
        let name = self.singular.isEmpty ? self.kind.lowercased() : self.singular
        return self.group.isEmpty ? name : "\(name).\(self.group)"
    }
    var isSecret: Bool { self.objectPrefix == "secret" }
    /// "pods", "deployments.apps".
    var groupResource: GroupResource { GroupResource(group: self.group, resource: self.plural) }
    /// "apps/v1, Resource=deployments", as Go writes it.
    var resourceText: String { "\(self.group)/\(self.version), Resource=\(self.plural)" }
    /// "apps/v1, Kind=Deployment".
    var kindText: String { "\(self.group)/\(self.version), Kind=\(self.kind)" }
    /// The type of a built-in kind; nil for others.
    var schema: MessageSchema? { ResourceRegistry.builtIn.resource(of: self.groupVersionKind)?.schema }

    /// Returns the objects of a response, a list or a single object. List items get the `apiVersion` and `kind` they
    /// omit.
    func objects(in answer: JSONValue) -> [JSONValue] {
        guard answer["kind"]?.string?.hasSuffix("List") == true, let items = answer["items"]?.array else {
            return [answer]
        }
        return items.map { item in
            guard var object = item.object else { return item }
            object["apiVersion"] = object["apiVersion"] ?? .string(self.groupVersionKind.apiVersion)
            object["kind"] = object["kind"] ?? .string(self.kind)
            return .object(object)
        }
    }
}

extension ServedResource {
    /// A kind that comes with Kubernetes.
    init(_ definition: ResourceDefinition) {
        self.init(
            group: definition.group,
            version: definition.version,
            kind: definition.kind,
            plural: definition.plural,
            singular: definition.singular,
            shortNames: definition.shortNames,
            categories: definition.categories,
            isNamespaced: definition.isNamespaced
        )
    }

    /// Creates a resource from its discovery entry.
    init(_ found: APIDiscoveryV2.APIResourceDiscovery, group: String, version: String) {
        self.init(
            group: group,
            version: version,
            kind: found.responseKind?.kind ?? "",
            plural: found.resource,
            singular: found.singularResource,
            shortNames: found.shortNames,
            categories: found.categories,
            isNamespaced: found.scope == .namespaced,
            verbs: found.verbs,
            hasStatusSubresource: found.subresources.contains { $0.subresource == "status" }
        )
    }
}
