internal import Core
internal import DesiredObjects
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import NodeConfiguration
internal import Synchronization
internal import Transport

/// The ranges that ServiceCIDRs add to those of `--service-cidr`, for what a node does by range and not by Service.
///
/// State: `Mutex`. Nothing waits for the first list, since the configured ranges are known without it.
final class AddedServiceRanges: Sendable {
    private let known = Mutex<Set<CIDR>>([])

    /// The ranges of the node's IP families, as last seen.
    var ranges: Set<CIDR> { self.known.withLock { $0 } }

    /// Follows the ServiceCIDRs until cancelled, keeping them routable and exempt from HTTP proxies. A range that
    /// overlaps a network in use gets neither.
    func run(_ options: ClusterOptions, client: KubernetesClient, logger: Logger) async throws {
        let informers = SharedInformers(client, logger: logger)
        let objects = try informers.informer(NetworkingV1.ServiceCIDR.self)
        var handled = Set<CIDR>()
        var exempted = Set<CIDR>()
        try await informers.run("service ranges", passingEvery: NodeContext.followInterval) {
            let ranges = Set(objects.list().flatMap(\.ranges)).filter { range in
                options.families.contains(range.family) && !options.serviceRanges.contains { $0.contains(range) }
            }
            self.known.withLock { $0 = ranges }
            do {
                let free = try Self.free(ranges, options, logger: logger)
                if free != exempted {
                    var proxies = options.proxySettings
                    proxies.exempt(free.map(\.description), hosts: [])
                    ProxySettings.current = proxies
                    exempted = free
                }
                handled.formUnion(ranges)
                try await PodBridge(options: options).route(free, dropping: handled.subtracting(free))
                handled = ranges
                logger.succeeded(to: "route the ranges of ServiceCIDRs")
            } catch {
                try Task.checkCancellation()
                logger.failed(to: "route the ranges of ServiceCIDRs", cause: error)
            }
        }
    }

    /// Returns the ranges that overlap neither the machine's networks nor the pods', and reports the others.
    private static func free(_ ranges: Set<CIDR>, _ options: ClusterOptions, logger: Logger) throws -> Set<CIDR> {
        // A CNI provider's links and routes cannot be told from the machine's.
        guard !ranges.isEmpty, !options.hasExternalNetwork else { return ranges }
        var networks = try HostNetworks.readWithoutServices(besides: options, hasStarted: true)
        networks.uses += options.podRanges.map { .init(range: $0, description: "the pod CIDR \($0)") }
        return ranges.filter { range in
            guard let use = networks.use(of: range) else {
                logger.succeeded(to: "use the range of a ServiceCIDR", range.description)
                return true
            }
            let cause = "it overlaps \(use.description); replace the ServiceCIDR by one with a free range"
            logger.failed(to: "use the range of a ServiceCIDR", range.description, cause: cause)
            return false
        }
    }
}
