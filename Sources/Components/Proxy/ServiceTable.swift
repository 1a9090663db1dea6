internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Reads a Service and its EndpointSlices as the ports that rules are made for. Pure.
struct ServiceTable {
    /// The label of a Service that another proxy serves.
    private static let proxyNameLabel = "service.kubernetes.io/service-proxy-name"
    /// The predecessor of `spec.loadBalancerSourceRanges`.
    private static let sourceRangesAnnotation = "service.beta.kubernetes.io/load-balancer-source-ranges"
    /// The default session affinity timeout.
    private static let affinitySeconds: Int32 = 10_800
    /// The limit on the table entries of one Service.
    static let entriesMax = 2_000_000

    /// The key that ties a port of a Service to one of a slice.
    private struct PortName: Hashable {
        let name: String
        let transport: ServicePort.TransportProtocol
    }

    /// A slice, and the number that its endpoints have for a port.
    private typealias Target = (slice: DiscoveryV1.EndpointSlice, number: UInt16)

    var nodeName: String
    /// The node's `topology.kubernetes.io/zone`.
    var zone: String?

    /// An upper bound for the table entries of a Service, cheap to compute. Every port is served at every address by
    /// every endpoint, so a small object can ask for more entries than a node has memory for.
    static func entryCount(of service: CoreV1.Service, slices: [DiscoveryV1.EndpointSlice]) -> Int {
        let spec = service.spec
        let addresses = 2 + spec.externalIPs.count + service.status.loadBalancer.ingress.count
        let endpoints = slices.reduce(1) { $0 + $1.endpoints.count }
        return addresses.times(endpoints).plus(Self.sourceRanges(of: service).count).times(spec.ports.count)
    }

    /// Returns the ranges that may reach a load balancer. As in Kubernetes, the annotation is left to the load
    /// balancer, so it counts only for Martlet's own.
    private static func sourceRanges(of service: CoreV1.Service) -> [String] {
        let ranges = service.spec.loadBalancerSourceRanges
        guard ranges.isEmpty, let list = service.metadata.annotations[Self.sourceRangesAnnotation],
            BalancerAddressSource(of: service) != nil
        else { return ranges }
        return list.trimmed.split(separator: ",").map { String($0) }
    }

    /// The ports of a Service, for each of its cluster addresses.
    func ports(of service: CoreV1.Service, slices: [DiscoveryV1.EndpointSlice]) -> [ServicePort] {
        let spec = service.spec
        guard spec.type != .externalName, service.metadata.labels[Self.proxyNameLabel] == nil else { return [] }
        return IPFamily.allCases.flatMap { family -> [ServicePort] in
            // An IPv4-mapped address is ignored, because the API server never allocates one.
            let texts = (spec.clusterIPs.isEmpty ? [spec.clusterIP] : spec.clusterIPs)
                .filter { $0.utf8.contains(UInt8(ascii: ":")) == (family == .ipv6) }
            guard let address = Self.addresses(texts, of: family).first else { return [] }
            return self.ports(of: service, at: address, slices: slices.filter { $0.addressType == family.addressType })
        }
    }

    private func ports(
        of service: CoreV1.Service,
        at address: IPAddress,
        slices: [DiscoveryV1.EndpointSlice]
    ) -> [ServicePort] {
        let spec = service.spec
        let family = address.family
        let idleTime = service.metadata.annotations[CoreV1.Service.wakeAnnotation].flatMap(DurationText.decode)
        let sourceRanges = Self.sourceRanges(of: service)
        let ownRanges = sourceRanges.compactMap { CIDR($0.filter { !$0.isWhitespace }) }
            .filter { $0.family == family && !$0.address.isMapped }
        let externalIPs = spec.externalIPs
        let points = service.ingressPointsByPort
        let targets = Self.targets(in: slices)
        // The ingress controller repeats endpoints to express the weights of a UDPRoute.
        let isWeighted = slices.allSatisfy { $0.manager == "gateway.martlet.io" }
        return spec.ports.compactMap { port in
            guard let transport = ServicePort.TransportProtocol(port.protocol),
                let number = UInt16(exactly: port.port), number > 0
            else { return nil }
            let endpoints = self.endpoints(
                of: targets[PortName(name: port.name, transport: transport)] ?? [],
                family: family
            )
            var result = ServicePort(
                owner: ObjectKey(service.metadata),
                transport: transport,
                port: number,
                clusterAddress: address,
                nodePort: port.nodePort > 0 ? UInt16(exactly: port.nodePort) : nil,
                endpoints: isWeighted ? endpoints : Self.withoutRepeats(endpoints)
            )
            // With `ipMode: Proxy`, the node's own connections must reach the load balancer too.
            let balancerAddresses = points[port.numberAndProtocol, default: []].filter { $0.ipMode != .proxy }.map(\.ip)
            result.externalAddresses = Self.addresses(externalIPs + balancerAddresses, of: family)
            result.sourceRanges = ownRanges
            // Ranges of one family close the other, which kube-proxy would leave open to everybody.
            if !sourceRanges.isEmpty {
                result.guardedAddresses = Self.addresses(balancerAddresses, of: family)
            }
            if spec.sessionAffinity == .clientIP {
                let seconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? Self.affinitySeconds
                result.affinitySeconds = max(seconds, 1)
            }
            result.idleTime = idleTime.map { .nanoseconds($0) }
            result.isInternalTrafficLocal = spec.internalTrafficPolicy == .local
            result.isExternalTrafficLocal = spec.externalTrafficPolicy == .local
            if result.isExternalTrafficLocal, spec.type == .loadBalancer, spec.healthCheckNodePort > 0 {
                result.healthCheckPort = UInt16(exactly: spec.healthCheckNodePort)
            }
            return result
        }
    }

