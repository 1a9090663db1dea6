internal import KubernetesAPI
internal import KubernetesClient

/// `kubectl describe ingress`, with the endpoints behind its services.
struct IngressDescription {
    /// A service that the ingress names.
    struct Backend: Sendable {
        /// The Service, or the server's error if it could not be read.
        var service: Result<CoreV1.Service, StatusError>
        var slices: [DiscoveryV1.EndpointSlice]
    }

    var ingress: NetworkingV1.Ingress
    /// The backends, by Service name.
    var backends: [String: Backend]

    /// The services that an ingress names.
    static func services(of ingress: NetworkingV1.Ingress) -> Set<String> {
        let paths = ingress.spec.rules.flatMap { $0.ingressRuleValue.http?.paths ?? [] }
        let backends = paths.map(\.backend) + [ingress.spec.defaultBackend].compactMap { $0 }
        return Set(backends.compactMap { $0.service?.name })
    }

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let metadata = self.ingress.metadata
        let spec = self.ingress.spec
        let balancers = self.ingress.status.loadBalancer.ingress.map { $0.ip.isEmpty ? $0.hostname : $0.ip }
        let fallback = spec.defaultBackend.map(self.text) ?? "<default>"
        out.line(0, "Name:", metadata.name)
        out.pairs("Labels:", metadata.labels)
        out.line(0, "Namespace:", metadata.namespace)
        out.line(0, "Address:", Set(balancers.filter { !$0.isEmpty }).sorted().joined(separator: ","))
        out.line(0, "Ingress Class:", spec.ingressClassName ?? "<none>")
        out.line(0, "Default backend:", fallback)
        if !spec.tls.isEmpty { out.line(0, "TLS:") }
        for entry in spec.tls {
            let hosts = entry.hosts.joined(separator: ",")
            out.line(1, entry.secretName.isEmpty ? "SNI routes \(hosts)" : "\(entry.secretName) terminates \(hosts)")
        }
        out.line(0, "Rules:")
        out.rows(["Host", "Path", "Backends"], [])
        let rules = spec.rules.compactMap { rule in rule.ingressRuleValue.http.map { (rule.host, $0.paths) } }
        for (host, paths) in rules {
            out.line(1, host.isEmpty ? "*" : host, "")
            for path in paths { out.line(2, "", "\(path.path) ", self.text(path.backend)) }
        }
        if rules.isEmpty { out.line(1, "*", "*", fallback) }
        out.annotations(metadata.annotations)
        out.events(events)
        return out.formatted
    }

    private func text(_ backend: NetworkingV1.IngressBackend) -> String {
        if let resource = backend.resource {
            return "APIGroup: \(resource.apiGroup ?? "<none>"), Kind: \(resource.kind), Name: \(resource.name)"
        }
        guard let target = backend.service else { return "" }
        let port = target.port
        let name = "\(target.name):\(port.number == 0 ? port.name : String(port.number))"
        guard let found = self.backends[target.name] else { return name }
        switch found.service {
        case .failure(let error): return "\(name) (<error: \(error.message)>)"
        case .success(let service):
            let named = service.spec.ports.last { $0.port == port.number || !port.name.isEmpty && $0.name == port.name }
            return "\(name) (\(Describing.endpoints(found.slices, port: named?.name ?? "")))"
        }
    }
}
