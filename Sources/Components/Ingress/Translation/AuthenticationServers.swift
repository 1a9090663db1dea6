internal import Core
internal import KubernetesClient

/// Finds the server behind an `auth-url`.
struct AuthenticationServers {
    private let services: ServiceDirectory
    /// The entries of each host, by the prefixes that enclose their paths.
    private var entries: [HostPattern: [String: [IngressEntry]]] = [:]

    init(entries: [IngressEntry], services: ServiceDirectory) {
        self.services = services
        for entry in entries {
            self.entries[entry.host, default: [:]][HAProxyText.path(entry.path.enclosing), default: []].append(entry)
        }
    }

    /// Returns a Service if the URL names one, or if an Ingress that can be trusted routes it to one. Other hosts are
    /// left to DNS, since any namespace can claim a host that is served outside the cluster.
    func server(at url: HTTPURL, for entry: IngressEntry, field: String) throws(FieldProblem) -> ServiceBackend {
        let namespace = entry.owner.namespace
        let scheme = url.isSecure ? ServiceBackend.Scheme.https : .http
        let host = url.host.isEmpty ? entry.host : .exact(url.host)
        if url.explicitPort == nil, let route = self.route(to: url.pathPrefix, on: host),
            route.owner.namespace == namespace || host == entry.host && host != .any
        {
            guard route.external == nil else {
                throw .unsupported(
                    field,
                    "leads to the Ingress \(route.owner), which has an auth-url itself; add one without for that path"
                )
            }
            let isPlain =
                route.action.filters.isEmpty && route.path.rewrite == nil && route.action.options.redirect == nil
            if isPlain, case .service(let service) = route.action.target { return service }
        }
        guard case .exact(let name) = host else {
            throw .unsupported(
                field,
                "with $host, a rule without an exact host needs a plain path to the service beside it"
            )
        }
        var server = try self.services.backend(host: name, port: url.port, for: namespace, at: field)
        server.scheme = scheme
        return server
    }

    /// Returns the entry that serves a path; nil if there is none, or if that could depend on a regular expression.
    private func route(to path: String, on host: HostPattern) -> IngressEntry? {
        guard path.utf8.count <= 256, !path.contains("$") else { return nil }
        let prefixes = sequence(first: path) { text in text.lastIndex(of: "/").map { String(text[..<$0]) } }
        let candidates = prefixes.compactMap { self.entries[host]?[$0] }
        guard candidates.allSatisfy({ $0.count <= 8 }) else { return nil }
        let possible = candidates.joined().filter {
            $0.pattern != nil || $0.path.match == .exact(path) || $0.path.match == .prefix($0.path.enclosing)
        }
        guard let best = possible.max(by: { $0.path.rank < $1.path.rank }) else { return nil }
        return best.pattern == nil || !best.isGuarded && best.path.match.text == best.path.enclosing ? best : nil
    }
}
