internal import Core
internal import KubernetesAPI
internal import Wire

/// The endpoints that one EndpointSlice has for a port of a Service.
///
/// All ports of a slice share one array of addresses, so that reading slices takes no longer than their text is long.
struct EndpointGroup: Sendable {
    var port: Int
    var addresses: [IPAddress]
    var isReady = true

    /// Returns a Service's groups, or its cluster IP if it wakes on request and has no ready endpoint.
    static func waking(_ service: ServiceBackend, unless groups: [EndpointGroup]) -> [EndpointGroup] {
        guard let wake = service.wakeAddress, !groups.contains(where: \.isReady), let address = IPAddress(wake.host)
        else { return groups }
        return [EndpointGroup(port: wake.port, addresses: [address])]
    }

    /// Returns a Service's endpoints by port name: the ready ones, or else those that are terminating but still
    /// serving. A pod with two addresses is one server, so IPv6 is used only if there is no IPv4.
    ///
    /// The API accepts any port, and any text as an FQDN, so both are checked. A bad port would make HAProxy reject its
    /// whole configuration, and an FQDN could expose the node's loopback.
    static func byPort(in slices: [DiscoveryV1.EndpointSlice]) -> [String: [EndpointGroup]] {
        var best: [String: (rank: Int, groups: [EndpointGroup])] = [:]
        for slice in slices {
            var ranks = [[IPAddress]](repeating: [], count: 4)
            for endpoint in slice.endpoints {
                let isReady = endpoint.conditions.ready != false
                guard isReady || endpoint.conditions.serving == true,
                    let address = endpoint.addresses.first.flatMap({ IPAddress($0) }), address.isGlobalUnicast
                else { continue }
                ranks[(isReady ? 0 : 2) + (address.isIPv4 ? 0 : 1)].append(address)
            }
            guard let rank = ranks.firstIndex(where: { !$0.isEmpty }) else { continue }
            for port in slice.ports where port.protocol ?? .tcp == .tcp {
                guard let number = port.port, (1...65_535).contains(number) else { continue }
                let name = port.name ?? ""
                if rank < best[name]?.rank ?? .max { best[name] = (rank, []) }
                guard rank == best[name]?.rank else { continue }
                best[name]?.groups.append(EndpointGroup(port: Int(number), addresses: ranks[rank], isReady: rank < 2))
            }
        }
        return best.mapValues(\.groups)
    }
}
