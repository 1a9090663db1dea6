internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    /// Registers the rows of node and pod metrics.
    static func addMetrics(_ rows: inout Registration) {
        let columns: [TableColumn] = [.objectName(), .quantity("cpu"), .quantity("memory"), .duration("Window")]
        rows.add(MetricsV1.NodeMetrics.self, columns: columns) { metrics, name, _ in
            Self.cells(name, usages: [metrics.usage], window: metrics.window)
        }
        rows.add(MetricsV1.PodMetrics.self, columns: columns) { metrics, name, _ in
            Self.cells(name, usages: metrics.containers.map(\.usage), window: metrics.window)
        }
        rows.share(MetricsV1.NodeMetrics.schema, with: MetricsV1beta1.NodeMetrics.schema)
        rows.share(MetricsV1.PodMetrics.schema, with: MetricsV1beta1.PodMetrics.schema)
    }

    private static func cells(
        _ name: JSONValue,
        usages: [[String: Resource.Quantity]],
        window: MetaV1.Duration
    ) -> [JSONValue] {
        let amounts = ["cpu", "memory"].map { resource in
            usages.reduce(Quantity.zero) { $0 + ($1[resource]?.amount ?? .zero) }
        }
        return [name] + amounts.map { .string($0.description) }
            + [.string(DurationText.encode(nanoseconds: window.duration))]
    }
}
