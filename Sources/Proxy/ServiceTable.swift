internal import Core
package import KubernetesAPI

/// Reads services and their endpoint slices as the ports that rules are made for. Pure.
package enum ServiceTable {
    /// The label that ties a slice to its service.
    package static let serviceNameLabel = "kubernetes.io/service-name"
    /// The default session affinity timeout.
    private static let affinitySeconds: Int32 = 10_800

    /// The ports of all services that have an address of the cluster, in order.
    package static func ports(
        services: [CoreV1.Service],
        slices: [DiscoveryV1.EndpointSlice],
        nodeName: String
    ) -> [ServicePort] {
        let slicesByService = Dictionary(grouping: slices.filter { $0.addressType == "IPv4" }) { slice in
            ObjectName(
                namespace: slice.metadata.namespace,
                name: slice.metadata.labels[Self.serviceNameLabel] ?? ""
            )
        }
        var ports = services.flatMap { service -> [ServicePort] in
            let name = ObjectName(namespace: service.metadata.namespace, name: service.metadata.name)
            return Self.ports(of: service, slices: slicesByService[name] ?? [], nodeName: nodeName)
        }
        Self.removeClaims(from: &ports)
        return ports
    }

    /// External addresses are whatever a service's author writes. They lead nobody away from a cluster address, nor
    /// from where the API server itself listens. Other endpoints are their author's word, too, and take nothing from
    /// others.
    private static func removeClaims(from ports: inout [ServicePort]) {
        guard ports.contains(where: { !$0.externalAddresses.isEmpty }) else { return }
        let clusterAddresses = Set(ports.flatMap(\.clusterAddresses))
        let servers = ports.filter { $0.namespace == "default" && $0.service == "kubernetes" }.flatMap(\.endpoints)
        for index in ports.indices {
            let (number, transport) = (ports[index].port, ports[index].transport)
            func isClaimed(_ address: String) -> Bool {
                clusterAddresses.contains(address)
                    || (transport == .tcp && servers.contains { $0.address == address && $0.port == number })
            }
            ports[index].externalAddresses.removeAll(where: isClaimed)
            ports[index].guardedAddresses.removeAll(where: isClaimed)
        }
    }

    private struct ObjectName: Hashable {
        var namespace: String
        var name: String
    }

    private static func ports(
        of service: CoreV1.Service,
        slices: [DiscoveryV1.EndpointSlice],
        nodeName: String
    ) -> [ServicePort] {
        let spec = service.spec
        guard spec.type != "ExternalName" else { return [] }
        // An IPv4-mapped second address is none that the API server gave out.
        let clusterAddresses = (spec.clusterIPs.isEmpty ? [spec.clusterIP] : spec.clusterIPs)
            .filter { !$0.contains(":") }.compactMap(Self.address)
        guard !clusterAddresses.isEmpty else { return [] }
        // A balancer that is a proxy itself wants the connections that the node makes to it.
        let balancerAddresses = service.status.loadBalancer.ingress.filter { $0.ipMode != "Proxy" }.map(\.ip)
        return spec.ports.compactMap { port in
            guard let transport = ServicePort.TransportProtocol(rawValue: port.protocol.lowercased()) ?? .default(port),
                let number = UInt16(exactly: port.port), number > 0
            else { return nil }
            var result = ServicePort(
                namespace: service.metadata.namespace,
                service: service.metadata.name,
                transport: transport,
                port: number,
                clusterAddresses: clusterAddresses,
                nodePort: port.nodePort > 0 ? UInt16(exactly: port.nodePort) : nil,
                endpoints: Self.endpoints(of: port, transport: transport, slices: slices, nodeName: nodeName)
            )
            result.externalAddresses = (spec.externalIPs + balancerAddresses).compactMap(Self.address)
            result.sourceRanges = spec.loadBalancerSourceRanges.compactMap(Self.network)
            if !result.sourceRanges.isEmpty { result.guardedAddresses = balancerAddresses.compactMap(Self.address) }
            if spec.sessionAffinity == "ClientIP" {
                result.affinitySeconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? Self.affinitySeconds
            }
            result.isInternalTrafficLocal = spec.internalTrafficPolicy == "Local"
            result.isExternalTrafficLocal = spec.externalTrafficPolicy == "Local"
            if result.isExternalTrafficLocal, spec.type == "LoadBalancer", spec.healthCheckNodePort > 0 {
                result.healthCheckPort = UInt16(exactly: spec.healthCheckNodePort)
            }
            return result
        }
    }

    /// The endpoints that are ready, and those that end but still serve.
    private static func endpoints(
        of port: CoreV1.ServicePort,
        transport: ServicePort.TransportProtocol,
        slices: [DiscoveryV1.EndpointSlice],
        nodeName: String
    ) -> [ServicePort.Endpoint] {
        var ready: Set<ServicePort.Endpoint> = []
        var ending: Set<ServicePort.Endpoint> = []
        for slice in slices {
            guard
                let number = slice.ports.first(where: { candidate in
                    (candidate.name ?? "") == port.name
                        && (candidate.protocol ?? "TCP").lowercased() == transport.rawValue
                })?.port.flatMap({ UInt16(exactly: $0) })
            else { continue }
            for endpoint in slice.endpoints {
                // The addresses of one endpoint are interchangeable: the first stands for them all.
                guard let address = endpoint.addresses.first.flatMap(Self.address) else { continue }
                let isLocal = endpoint.nodeName == nil || endpoint.nodeName == nodeName
                let place = ServicePort.Endpoint(address: address, port: number, isLocal: isLocal)
                if endpoint.conditions.ready ?? true {
                    ready.insert(place)
                } else if endpoint.conditions.serving ?? false, endpoint.conditions.terminating ?? false {
                    ending.insert(place)
                }
            }
        }
        let rest = ending.subtracting(ready).map { place in
            var place = place
            place.isEnding = true
            return place
        }
        return (Array(ready) + rest).sorted()
    }

    /// The canonical text of an IPv4 network; nil for others.
    private static func network(_ text: String) -> String? {
        guard let range = CIDR(text.filter { !$0.isWhitespace }), range.address.isIPv4 else { return nil }
        return range.description
    }

    /// The canonical text of an IPv4 address that other machines may reach: nothing else reaches a script, whatever the
    /// API holds. A rule towards 127.0.0.0/8 would open to everybody what listens there for the node alone.
    private static func address(_ text: String) -> String? {
        guard let address = IPAddress(text), address.isIPv4, address.isGlobalUnicast else { return nil }
        return address.description
    }
}

extension ServicePort.TransportProtocol {
    /// TCP for a port that names no protocol.
    fileprivate static func `default`(_ port: CoreV1.ServicePort) -> Self? {
        port.protocol.isEmpty ? .tcp : nil
    }
}
