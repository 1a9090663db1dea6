internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The TCP ports of all Services, indexed once for a pass, so that a lookup does not depend on their number.
struct ServiceDirectory {
    private struct Ports {
        var isExternalName: Bool
        var byNumber: [Int: ServiceBackend] = [:]
        var byName: [String: ServiceBackend] = [:]
    }

    private var services: [ObjectKey: Ports] = [:]
    /// The LoadBalancers at the nodes' addresses, by their TCP ports.
    private var balancers: [Int: ObjectKey] = [:]

    init(_ world: World) {
        for service in world.list(CoreV1.Service.self) {
            let (key, isAtNodes) = (ObjectKey(service.metadata), BalancerAddressSource(of: service) == .nodes)
            var ports = Ports(isExternalName: service.spec.type == .externalName)
            for port in service.spec.ports where [.unset, .tcp].contains(port.protocol) {
                var backend = ServiceBackend(namespace: key.namespace, name: key.name, port: port.name)
                switch port.appProtocol?.lowercased() {
                case "kubernetes.io/h2c", "h2c", "grpc": backend.scheme = .h2c
                case "https", "kubernetes.io/wss": backend.scheme = .https
                default: break
                }
                (ports.byNumber[Int(port.port)], ports.byName[port.name]) = (backend, backend)
                if isAtNodes, !service.ingressPoints(of: port).isEmpty { self.balancers[Int(port.port)] = key }
            }
            self.services[key] = ports
        }
    }

    /// Returns the problem if a LoadBalancer Service has the port. A listener there would take its addresses away.
    func conflict(onPort port: Int, at field: String) -> FieldProblem? {
        self.balancers[port].map {
            FieldProblem("PortUnavailable", at: field, "port \(port) is the LoadBalancer \($0)'s")
        }
    }

    /// Finds the TCP port of a Service by its number or, without one, its name.
    func backend(
        _ key: ObjectKey,
        port wanted: (number: Int, name: String),
        at field: String
    ) throws(FieldProblem) -> ServiceBackend {
        guard let ports = self.services[key] else {
            throw FieldProblem("BackendNotFound", at: field, "the Service \(key) does not exist")
        }
        guard !ports.isExternalName else {
            throw FieldProblem("BackendNotFound", at: field, "the Service \(key) is an ExternalName, without endpoints")
        }
        guard let backend = wanted.number == 0 ? ports.byName[wanted.name] : ports.byNumber[wanted.number] else {
            let name = wanted.name.nonEmpty ?? "\(wanted.number)"
            throw FieldProblem("BackendNotFound", at: field, "the Service \(key) has no TCP port \(name)")
        }
        return backend
    }
}
