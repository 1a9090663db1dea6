internal import KubernetesAPI

/// The resource by which `top` sorts, in descending order.
enum UsageOrder: String {
    case cpu, memory

    /// Sorts items by usage. Without an order they stay as they are, sorted by name.
    static func sorted<T>(_ items: [T], by order: UsageOrder?, _ amounts: (T) -> UsageAmounts) -> [T] {
        switch order {
        case nil: items
        case .cpu: items.sorted { amounts($0).processors.milliValue > amounts($1).processors.milliValue }
        case .memory: items.sorted { amounts($0).memory.value > amounts($1).memory.value }
        }
    }
}
