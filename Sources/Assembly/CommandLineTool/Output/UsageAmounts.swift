internal import KubernetesAPI

/// CPU and memory usage.
struct UsageAmounts: Hashable, Sendable {
    var processors = Quantity.zero
    var memory = Quantity.zero

    init() {}

    /// Reads the amounts that the API gives by resource.
    init(_ usage: [String: Resource.Quantity]) {
        self.processors = usage["cpu"]?.amount ?? .zero
        self.memory = usage["memory"]?.amount ?? .zero
    }

    /// The total usage of a pod's containers.
    init(sumOf containers: [MetricsV1.ContainerMetrics]) {
        self = containers.reduce(UsageAmounts()) { $0 + UsageAmounts($1.usage) }
    }

    static func + (left: UsageAmounts, right: UsageAmounts) -> UsageAmounts {
        var sum = left
        sum.processors += right.processors
        sum.memory += right.memory
        return sum
    }

    /// `250m`, `12Mi`.
    var cells: [String] { ["\(self.processors.milliValue)m", "\(self.memory.value / (1 << 20))Mi"] }

    /// Returns each amount, followed by its percentage of what is available.
    func cells(of available: [String: Resource.Quantity]) -> [String] {
        let shares = [("cpu", self.processors), ("memory", self.memory)].map { resource, amount -> [String] in
            guard let whole = available[resource]?.amount else { return [] }
            let share = whole.isZero ? 0 : Double(amount.milliValue) / Double(whole.milliValue) * 100
            return ["\(Int64(exactly: share.rounded(.towardZero)) ?? .max)%"]
        }
        return zip(self.cells, shares).flatMap { [$0] + $1 }
    }
}
