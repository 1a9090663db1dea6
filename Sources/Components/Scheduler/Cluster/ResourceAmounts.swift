internal import KubernetesAPI
internal import Wire

/// Amounts of the resources that every node has. It holds no references, so that a pass over all nodes only reads.
///
/// Single amounts are cut off at 2⁵², and sums wrap: subtracting what was added always gives back what was there.
struct StandardAmounts: Hashable, Sendable {
    var milliCPU: Int64 = 0
    var memoryBytes: Int64 = 0
    var storageBytes: Int64 = 0
    var pods: Int64 = 0

    mutating func add(_ other: StandardAmounts, times: Int64 = 1) {
        self.milliCPU &+= other.milliCPU &* times
        self.memoryBytes &+= other.memoryBytes &* times
        self.storageBytes &+= other.storageBytes &* times
        self.pods &+= other.pods &* times
    }

    subscript(resource: StandardResource) -> Int64 {
        switch resource {
        case .cpu: self.milliCPU
        case .memory: self.memoryBytes
        case .storage: self.storageBytes
        }
    }
}

/// A resource of `StandardAmounts` that containers request.
enum StandardResource: String, Sendable {
    case cpu, memory
    case storage = "ephemeral-storage"
}

/// A resource list in numbers.
struct ResourceAmounts: Hashable, Sendable {
    private static let amountMax: Int64 = 1 << 52

    var standard = StandardAmounts()
    /// Extended resources and huge pages, by name.
    var extended: [String: Int64] = [:]

    init() {}

    init(_ list: [String: Resource.Quantity]) { self.set(list) }

    /// Replaces the amounts of the listed resources.
    mutating func set(_ list: [String: Resource.Quantity]) {
        for (name, quantity) in list {
            let exact = name == "cpu" ? quantity.amount.milliValue : quantity.amount.value
            // The amounts in a status are not validated, and may be negative.
            let amount = max(0, min(exact, Self.amountMax))
            switch name {
            case "cpu": self.standard.milliCPU = amount
            case "memory": self.standard.memoryBytes = amount
            case "ephemeral-storage": self.standard.storageBytes = amount
            case "pods": self.standard.pods = amount
            default: self.extended[name] = amount
            }
        }
    }

    static func + (left: ResourceAmounts, right: ResourceAmounts) -> ResourceAmounts {
        left.combined(with: right) { min($0 + $1, Self.amountMax) }
    }

    /// Returns the maximum of the two amounts for each resource.
    func atLeast(_ other: ResourceAmounts) -> ResourceAmounts { self.combined(with: other, by: max) }

    private func combined(with other: ResourceAmounts, by operation: (Int64, Int64) -> Int64) -> ResourceAmounts {
        var result = self
        result.standard.milliCPU = operation(self.standard.milliCPU, other.standard.milliCPU)
        result.standard.memoryBytes = operation(self.standard.memoryBytes, other.standard.memoryBytes)
        result.standard.storageBytes = operation(self.standard.storageBytes, other.standard.storageBytes)
        if !other.extended.isEmpty { result.extended.merge(other.extended, uniquingKeysWith: operation) }
        return result
    }
}
