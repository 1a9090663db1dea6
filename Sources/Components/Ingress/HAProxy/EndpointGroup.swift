internal import Core
internal import KubernetesAPI
internal import Wire

/// The endpoints that one EndpointSlice has for a port of a Service.
///
/// All ports of a slice share one array of addresses, so that reading slices takes no longer than their text is long.
struct EndpointGroup: Sendable {
    var port: Int
    var addresses: [IPAddress]

    /// The endpoints of a Service by the names of its ports: the ready ones, or else those that still serve while they
    /// terminate. A pod with two addresses is one server, so IPv6 counts only where there is no IPv4.
    ///
    /// The API takes any port, and any text as an FQDN. HAProxy would refuse its whole configuration for the one, and
    /// open the node's loopback for the other.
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
            for port in slice.ports where port.protocol ?? "TCP" == "TCP" {
                guard let number = port.port, (1...65_535).contains(number) else { continue }
                let name = port.name ?? ""
                if rank < best[name]?.rank ?? .max { best[name] = (rank, []) }
                guard rank == best[name]?.rank else { continue }
                best[name]?.groups.append(EndpointGroup(port: Int(number), addresses: ranks[rank]))
            }
        }
        return best.mapValues(\.groups)
    }
}
