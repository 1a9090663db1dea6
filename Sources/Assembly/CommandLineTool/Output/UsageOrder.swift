internal import KubernetesAPI

/// By what `top` sorts: the greatest first.
enum UsageOrder: String {
    case cpu, memory

    /// Sorts what is sorted by name; as it is where no order is given.
    static func sorted<T>(_ items: [T], by order: UsageOrder?, _ amounts: (T) -> UsageAmounts) -> [T] {
        switch order {
        case nil: items
        case .cpu: items.sorted { amounts($0).processors.milliValue > amounts($1).processors.milliValue }
        case .memory: items.sorted { amounts($0).memory.value > amounts($1).memory.value }
        }
    }
}
