internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import Synchronization
internal import Transport

/// The ranges that ServiceCIDRs add to those of `--service-cidr`, for what a node does by range and not by Service.
///
/// State: `Mutex`. Nothing waits for the first list, because an API server of 1.32 has no ServiceCIDRs.
final class AddedServiceRanges: Sendable {
    private let known = Mutex<Set<CIDR>>([])

    /// The ranges of the node's IP families, as last seen.
    var ranges: Set<CIDR> { self.known.withLock { $0 } }

    /// Follows the ServiceCIDRs until cancelled, keeping them routable and exempt from HTTP proxies.
    func run(_ options: ClusterOptions, client: KubernetesClient, logger: Logger) async throws {
        let informers = SharedInformers(client, logger: logger)
        let objects = try informers.informer(NetworkingV1.ServiceCIDR.self)
        var routed: Set<CIDR> = []
        try await informers.run(passingEvery: NodeComponents.followInterval) {
            let ranges = Set(objects.list().flatMap(\.ranges)).filter { range in
                options.families.contains(range.family) && !options.serviceRanges.contains { $0.contains(range) }
            }
            if ranges != self.ranges {
                self.known.withLock { $0 = ranges }
                var proxies = options.proxySettings
                proxies.exempt(ranges.map(\.description), hosts: [])
                ProxySettings.current = proxies
            }
            do {
                try await PodBridge(options: options).route(ranges, dropping: routed.subtracting(ranges))
                routed = ranges
                logger.succeeded(to: "route the ranges of ServiceCIDRs")
            } catch {
                try Task.checkCancellation()
                logger.failed(to: "route the ranges of ServiceCIDRs", cause: error)
            }
        }
    }
}
