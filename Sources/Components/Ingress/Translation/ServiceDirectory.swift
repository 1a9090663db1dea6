internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The TCP ports of all Services, indexed once for a pass, so that a lookup does not depend on their number.
struct ServiceDirectory {
    private struct Ports {
        var externalName: String?
        /// The other namespaces whose ExternalNames and `auth-url`s may lead to it, or `*`.
        var guests: Set<String> = []
        var byNumber: [Int: ServiceBackend] = [:]
        var first: Int?
        var byName: [String: ServiceBackend] = [:]
    }

    /// The Services of Gateways. Their endpoints are the proxies, which would pass a connection around without end.
    private var gateways: Set<ObjectKey> = []
    private var services: [ObjectKey: Ports] = [:]
    /// The LoadBalancers at the nodes' addresses, by their TCP ports.
    private var balancers: [Int: ObjectKey] = [:]
    /// The namespaces that have a Service of type ExternalName.
    private(set) var externalNamespaces: Set<String> = []
    private let domain: String

    init(_ world: World, domain: String = IngressSettings().domain) {
        self.domain = domain
        for service in world.list(CoreV1.Service.self) {
            let key = ObjectKey(service.metadata)
            let isAtNodes = BalancerAddressSource(of: service) == .nodes
            var ports = Ports(externalName: service.spec.type == .externalName ? service.spec.externalName : nil)
            ports.guests = HostRequest.Sharing(service.metadata).namespaces
            let wakesOnRequest = service.wakesOnRequest
            for port in service.spec.ports where [.unset, .tcp].contains(port.protocol) {
                var backend = ServiceBackend(namespace: key.namespace, name: key.name, port: port.name)
                if wakesOnRequest {
                    backend.wakeAddress = .init(host: service.spec.clusterIP, port: Int(port.port))
                }
                let target = port.targetPort.intVal > 0 ? port.targetPort.intVal : port.port
                backend.external = ports.externalName.map { .init(host: $0, port: Int(target)) }
                switch port.appProtocol?.lowercased() {
                case "kubernetes.io/h2c", "h2c", "grpc": backend.scheme = .h2c
                case "https", "kubernetes.io/wss": backend.scheme = .https
                default: break
                }
                ports.first = ports.first ?? Int(port.port)
                ports.byNumber[Int(port.port)] = backend
                ports.byName[port.name] = backend
            }
            for port in isAtNodes ? service.ownPorts : [] where [.unset, .tcp].contains(port.protocol) {
                self.balancers[Int(port.port)] = key
            }
            self.services[key] = ports
            if ports.externalName != nil { self.externalNamespaces.insert(key.namespace) }
            if ProxyService.owns(service.metadata) { self.gateways.insert(key) }
        }
    }

    /// Returns the problem if a LoadBalancer Service has the port. A listener there would take its addresses away.
    func conflict(onPort port: Int, at field: String) -> FieldProblem? {
        self.balancers[port].map {
            FieldProblem("PortUnavailable", at: field, "port \(port) is the LoadBalancer \($0)'s")
        }
    }

    /// Finds the first TCP port of a Service.
    func firstBackend(_ key: ObjectKey, at field: String) throws(FieldProblem) -> ServiceBackend {
        try self.backend(key, port: (self.services[key]?.first ?? 80, ""), at: field)
    }

    /// Finds the TCP port of a Service by its number or, without one, its name.
    func backend(
        _ key: ObjectKey,
        port: (number: Int, name: String),
        at field: String
    ) throws(FieldProblem) -> ServiceBackend {
        try self.following(self.declared(key, port: port, at: field), at: field)
    }

    /// Returns the backend for the host and port of a URL, which may be within the cluster.
    func backend(host: String, port: Int, for namespace: String, at field: String) throws(FieldProblem)
        -> ServiceBackend
    {
        let backend = ServiceBackend(namespace: namespace, name: "", port: "", external: .init(host: host, port: port))
        return try self.following(backend, at: field)
    }

    /// Follows an external name through the cluster's DNS, which the nodes' own resolvers do not know.
    private func following(_ first: ServiceBackend, at field: String) throws(FieldProblem) -> ServiceBackend {
        var backend = first
        for _ in 0..<4 {
            guard let external = backend.external else { return backend }
            let labels = external.host.lowercased().split(separator: ".").map { String($0) }
            let host = labels.joined(separator: ".")
            guard IPAddress(host)?.isGlobalUnicast ?? NameRules.dnsSubdomain(host).isEmpty, labels.last != "localhost"
            else {
                let text = "\"\(host.prefix(300))\" must be a DNS name or an address, and not loopback or link-local"
                throw FieldProblem("BackendNotFound", at: field, text)
            }
            backend.external?.host = host
            guard host.hasSuffix(".svc") || host.hasSuffix(".svc." + self.domain) else { return backend }
            guard ["svc", "svc." + self.domain].contains(labels.dropFirst(2).joined(separator: ".")) else {
                throw FieldProblem(
                    "BackendNotFound",
                    at: field,
                    "\"\(host)\" is no Service's name; use NAME.NAMESPACE.svc"
                )
            }
            let key = ObjectKey(namespace: labels[1], name: labels[0])
            // The Service would be reached without the guards of its own Ingresses, and past its NetworkPolicies.
            let isShared = self.services[key]?.guests.isDisjoint(with: [first.namespace, "*"]) == false
            guard key.namespace == first.namespace || isShared else {
                let text =
                    "the Service \(key) needs the annotation \(IngressNames.sharingAnnotation)=\(first.namespace)"
                throw FieldProblem("RefNotPermitted", at: field, text)
            }
            let next = try self.declared(key, port: (external.port, ""), at: field)
            backend.external = next.external ?? .init(host: host, port: external.port, service: "\(key)")
            backend.port = next.port
            backend.wakeAddress = next.wakeAddress
            if next.external == nil { return backend }
        }
        throw FieldProblem("BackendNotFound", at: field, "too many Services of type ExternalName name each other")
    }

    private func declared(
        _ key: ObjectKey,
        port wanted: (number: Int, name: String),
        at field: String
    ) throws(FieldProblem) -> ServiceBackend {
        guard !self.gateways.contains(key) else {
            throw FieldProblem(
                "BackendNotFound",
                at: field,
                "the Service \(key) is a Gateway's, and cannot be a backend"
            )
        }
        guard let ports = self.services[key] else {
            throw FieldProblem("BackendNotFound", at: field, "the Service \(key) does not exist")
        }
        // A Service of type ExternalName need not list its ports.
        if let host = ports.externalName, wanted.number != 0, ports.byNumber[wanted.number] == nil {
            let external = ServiceBackend.External(host: host, port: wanted.number)
            return ServiceBackend(namespace: key.namespace, name: key.name, port: "", external: external)
        }
        guard let backend = wanted.number == 0 ? ports.byName[wanted.name] : ports.byNumber[wanted.number] else {
            let name = wanted.name.nonEmpty ?? "\(wanted.number)"
            throw FieldProblem("BackendNotFound", at: field, "the Service \(key) has no TCP port \(name)")
        }
        return backend
    }
}
