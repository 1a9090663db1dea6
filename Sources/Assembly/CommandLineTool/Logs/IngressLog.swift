internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// The access log of an Ingress or a route, of which each node that serves ingress has a part.
struct IngressLog {
    private static let routeKinds = ["HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute"]

    /// The kubelet's name for the object; empty for all requests.
    private let origin: String
    private let session: Session

    /// Returns nil unless `TYPE/NAME` is of a kind that has an access log.
    init?(_ target: String, session: Session) async throws {
        let parts = target.split(separator: "/").map { String($0) }
        guard parts.count == 2 else { return nil }
        let type = parts[0].prefix { $0 != "." }.lowercased()
        guard !["gateway", "gateways", "gtw"].contains(type) else {
            throw CommandError("a Gateway has no log of its own: name one of its routes, such as httproute/NAME")
        }
        self.session = session
        if let kind = Self.routeKinds.first(where: { [$0.lowercased(), $0.lowercased() + "s"].contains(type) }) {
            self.origin = "\(kind):\(session.namespace):\(parts[1]):"
            return
        }
        guard let resource = try? ServedResources.builtIn.resource(named: parts[0]),
            ["Ingress", "IngressClass"].contains(resource.kind)
        else { return nil }
        _ = try await session.get(resource, parts[1])
        self.origin = resource.kind == "Ingress" ? "Ingress:\(session.namespace):\(parts[1]):" : ""
    }

    /// Prints the lines of all ready nodes.
    func show(through logs: MergedLogs, tail: Int?, follows: Bool, ignoresErrors: Bool) async throws {
        let nodes = try await self.session.client.list(CoreV1.Node.self).items.filter(\.status.isReady)
        let sources = nodes.map(\.metadata.name).map { name in
            var request = APIRequest(.get, CoreV1.Node.resource, name: name, subresource: "proxy/ingressLogs")
            request.query = [("origin", self.origin)]
            return MergedLogs.Source(
                id: name,
                prefix: logs.showsSource ? Array("[node/\(name)] ".utf8) : [],
                request: request
            )
        }
        let (positions, failures) = await logs.printPresent(
            of: sources,
            last: tail.flatMap { $0 < 0 ? nil : $0 } ?? .max
        )
        if !ignoresErrors { try failures.filter { ($0 as? StatusError)?.isNotFound != true }.throwAll() }
        guard !positions.isEmpty else {
            throw CommandError("no node has an access log: switch it on with `martlet up --ingress-access-log true`")
        }
        if follows { try await logs.follow(sources.filter { positions[$0.id ?? ""] != nil }, from: positions) }
    }
}
