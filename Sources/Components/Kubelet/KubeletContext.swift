internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Synchronization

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
    /// The UID of the Node object; nil until the kubelet has seen one.
    let nodeUID = Mutex<String?>(nil)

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

    /// The node as events refer to it. Its name stands in for a UID that is not yet known.
    var nodeReference: CoreV1.ObjectReference {
        var reference = CoreV1.ObjectReference(node: self.node.name)
        if let uid = self.nodeUID.withLock({ $0 }) { reference.uid = uid }
        return reference
    }
}
