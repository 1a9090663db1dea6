internal import Core
internal import KubernetesAPI
internal import NodeTunnel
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
        if case .tcp(let host, let port)? = try await self.tunnel(to: port, of: service) { return (host, port) }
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

    /// Returns the way to an endpoint through its node's tunnel, if all endpoints are on nodes behind NAT. The pod
    /// network need not reach those, and never reaches the ones on the host's network.
    private func tunnel(to port: Int32, of service: CoreV1.Service) async throws -> HTTPEndpoint? {
        let tunnels = self.stored.servers.tunnels
        guard tunnels.hasNodesBehindNAT else { return nil }
        let candidates = try? await ServiceEndpoints(stored: self.stored).candidates(
            namespace: service.metadata.namespace,
            name: service.metadata.name,
            port: ServiceEndpoints.port(port, of: service).name
        )
        guard let candidates, candidates.allSatisfy({ tunnels.isBehindNAT($0.address.nodeName ?? "") == true }),
            let chosen = candidates.randomElement(), let address = IPAddress(chosen.address.ip)
        else { return nil }
        return try await tunnels.entrance(to: address, port: chosen.port, on: chosen.address.nodeName ?? "")
    }
}
