internal import Core
internal import KubernetesAPI

/// Conversion of the collected usage to metrics API objects.
extension UsageRounds {
    /// A node's `NodeMetrics`; nil while its usage is unknown.
    func metrics(of node: CoreV1.Node, now: Instant) -> Message? {
        guard let usage = self[node.metadata.name]?.node else { return nil }
        return MetricsV1.NodeMetrics {
            $0.metadata = Self.metadata(of: node.metadata, now)
            $0.timestamp = MetaV1.Time(usage.time)
            $0.window = MetaV1.Duration(usage.window)
            $0.usage = usage.quantities
        }.underlying
    }

    /// A running pod's `PodMetrics`; nil until the usage of all its containers is known. Only the pod's own node is
    /// trusted.
    func metrics(of pod: CoreV1.Pod, now: Instant) -> Message? {
        let name = UsageHistory.PodName(namespace: pod.metadata.namespace, name: pod.metadata.name)
        guard pod.status.phase == .running, let containers = self[pod.spec.nodeName]?.containers(of: name),
            // The pod's metrics are only as recent as its oldest container sample.
            let first = containers.map(\.usage).min(by: { $0.time < $1.time })
        else { return nil }
        return MetricsV1.PodMetrics {
            $0.metadata = Self.metadata(of: pod.metadata, now)
            $0.timestamp = MetaV1.Time(first.time)
            $0.window = MetaV1.Duration(first.window)
            $0.containers = containers.map { container in
                MetricsV1.ContainerMetrics {
                    $0.name = container.name
                    $0.usage = container.usage.quantities
                }
            }
        }.underlying
    }

    private static func metadata(of object: MetaV1.ObjectMeta, _ now: Instant) -> MetaV1.ObjectMeta {
        MetaV1.ObjectMeta {
            $0.name = object.name
            $0.namespace = object.namespace
            $0.labels = object.labels
            $0.creationTimestamp = MetaV1.Time(now)
        }
    }
}

extension MetaV1.Duration {
    fileprivate init(_ duration: Duration) {
        self.init()
        self.duration = duration.nanoseconds
    }
}
