internal import Core
internal import Linux
internal import Logging

/// The kubelet's configuration, node, runtime and clock. Every part of the kubelet may use it, so it must not refer to
/// any of them.
final class KubeletContext: Sendable {
    let cri: CRIClient
    let configuration: Kubelet.Configuration
    let node: NodeFacts
    let system: any SystemCalls
    let clock: any WallClock
    let logger: Logger
    /// The metrics of the page `/metrics`.
    let metrics: MetricRegistry
    let counters: KubeletCounters

    init(
        cri: CRIClient,
        configuration: Kubelet.Configuration,
        node: NodeFacts,
        system: any SystemCalls,
        clock: any WallClock,
        logger: Logger,
        metrics: MetricRegistry = MetricRegistry()
    ) {
        self.cri = cri
        self.configuration = configuration
        self.node = node
        self.system = system
        self.clock = clock
        self.logger = logger
        self.metrics = metrics
        self.counters = KubeletCounters(in: metrics)
    }
}