    private static func targets(in slices: [DiscoveryV1.EndpointSlice]) -> [PortName: [Target]] {
        var targets: [PortName: [Target]] = [:]
        for slice in slices {
            for port in slice.ports {
                guard let transport = ServicePort.TransportProtocol(port.protocol ?? .tcp),
                    let number = port.port.flatMap({ UInt16(exactly: $0) })
                else { continue }
                targets[PortName(name: port.name ?? "", transport: transport), default: []].append((slice, number))
            }
        }
        return targets
    }

    /// Returns the ready endpoints and those that are terminating but still serving, sorted.
    private func endpoints(of targets: [Target], family: IPFamily) -> [ServicePort.Endpoint] {
        var found: [ServicePort.Endpoint] = []
        var hints: [(index: Int, hints: DiscoveryV1.EndpointHints?)] = []
        for (slice, number) in targets {
            for endpoint in slice.endpoints {
                let conditions = endpoint.conditions
                let node = endpoint.nodeName
                let isReady = conditions.ready ?? true
                // The addresses of one endpoint are interchangeable: the first stands for them all.
                guard isReady || (conditions.serving == true && conditions.terminating == true),
                    let address = endpoint.addresses.first.flatMap({ Self.address($0, of: family) })
                else { continue }
                var place = ServicePort.Endpoint(address: address, port: number)
                place.isLocal = node == nil || node == self.nodeName
                place.isEnding = !isReady
                if isReady { hints.append((found.count, endpoint.hints)) }
                found.append(place)
            }
        }
        let away =
            Self.hintedAway(from: self.nodeName, hints.map { $0.hints?.forNodes.map(\.name) ?? [] })
            ?? Self.hintedAway(from: self.zone, hints.map { $0.hints?.forZones.map(\.name) ?? [] })
        for (ready, isAway) in zip(hints, away ?? []) { found[ready.index].isHintedAway = isAway }
        return found.sorted()
    }

    private static func withoutRepeats(_ sorted: [ServicePort.Endpoint]) -> [ServicePort.Endpoint] {
        sorted.indices.compactMap { index in
            let isRepeated =
                index > 0 && sorted[index - 1].address == sorted[index].address
                && sorted[index - 1].port == sorted[index].port
            return isRepeated ? nil : sorted[index]
        }
    }

    /// Says for each ready endpoint whether its hints name only other nodes or zones than this one. Returns nil if
    /// these hints do not count: unless every endpoint has some, and one is for this place.
    private static func hintedAway(from place: String?, _ hints: [[String]]) -> [Bool]? {
        guard let place, !hints.contains(where: \.isEmpty) else { return nil }
        let away = hints.map { !$0.contains(place) }
        return away.contains(false) ? away : nil
    }

    private static func addresses(_ texts: [String], of family: IPFamily) -> [IPAddress] {
        var seen: Set<IPAddress> = []
        return texts.compactMap { Self.address($0, of: family) }.filter { seen.insert($0).inserted }
    }

    /// Parses an address, and accepts only global unicast ones whatever the API holds. A rule towards 127.0.0.0/8 would
    /// expose the node's loopback services to everybody.
    private static func address(_ text: String, of family: IPFamily) -> IPAddress? {
        guard let address = IPAddress(text), address.family == family, address.isGlobalUnicast else { return nil }
        return address
    }
}
