internal import KubernetesAPI
internal import Transport

/// Finds where a service is reached from this server.
struct ServiceResolver: Sendable {
    let stored: StoredObjects
    /// True if the Service's endpoints are used rather than its cluster IP, which needs a service proxy on this
    /// machine.
    let usesEndpoints: Bool

    func location(namespace: String, name: String, port: Int32) async throws -> (host: String, port: Int) {
        guard let service = try await self.stored.find(CoreV1.Service.self, namespace: namespace, name: name) else {
            throw StatusError.notFound(GroupResource(group: "", resource: "service"), name)
        }
        if service.spec.type == .externalName { return (service.spec.externalName, Int(port)) }
        if self.usesEndpoints {
            let port = try ServiceEndpoints.port(port, of: service)
            return try await ServiceEndpoints(stored: self.stored)
                .choose(namespace: namespace, name: name, port: port.name)
        }
        guard service.spec.clusterIP != "None" else {
            throw StatusError.serviceUnavailable("cannot route to service with ClusterIP \"None\"")
        }
        return (service.spec.clusterIP, Int(try ServiceEndpoints.port(port, of: service).port))
    }
}
