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
        let ready = try await self.ready(namespace: namespace, name: name, port: port)
        guard let choice = ready?.randomElement() else { throw Self.missing(behind: name) }
        return choice
    }

    /// The ready endpoints behind the port of that name; nil if the Service has neither Endpoints nor EndpointSlices.
    /// The Endpoints say the same as the slices where there are both, and are found without a search.
    func ready(namespace: String, name: String, port: String) async throws -> [(host: String, port: Int)]? {
        var listed: [(host: String, port: Int)]?
        do {
            listed = try await self.candidates(namespace: namespace, name: name, port: port).map { ($0.ip, $1) }
            if listed?.isEmpty == false { return listed }
        } catch let error as StatusError where error.reason == .notFound {
            // Its slices may be written by hand.
        }
        let slices = try await self.stored.list(DiscoveryV1.EndpointSlice.self, namespace: namespace)
            .filter { $0.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] == name }
        guard !slices.isEmpty else { return listed }
        return slices.filter { $0.addressType != .fqdn }.flatMap { slice -> [(host: String, port: Int)] in
            guard let number = slice.ports.first(where: { ($0.name ?? "") == port })?.port else { return [] }
            let hosts = slice.endpoints.filter { $0.conditions.ready != false }.compactMap(\.addresses.first)
            return hosts.map { ($0, Int(number)) }
        }
    }

    /// All endpoints behind the port of that name in the Service's Endpoints.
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
