internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The backends of UDPRoutes. HAProxy does not carry UDP, so their endpoints become those of the Gateway's Service,
/// and the service proxy forwards the datagrams.
struct UDPBackends {
    /// The number of entries among which a listener's weights are divided, and so the most endpoints that it uses.
    private static let slots = 200

    /// The names of the Services' UDP ports, by their numbers.
    private var ports: [ObjectKey: [Int: String]] = [:]
    private var slices: [ObjectKey: [DiscoveryV1.EndpointSlice]] = [:]

    init(_ world: World) {
        for service in world.list(CoreV1.Service.self) where !ProxyService.owns(service.metadata) {
            for port in service.spec.ports where port.protocol == .udp && service.spec.type != .externalName {
                self.ports[ObjectKey(service.metadata), default: [:]][Int(port.port)] = port.name
            }
        }
        for slice in world.list(DiscoveryV1.EndpointSlice.self) {
            guard let name = slice.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] else { continue }
            self.slices[ObjectKey(namespace: slice.metadata.namespace, name: name), default: []].append(slice)
        }
    }

    /// Finds the UDP port of a Service.
    func backend(_ key: ObjectKey, port: Int, at field: String) throws(FieldProblem) -> ServiceBackend {
        guard let name = self.ports[key]?[port] else {
            throw FieldProblem("BackendNotFound", at: field, "there is no Service \(key) with the UDP port \(port)")
        }
        return ServiceBackend(namespace: key.namespace, name: key.name, port: name)
    }

    /// Returns the ready endpoints of a rule by their ports. Weights are expressed by repeating endpoints.
    func endpoints(of rule: RoutingRule, family: IPFamily) -> [Int32: [DiscoveryV1.Endpoint]] {
        let choices = rule.choices.filter { $0.weight > 0 }
        let total = choices.reduce(0) { $0 + $1.weight }
        var result: [Int32: [DiscoveryV1.Endpoint]] = [:]
        for choice in choices {
            guard case .service(let backend) = choice.action.target else { continue }
            let ready = self.endpoints(of: backend, family: family)
            let count = choices.count == 1 || ready.isEmpty ? ready.count : max(Self.slots * choice.weight / total, 1)
            for (port, endpoint) in (0..<count).map({ ready[$0 % ready.count] }) {
                result[port, default: []].append(endpoint)
            }
        }
        return result
    }

    private func endpoints(of backend: ServiceBackend, family: IPFamily) -> [(Int32, DiscoveryV1.Endpoint)] {
        var found: [(Int32, DiscoveryV1.Endpoint)] = []
        for slice in self.slices[ObjectKey(namespace: backend.namespace, name: backend.name)] ?? [] {
            guard slice.addressType == family.addressType,
                let port = slice.ports.first(where: { $0.name ?? "" == backend.port && $0.protocol == .udp })?.port
            else { continue }
            for endpoint in slice.endpoints where endpoint.conditions.ready != false {
                guard found.count < Self.slots else { return found }
                let bare = DiscoveryV1.Endpoint {
                    $0.addresses = Array(endpoint.addresses.prefix(1))
                    $0.nodeName = endpoint.nodeName
                    $0.conditions.ready = true
                }
                found.append((port, bare))
            }
        }
        return found
    }
}
