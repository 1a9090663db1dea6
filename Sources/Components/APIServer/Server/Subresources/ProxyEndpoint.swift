internal import Core
internal import KubernetesAPI
internal import Logging
internal import NodeTunnel
internal import Transport

/// Passes requests on to pods, to the endpoints of services, and to nodes.
struct ProxyEndpoint: Sendable {
    /// The HTTP methods that are proxied. Not all of them map to an API verb.
    private static let methods: Set<String> = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"]

    let stored: StoredObjects
    let admission: AdmissionChain
    let authorizer: any Authorizer
    let kubelets: KubeletConnections
    let logger: Logger

    /// The destination of a proxied request.
    private struct Location {
        /// An address that was checked, never a name.
        var endpoint: HTTPEndpoint
        var isSecure: Bool
        /// The node with its checked address if the target is its kubelet, which knows this server; otherwise nil.
        var kubelet: (node: CoreV1.Node, address: String)?
    }

    func respond(_ call: ResourceCall) async throws -> ServerResponse {
        guard Self.methods.contains(call.request.method) else { throw StatusError.methodNotAllowed }
        _ = try await ConnectionOptions.admitted(call, by: self.admission)
        guard let target = ProxyTarget(call.name) else {
            throw StatusError.badRequest("invalid \(call.definition.kind.lowercased()) request \"\(call.name)\"")
        }
        let location: Location
        switch call.definition.plural {
        case "pods": location = try await self.pod(target, call)
        case "services": location = try await self.service(target, call)
        default: location = try await self.node(target, call)
        }
        return ServerResponse(
            body: .forwarded { request, response in try await self.forward(request, response, to: location) }
        )
    }

    private func pod(_ target: ProxyTarget, _ call: ResourceCall) async throws -> Location {
        guard let pod = try await self.stored.find(CoreV1.Pod.self, namespace: call.namespace, name: target.name) else {
            throw StatusError.notFound(call.groupResource, target.name)
        }
        let declared = pod.spec.containers.lazy.compactMap { $0.ports.first }.first.map { String($0.containerPort) }
        let isSecure = target.scheme == "https"
        let port = target.port.isEmpty ? declared ?? (isSecure ? "443" : "80") : target.port
        guard let number = UInt16(port) else {
            throw StatusError.badRequest("invalid pod request \"\(call.name)\"")
        }
        let address = try ProxyableAddress.check(pod.status.podIP)
        return Location(endpoint: .tcp(host: address, port: Int(number)), isSecure: isSecure)
    }

    private func service(_ target: ProxyTarget, _ call: ResourceCall) async throws -> Location {
        let name = target.name
        var port = target.port
        if let number = Int32(port) {
            guard let service = try await self.stored.find(CoreV1.Service.self, namespace: call.namespace, name: name)
            else { throw StatusError.notFound(call.groupResource, name) }
            port = try ServiceEndpoints.port(number, of: service).name
        }
        let endpoints = ServiceEndpoints(stored: self.stored)
        let candidates = try await endpoints.readyAddresses(namespace: call.namespace, name: name, port: port) ?? []
        for candidate in candidates.shuffled() {
            guard try await self.isPod(candidate.address, call.namespace) else { continue }
            let address = try ProxyableAddress.check(candidate.address.ip)
            return Location(endpoint: .tcp(host: address, port: candidate.port), isSecure: target.scheme == "https")
        }
        throw ServiceEndpoints.missing(behind: name)
    }

    /// True if an endpoint really is a pod in the Service's namespace. Users write Endpoints, and could otherwise
    /// direct this server anywhere.
    private func isPod(_ endpoint: CoreV1.EndpointAddress, _ namespace: String) async throws -> Bool {
        guard let target = endpoint.targetRef, target.namespace == namespace, let address = IPAddress(endpoint.ip),
            let pod = try await self.stored.find(CoreV1.Pod.self, namespace: namespace, name: target.name)
        else { return false }
        return ([pod.status.podIP] + pod.status.podIPs.map(\.ip)).contains { IPAddress($0) == address }
    }

    private func node(_ target: ProxyTarget, _ call: ResourceCall) async throws -> Location {
        guard let node = try await self.stored.find(CoreV1.Node.self, name: target.name) else {
            throw StatusError.notFound(call.groupResource, target.name)
        }
        try await self.checkMaintenance(call.request, of: node)
        let host = try KubeletConnections.address(of: node)
        let address = try await ProxyableAddress.resolve(host)
        let kubeletPort = KubeletConnections.port(of: node)
        guard let port = target.port.isEmpty ? kubeletPort : UInt16(target.port).map({ Int($0) }) else {
            throw StatusError.badRequest("invalid node request \"\(call.name)\"")
        }
        let isKubelet = port == kubeletPort
        return Location(
            endpoint: .tcp(host: address, port: port),
            isSecure: isKubelet || target.scheme == "https",
            kubelet: isKubelet ? (node, address) : nil
        )
    }

