internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A cache of complete Gateway API objects. Informers have only the metadata of custom resources, which shows which
/// objects must be read again.
struct GatewayCache {
    /// The number of changed objects of a kind above which one list is cheaper than a get for each.
    private static let getsMax = 16

    /// The kinds that are served.
    let resources: [GatewayKind: GroupVersionResource]
    private var documents: [GatewayKind: [ObjectKey: GatewayDocument]] = [:]

    init(resources: [GatewayKind: GroupVersionResource]) { self.resources = resources }

    /// The documents for the objects that the informers have seen.
    mutating func read(_ world: World, client: KubernetesClient) async throws -> [GatewayDocument] {
        for (kind, resource) in self.resources {
            let store = world[resource]
            var known = (self.documents[kind] ?? [:]).filter { key, document in
                store[key].map { ($0[1] as MetaV1.ObjectMeta).resourceVersion } == document.metadata.resourceVersion
            }
            let stale = store.keys.filter { known[$0] == nil }
            for json in try await Self.fetch(stale, of: resource, client: client) {
                let document = try GatewayDocument(kind, json: json)
                known[document.key] = document
            }
            self.documents[kind] = known
        }
        return self.documents.values.flatMap(\.values)
    }

    /// Replaces an object's status, unless the object has changed since it was read.
    func write(status: JSONValue, of document: GatewayDocument, client: KubernetesClient) async throws {
        guard let resource = self.resources[document.kind], var object = document.json.object else { return }
        object["status"] = status
        let key = document.key
        var request = APIRequest(
            .update,
            resource,
            namespace: key.namespace.nonEmpty,
            name: key.name,
            subresource: "status"
        )
        request.setBody(json: .object(object))
        _ = try await client.json(request)
    }

    private static func fetch(
        _ keys: [ObjectKey],
        of resource: GroupVersionResource,
        client: KubernetesClient
    ) async throws -> [JSONValue] {
        guard keys.count <= Self.getsMax else {
            return try await client.json(APIRequest(.list, resource))["items"]?.array ?? []
        }
        var found: [JSONValue] = []
        for key in keys {
            do {
                found.append(
                    try await client.json(APIRequest(.get, resource, namespace: key.namespace.nonEmpty, name: key.name))
                )
            } catch let error as StatusError where error.isNotFound {
                // The object was deleted, and the informer is about to report that.
            }
        }
        return found
    }
}
