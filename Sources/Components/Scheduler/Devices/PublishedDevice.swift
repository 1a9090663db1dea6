internal import APIRules
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A device of a ResourceSlice, which caches the results of selectors.
final class PublishedDevice {
    /// The name of a device.
    struct ID: Hashable, CustomStringConvertible {
        var pool: DevicePool.ID
        var name: String

        var description: String { "\(self.pool)/\(self.name)" }
    }

    /// The nodes that can use a device: one by its name, those of a selector, or else all.
    struct Reach {
        var nodeName: String?
        var selector: CoreV1.NodeSelector?

        func contains(_ node: NodeState) -> Bool {
            self.nodeName.map { $0 == node.name } ?? NodeSelection(affinity: self.selector)?.selects(node) ?? true
        }
    }

    private static let verdictsMax = 32

    let id: ID
    let spec: ResourceV1.Device
    let reach: Reach
    /// The amounts that it takes from its pool's counters while it is allocated (KEP-4815).
    let counters: [(counter: DevicePool.Counter, amount: Quantity)]
    /// True if several requests can have it at a time, each with a part of its capacity (KEP-5075).
    let isShareable: Bool
    private var verdicts: [String: Result<Bool, DeviceSelectorProgram.SelectorError>] = [:]

    init(_ device: ResourceV1.Device, in slice: ResourceV1.ResourceSliceSpec) {
        let pool = DevicePool.ID(driver: slice.driver, name: slice.pool.name)
        self.id = ID(pool: pool, name: device.name)
        self.spec = device
        self.reach = Reach(
            nodeName: slice.nodeName?.nonEmpty ?? device.nodeName?.nonEmpty,
            selector: slice.nodeSelector ?? device.nodeSelector
        )
        self.counters = device.consumesCounters.flatMap { use in
            use.counters.map { (DevicePool.Counter(pool: pool, set: use.counterSet, name: $0), $1.value.amount) }
        }
        self.isShareable = device.allowMultipleAllocations == true
    }

    /// - Parameter steps: pays for a verdict that is not cached, with one step for ten units of CEL's cost.
    func meets(_ program: DeviceSelectorProgram, expression: String, steps: inout Int) -> Result<
        Bool, DeviceSelectorProgram.SelectorError
    > {
        if let known = self.verdicts[expression] { return known }
        if self.verdicts.count >= Self.verdictsMax { self.verdicts = [:] }
        var cost: UInt64 = 0
        let verdict = Result { () throws(DeviceSelectorProgram.SelectorError) in
            try program.matches(self.spec, driver: self.id.pool.driver, cost: &cost)
        }
        steps -= 1 + Int(clamping: cost / 10)
        self.verdicts[expression] = verdict
        return verdict
    }

    /// An attribute by its name with a domain, which the device may leave out if it is its driver's.
    func attribute(_ name: String) -> ResourceV1.DeviceAttribute? {
        let attributes = self.spec.attributes
        let prefix = self.id.pool.driver + "/"
        return attributes[name] ?? (name.hasPrefix(prefix) ? attributes[String(name.dropFirst(prefix.count))] : nil)
    }

    /// The amounts of its capacities that a request consumes; nil if it cannot have them.
    /// - Parameter consumed: the amounts that other claims have.
    func share(for wanted: [String: Quantity], besides consumed: [String: Quantity]) -> [String: Quantity]? {
        guard self.isShareable || !wanted.isEmpty else { return [:] }
        var share: [String: Quantity] = [:]
        for (name, capacity) in self.spec.capacity {
            // The API accepts a negative amount, which would add to what is left for other requests.
            guard let amount = capacity.granted(for: wanted[name]), amount >= .zero,
                amount + (consumed[name] ?? .zero) <= capacity.value.amount
            else { return nil }
            share[name] = amount
        }
        guard wanted.keys.allSatisfy({ share[$0] != nil }) else { return nil }
        return self.isShareable ? share : [:]
    }
}

extension ResourceV1.DeviceCapacity {
    /// The least amount that the request policy allows and that is enough; nil if there is none.
    fileprivate func granted(for wanted: Quantity?) -> Quantity? {
        guard let wanted else { return (self.requestPolicy?.default ?? self.value).amount }
        guard let policy = self.requestPolicy else { return wanted }
        guard let range = policy.validRange, let least = range.min?.amount else {
            return policy.validValues.isEmpty ? wanted : policy.validValues.map(\.amount).first { $0 >= wanted }
        }
        var amount = max(wanted, least)
        if wanted >= least, let unit = range.step?.amount, case let step = Int128(unit.value), step > 0 {
            let steps = (Int128(wanted.value) - Int128(least.value) + step - 1) / step
            guard let rounded = Int64(exactly: Int128(least.value) + steps * step) else { return nil }
            amount = Quantity(rounded, format: unit.format)
        }
        return amount <= range.max?.amount ?? amount ? amount : nil
    }
}
