internal import KubernetesAPI
internal import Transport

/// Finds where a service's traffic goes, as its endpoints say.
struct ServiceEndpoints: Sendable {
    typealias Candidate = (address: CoreV1.EndpointAddress, port: Int)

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
    func ready(namespace: String, name: String, port: String) async throws -> [(host: String, port: Int)]? {
        try await self.readyAddresses(namespace: namespace, name: name, port: port)?.map { ($0.ip, $1) }
    }

    /// As `ready`, with the object that each address belongs to.
    ///
    /// The Endpoints say the same as the slices where there are both, and are found without a search.
    func readyAddresses(namespace: String, name: String, port: String) async throws -> [Candidate]? {
        var listed: [Candidate]?
        do {
            listed = try await self.candidates(namespace: namespace, name: name, port: port)
            if listed?.isEmpty == false { return listed }
        } catch let error as StatusError where error.reason == .notFound {
            // Its slices may be written by hand.
        }
        let slices = try await self.stored.list(DiscoveryV1.EndpointSlice.self, namespace: namespace)
            .filter { $0.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] == name }
        guard !slices.isEmpty else { return listed }
        return slices.filter { $0.addressType != .fqdn }.flatMap { slice -> [Candidate] in
            guard let number = slice.ports.first(where: { ($0.name ?? "") == port })?.port else { return [] }
            return slice.endpoints.compactMap { endpoint in
                guard endpoint.conditions.ready != false, let ip = endpoint.addresses.first else { return nil }
                let address = CoreV1.EndpointAddress {
                    $0.ip = ip
                    $0.targetRef = endpoint.targetRef
                }
                return (address, Int(number))
            }
        }
    }

    /// All endpoints behind the port of that name in the Service's Endpoints.
    func candidates(namespace: String, name: String, port: String) async throws -> [Candidate] {
        guard let endpoints = try await self.stored.find(CoreV1.Endpoints.self, namespace: namespace, name: name)
        else { throw StatusError.notFound(GroupResource(group: "", resource: "endpoints"), name) }
        return endpoints.subsets.flatMap { subset in
            subset.ports.filter { $0.name == port }.flatMap { port in
                subset.addresses.map { (address: $0, port: Int(port.port)) }
            }
        }
    }

    static func missing(behind service: String) -> StatusError {
        .serviceUnavailable("no endpoints available for service \"\(service)\"")
    }
}