    /// Throws if a request has the header of `NodeMaintenance`, unless an administrator sends it for this node.
    private func checkMaintenance(_ request: ServerRequest, of node: CoreV1.Node) async throws {
        let names = request.headers.all(NodeMaintenance.header)
        guard !names.isEmpty else { return }
        var question = AuthorizationRequest(user: request.user, verb: "*")
        question.group = "*"
        question.resource = "*"
        guard names == [node.metadata.name], try await self.authorizer.decide(question).isAllowed else {
            throw question.forbidden("only an administrator may maintain a node")
        }
    }

    private func forward(
        _ request: HTTPServerRequest,
        _ response: HTTPResponseWriter,
        to location: Location
    ) async throws -> Int {
        let path = ProxyPath(request.head.path)
        if path.isBare, ["GET", "HEAD"].contains(request.head.method) {
            try await response.respond(status: 301, headers: ["location": path.withSlash])
            return 301
        }
        let isUpgrade = UpgradeProxy.upgrade(request.head.headers) != nil
        var kubelet: HTTPClient?
        if let (node, address) = location.kubelet {
            kubelet = try await self.kubelets.client(of: node, at: address, upgrades: isUpgrade)
        }
        let client = try kubelet ?? self.client(location)
        let own = kubelet == nil ? client : nil

        let hosts = ["\(location.endpoint)", request.head.authority]
        do {
            let status = try await UpgradeProxy.forward(
                request,
                response,
                to: client,
                method: request.head.method,
                path: path.rest,
                prepare: { headers in
                    PodStreamEndpoint.removeCredentials(from: &headers)
                    headers.set("x-forwarded-uri", path.whole)
                    // Links can be rewritten only in uncompressed responses.
                    let isPage = headers.all("accept").contains { $0.contains("text/html") }
                    if isPage { headers.remove("accept-encoding") }
                },
                edit: { head in
                    // A proxied server must not set this server's CORS policy.
                    head.headers.removeAll { $0.hasPrefix("access-control-allow-") }
                    guard let target = head.headers.first("location") else { return }
                    head.headers.set("location", path.rewritten(target, hosts: hosts))
                },
                filter: { head in
                    let isPage = head.headers.first("content-type")?.hasPrefix("text/html") == true
                    guard isPage, head.headers.first("content-encoding") == nil else { return nil }
                    return PageLinks { path.rewritten($0, hosts: hosts) }
                }
            )
            await own?.shutdown()
            return status
        } catch {
            await own?.shutdown()
            guard let error = error as? TransportError else { throw error }
            throw StatusError.serviceUnavailable("error trying to reach service: \(error)")
        }
    }

    /// Returns a client for one exchange. As in Kubernetes, the certificates of pods and Services are not verified.
    private func client(_ location: Location) throws -> HTTPClient {
        var options = HTTPClientOptions()
        options.version = .http1
        return try HTTPClient(
            endpoint: location.endpoint,
            tls: location.isSecure ? TLSClientConfiguration(trust: .anyone) : nil,
            options: options,
            logger: self.logger
        )
    }
}

extension ProxyEndpoint {
    /// The parsed name of a proxy target: `name`, `name:port`, `scheme:name:` or `scheme:name:port`.
    struct ProxyTarget: Hashable, Sendable {
        var scheme: String
        var name: String
        /// A number or a name; "" where none is given.
        var port: String

        /// Nil for what is none of these.
        init?(_ text: String) {
            let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
            switch parts.count {
            case 1:
                self.scheme = ""
                self.name = parts[0]
                self.port = ""
            case 2:
                self.scheme = ""
                self.name = parts[0]
                self.port = parts[1]
            case 3:
                self.scheme = parts[0]
                self.name = parts[1]
                self.port = parts[2]
            default: return nil
            }
            guard !self.name.isEmpty, ["", "http", "https"].contains(self.scheme) else { return nil }
        }
    }
}

/// The allowed destinations of proxied requests. A user of `proxy` is not an administrator of the server's host, so
/// loopback and link-local addresses are off limits (Kubernetes' `IsProxyableIP`, `IsProxyableHostname`).
enum ProxyableAddress {
    /// The canonical text of an address that is allowed.
    static func check(_ text: String) throws -> String {
        guard let address = IPAddress(text), address.isGlobalUnicast else {
            throw StatusError.badRequest("address not allowed")
        }
        return address.description
    }

    /// Resolves a host name to an address; all of its addresses must be allowed. The caller must connect to that
    /// address rather than to the name, because the next lookup may give another answer.
    static func resolve(_ host: String, lookups: NameLookups = .shared) async throws -> String {
        if IPAddress(host) != nil { return try Self.check(host) }
        let addresses = try await (try? lookups.addresses(of: host))?.map { try Self.check($0.description) } ?? []
        guard let first = addresses.first else { throw StatusError.badRequest("lookup \(host): no such host") }
        return first
    }
}
