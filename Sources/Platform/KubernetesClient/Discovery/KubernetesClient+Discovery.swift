extension KubernetesClient {
    /// Asks the server for all of its resources in all versions. The versions that it prefers come first.
    ///
    /// This needs aggregated discovery, which Kubernetes has had since version 1.27.
    /// - Throws: `StatusError` if the server rejects the request, `JSONError` if its response is not a discovery
    ///   document, and ``ClientError`` if there is no response.
    public func discover() async throws -> [ServedResource] {
        async let core = self.discovery(at: "/api")
        async let groups = self.discovery(at: "/apis")
        return try await ServedResources([core, groups]).resources
    }

    /// Returns the dynamic client for a resource that ``discover()`` has found.
    public func resource(_ served: ServedResource) -> ResourceClient<DynamicObject> {
        ResourceClient(client: self.inJSON, resource: served.groupVersionResource, isNamespaced: served.isNamespaced)
    }

    /// Finds a resource by discovery, and returns its dynamic client.
    /// - Parameter name: Any name that kubectl takes, such as `deploy`, `Deployment` or `deployments.v1.apps`.
    /// - Throws: ``ClientError`` with the code `unknownResource` if the server has no such resource.
    public func resource(named name: String) async throws -> ResourceClient<DynamicObject> {
        guard let served = try await ServedResources(resources: self.discover()).first(named: name) else {
            throw ClientError(.unknownResource, "the server doesn't have a resource type \"\(name)\"")
        }
        return self.resource(served)
    }

    /// Finds the resource of a kind by discovery, and returns its dynamic client.
    /// - Throws: ``ClientError`` with the code `unknownResource` if the server has no such kind.
    public func resource(of kind: GroupVersionKind) async throws -> ResourceClient<DynamicObject> {
        guard let served = try await ServedResources(resources: self.discover()).resource(of: kind) else {
            throw ClientError(
                .unknownResource,
                "no matches for kind \"\(kind.kind)\" in version \"\(kind.apiVersion)\""
            )
        }
        return self.resource(served)
    }

    func discovery(at path: String) async throws -> APIDiscoveryV2.APIGroupDiscoveryList {
        var request = APIRequest(path: path)
        request.accept = ["v2", "v2beta1"].map {
            "application/json;g=apidiscovery.k8s.io;v=\($0);as=APIGroupDiscoveryList"
        }
        .joined(separator: ",")
        return try await .init(json: self.jsonText(request))
    }
}
