internal import Documents
internal import KubernetesAPI

/// Fetches discovery from aggregated API servers: aggregated discovery if they support it, otherwise per version.
struct OfferReader: Sendable {
    private static let aggregated = ["v2", "v2beta1"].map {
        "application/json;g=apidiscovery.k8s.io;v=\($0);as=APIGroupDiscoveryList"
    }.joined(separator: ",")

    let servers: AggregatedServers

    /// Fetches an APIService's discovery information and OpenAPI location. Throws when its server does not provide
    /// them.
    func offer(of service: APIRegistrationV1.APIService) async throws -> RemoteVersion.Offer {
        var offer = try await self.resources(of: service)
        let index = try await self.servers.get(try await self.servers.peer(of: service, path: "/openapi/v3"))
        if index.status == 200, let value = try? JSONParser.parse(index.bytes) {
            offer.description = value["paths"]?[String(service.path.dropFirst())]?["serverRelativeURL"]?.string
        }
        // A server's resources count even if it has no usable OpenAPI document.
        let peer = try await self.servers.peer(of: service, path: "/openapi/v2")
        if let document = try? await self.servers.get(peer), document.status == 200,
            let value = try? JSONParser.parse(document.bytes)
        {
            offer.openAPI = OpenAPIPart(value, group: service.spec.group)
        }
        return offer
    }

    private func resources(of service: APIRegistrationV1.APIService) async throws -> RemoteVersion.Offer {
        let peer = try await self.servers.peer(of: service, path: "/apis")
        let answer = try await self.servers.get(peer, accept: Self.aggregated)
        if answer.status == 200, answer.contentType.contains("as=APIGroupDiscoveryList") {
            let list = try APIDiscoveryV2.APIGroupDiscoveryList(json: answer.bytes)
            let group = list.items.first { $0.metadata.name == service.spec.group }
            let version = group?.versions.first { $0.version == service.spec.version }
            return RemoteVersion.Offer(resources: version?.resources ?? [], isStale: version == nil)
        }
        let single = try await self.servers.get(try await self.servers.peer(of: service, path: service.path))
        guard single.status == 200 else {
            throw StatusError.serviceUnavailable("discovery of \(service.path) returned status \(single.status)")
        }
        let list = try MetaV1.APIResourceList(json: single.bytes)
        return RemoteVersion.Offer(resources: Self.converted(list.resources, service.spec))
    }

    /// Converts a flat list of resources and subresources to the form of aggregated discovery.
    static func converted(
        _ resources: [MetaV1.APIResource],
        _ spec: APIRegistrationV1.APIServiceSpec
    ) -> [APIDiscoveryV2.APIResourceDiscovery] {
        func kind(_ resource: MetaV1.APIResource) -> MetaV1.GroupVersionKind {
            MetaV1.GroupVersionKind {
                $0.group = resource.group.isEmpty ? spec.group : resource.group
                $0.version = resource.version.isEmpty ? spec.version : resource.version
                $0.kind = resource.kind
            }
        }
        return resources.filter { !$0.name.contains("/") }.map { resource in
            APIDiscoveryV2.APIResourceDiscovery {
                $0.resource = resource.name
                $0.responseKind = kind(resource)
                $0.scope = resource.namespaced ? .namespaced : .cluster
                $0.singularResource = resource.singularName
                $0.verbs = resource.verbs.items
                $0.shortNames = resource.shortNames
                $0.categories = resource.categories
                $0.subresources = resources.filter { $0.name.hasPrefix(resource.name + "/") }.map { part in
                    APIDiscoveryV2.APISubresourceDiscovery {
                        $0.subresource = String(part.name.dropFirst(resource.name.count + 1))
                        $0.responseKind = kind(part)
                        $0.verbs = part.verbs.items
                    }
                }
            }
        }
    }
}
