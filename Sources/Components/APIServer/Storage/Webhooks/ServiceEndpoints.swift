internal import KubernetesAPI
internal import Transport

/// Finds where a service's traffic goes, as its endpoints say.
struct ServiceEndpoints: Sendable {
    let stored: StoredObjects

    /// Returns the Service's port with this number.
    static func port(_ number: Int32, of service: CoreV1.Service) throws -> CoreV1.ServicePort {
        guard let found = service.spec.ports.first(where: { $0.port == number }) else {
            throw StatusError.serviceUnavailable(
                "no service port \(number) found for service \"\(service.metadata.name)\""
            )
        }
        return found
    }

    /// One of the endpoints behind the port of that name.
    func choose(namespace: String, name: String, port: String) async throws -> (host: String, port: Int) {
        let candidates = try await self.candidates(namespace: namespace, name: name, port: port)
        guard let choice = candidates.randomElement() else { throw Self.missing(behind: name) }
        return (host: choice.address.ip, port: choice.port)
    }

    /// All endpoints behind the port of that name.
    func candidates(
        namespace: String,
        name: String,
        port: String
    ) async throws -> [(address: CoreV1.EndpointAddress, port: Int)] {
        guard let endpoints = try await self.stored.find(CoreV1.Endpoints.self, namespace: namespace, name: name)
        else { throw StatusError.notFound(GroupResource(group: "", resource: "endpoints"), name) }
        return endpoints.subsets.flatMap { subset in
            subset.ports.filter { $0.name == port }.flatMap { port in
                subset.addresses.map { (address: $0, port: Int(port.port)) }
            }
        }
    }

    /// - Parameter service: the Service's name as it was requested.
    static func missing(behind service: String) -> StatusError {
        .serviceUnavailable("no endpoints available for service \"\(service)\"")
    }
}
