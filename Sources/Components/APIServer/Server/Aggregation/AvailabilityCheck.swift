internal import Core
internal import KubernetesAPI
internal import Transport

/// Checks whether the server of an APIService can be reached.
struct AvailabilityCheck: Sendable {
    typealias APIService = APIRegistrationV1.APIService

    /// The result of an availability check.
    struct Outcome: Hashable, Sendable {
        var status: MetaV1.ConditionStatus
        var reason: String
        var message: String

        static let local = Outcome(status: .true, reason: "Local", message: "Local APIServices are always available")
        static let passed = Outcome(status: .true, reason: "Passed", message: "all checks passed")
    }

    /// Number of attempts per check, so that one bad endpoint among several does not fail it.
    private static let attempts = 5

    let stored: StoredObjects
    let servers: AggregatedServers

    func outcome(of service: APIService) async -> Outcome {
        guard let reference = service.spec.service else { return .local }
        if let failure = await self.failure(reference) { return failure }
        return await self.ask(service)
    }

    /// Any problem with the backing Service and its endpoints, as recorded in the API.
    private func failure(_ reference: APIRegistrationV1.ServiceReference) async -> Outcome? {
        let name = reference.name
        let namespace = reference.namespace
        let shown = "service/\(name) in \(GoSyntax.quoted(namespace))"
        let found: CoreV1.Service?
        do {
            found = try await self.stored.find(CoreV1.Service.self, namespace: namespace, name: name)
        } catch {
            return Outcome(
                status: .unknown,
                reason: "ServiceAccessError",
                message: "\(shown) cannot be checked due to: \(error)"
            )
        }
        guard let service = found else {
            return Outcome(status: .false, reason: "ServiceNotFound", message: "\(shown) is not present")
        }
        guard service.spec.type == .clusterIP else { return nil }
        let number = reference.port ?? 443
        guard let port = try? ServiceEndpoints.port(number, of: service) else {
            return Outcome(
                status: .false,
                reason: "ServicePortError",
                message: "\(shown) is not listening on port \(number)"
            )
        }
        let endpoints: [(host: String, port: Int)]?
        do {
            endpoints = try await ServiceEndpoints(stored: self.stored)
                .ready(namespace: namespace, name: name, port: port.name)
        } catch {
            return Outcome(
                status: .unknown,
                reason: "EndpointsAccessError",
                message: "\(shown) cannot be checked due to: \(error)"
            )
        }
        guard let endpoints else {
            let text = "cannot find endpointslices for \(shown)"
            return Outcome(status: .false, reason: "EndpointsNotFound", message: text)
        }
        guard endpoints.isEmpty else { return nil }
        let text = "endpointslices for \(shown) have no addresses with port name \(GoSyntax.quoted(port.name))"
        return Outcome(status: .false, reason: "MissingEndpoints", message: text)
    }

    private func ask(_ service: APIService) async -> Outcome {
        let failure = await withTaskGroup(of: String?.self) { group in
            for _ in 0..<Self.attempts { group.addTask { await self.failure(of: service) } }
            // None is cancelled after the first success, since the server would log an error for each.
            var failures: [String] = []
            for await case let failure? in group { failures.append(failure) }
            return failures.count == Self.attempts ? failures.last : nil
        }
        return failure.map { Outcome(status: .false, reason: "FailedDiscoveryCheck", message: $0) } ?? .passed
    }

    /// Requests the group version's discovery document. Returns the failure, or nil on success.
    private func failure(of service: APIService) async -> String? {
        let peer: RemoteServers.Peer
        do {
            peer = try await self.servers.peer(of: service, path: service.path)
        } catch {
            return "\(StatusResponse.status(of: error).message)"
        }
        let url = "https://\(peer.url.endpoint)\(service.path)"
        do {
            let answer = try await self.servers.get(peer)
            guard !(200..<300).contains(answer.status) else { return nil }
            return "failing or missing response from \(url): bad status from \(url): \(answer.status)"
        } catch {
            return "failing or missing response from \(url): Get \"\(url)\": \(error)"
        }
    }
}

extension APIRegistrationV1.APIService {
    /// The URL path of the group version.
    var path: String { "/apis/\(self.spec.group)/\(self.spec.version)" }
}
