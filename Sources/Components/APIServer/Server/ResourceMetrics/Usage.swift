internal import Core
internal import KubernetesAPI

/// Resource usage: average CPU over a window, and memory at its end.
struct Usage: Hashable, Sendable {
    /// The end of the window.
    var time: Instant
    var window: Duration
    /// The CPU usage in nanocores.
    var processorNanos: Int64
    var workingSetBytes: Int64

    /// The amounts, as the API shows them.
    var quantities: [String: Resource.Quantity] {
        [
            "cpu": Resource.Quantity(Quantity(nano: self.processorNanos)),
            "memory": Resource.Quantity(Quantity(self.workingSetBytes, format: .binarySI)),
        ]
    }
}
