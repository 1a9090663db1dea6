internal import KubernetesAPI
internal import Wire

/// A backtracking search that gives each request its devices, within constraints, capacities and counters.
struct DeviceSearch {
    /// A device that an option may have, if the pod's other devices allow it.
    struct Candidate {
        var device: PublishedDevice
        /// The amounts of its capacities that the option consumes; empty unless it is shareable.
        var share: [String: Quantity]
        /// Its value for each of the option's constraints.
        var values: [ResourceV1.DeviceAttribute?]
    }

    /// An option of a request, reduced to its candidates on one node.
    struct Demand {
        var claim: Int
        var option: DeviceRequest.Option
        var count = 0
        var candidates: [Candidate] = []
        /// A selector's error for the device after the last candidate. It only counts if the search gets that far.
        var failure: AllocationFailure?
    }

    /// A device that is given to a request.
    struct Choice {
        var claim: Int
        var option: DeviceRequest.Option
        var candidate: Candidate
    }

    /// The limit of a pod's devices, which bounds the depth of the recursion.
    private static let devicesMax = 256

    /// The number of checks that the search may still make.
    private(set) var steps: Int
    /// The demands of each request, of which one must be met.
    private var requests: [[Demand]]
    private let usage: DeviceUsage
    private var countersLeft: [DevicePool.Counter: Quantity]
    private var choices: [Choice] = []
    /// The places in `choices` of each chosen device.
    private var holders: [ObjectIdentifier: [Int]] = [:]
    /// The values of the chosen devices, by the number of the constraint.
    private var values: [Int: [ResourceV1.DeviceAttribute?]] = [:]

    init(_ requests: [[Demand]], usage: DeviceUsage, countersLeft: [DevicePool.Counter: Quantity], steps: Int) {
        self.requests = requests
        self.usage = usage
        self.countersLeft = countersLeft
        self.steps = steps
        guard !countersLeft.isEmpty else { return }
        // Nodes whose counters are used up must not cost the steps that the cycle needs for other nodes.
        self.requests = requests.map { demands in
            demands.map { demand in
                var reduced = demand
                reduced.candidates.removeAll { !self.hasCounters(for: $0.device) }
                return reduced
            }
        }
    }

    /// Returns the devices in the order of the requests; nil if there is no solution.
    mutating func solve() throws(AllocationFailure) -> [Choice]? {
        let total = self.requests.reduce(0) { $0 + ($1.map(\.count).min() ?? 0) }
        guard total <= Self.devicesMax else {
            throw .infeasible("cannot allocate more than \(Self.devicesMax) devices for one pod")
        }
        guard !self.isShort(of: total), try self.meet(request: 0) else { return nil }
        return self.choices
    }

    /// True for a plain shortage, which would otherwise be found by trying all combinations.
    private func isShort(of total: Int) -> Bool {
        let demands = Array(self.requests.joined())
        guard demands.allSatisfy({ $0.failure == nil }) else { return false }
        if self.requests.contains(where: { $0.allSatisfy { $0.candidates.count < $0.count } }) { return true }
        let devices = demands.flatMap(\.candidates).map(\.device)
        let mayRepeat = demands.contains(where: \.option.isAdmin) || devices.contains(where: \.isShareable)
        return !mayRepeat && Set(devices.map(ObjectIdentifier.init)).count < total
    }

    /// Meets a request and all that follow it.
    private mutating func meet(request: Int) throws(AllocationFailure) -> Bool {
        guard request < self.requests.count else { return true }
        for demand in self.requests[request] {
            let held = self.choices.count { $0.claim == demand.claim }
            guard demand.count <= min(ResourceClaims.devicesMax - held, Self.devicesMax - self.choices.count) else {
                continue
            }
            if try self.choose(demand.count, for: demand, of: request, from: 0) { return true }
        }
        return false
    }

    /// Chooses the missing devices. Earlier candidates are skipped, because the order within a request does not matter.
    private mutating func choose(
        _ missing: Int,
        for demand: Demand,
        of request: Int,
        from first: Int
    ) throws(AllocationFailure) -> Bool {
        guard missing > 0 else { return try self.meet(request: request + 1) }
        // This pays for passing over the devices that are already chosen.
        self.steps -= self.choices.count / 4
        // A candidate is only tried if enough others fit after it, which cuts off most hopeless branches.
        var fitting: [Int] = []
        for index in first..<demand.candidates.count where try self.fits(demand.candidates[index], demand) {
            fitting.append(index)
            guard fitting.count == missing else { continue }
            let tried = fitting.removeFirst()
            self.take(demand.candidates[tried], for: demand)
            if try self.choose(missing - 1, for: demand, of: request, from: tried + 1) { return true }
            self.undoLastChoice()
        }
        if let failure = demand.failure { throw failure }
        return false
    }

    private mutating func fits(_ candidate: Candidate, _ demand: Demand) throws(AllocationFailure) -> Bool {
        let device = candidate.device
        let option = demand.option
        let holders = self.holders[ObjectIdentifier(device)] ?? []
        if !device.isShareable, holders.contains(where: { !option.isAdmin || self.choices[$0].claim == demand.claim }) {
            return false
        }
        self.steps -= 1 + device.counters.count + option.constraints.count + holders.count * candidate.share.count
        guard self.steps > 0 else { throw .timeout }
        guard self.hasCounters(for: device) else { return false }
        if !holders.isEmpty {
            var consumed = self.usage.consumed[device.id] ?? [:]
            for place in holders { consumed.merge(self.choices[place].candidate.share, uniquingKeysWith: +) }
            guard device.share(for: option.capacity, besides: consumed) != nil else { return false }
        }
        let meetsConstraints = zip(option.constraints, candidate.values).allSatisfy { constraint, value in
            let others = self.values[constraint.number] ?? []
            guard value != nil else { return false }
            return constraint.isDistinct ? !others.contains(value) : others.isEmpty || others[0] == value
        }
        if !meetsConstraints, option.count == nil {
            let reason = "cannot add device \(device.id) because a claim constraint would not be satisfied"
            throw .error("\(option.origin): \(reason)")
        }
        return meetsConstraints
    }

    private func hasCounters(for device: PublishedDevice) -> Bool {
        self.countersNeeded(by: device).allSatisfy { $0.amount <= self.countersLeft[$0.counter] ?? .zero }
    }

    /// A device takes from the counters once, however many requests have it.
    private func countersNeeded(by device: PublishedDevice) -> [(counter: DevicePool.Counter, amount: Quantity)] {
        guard !device.counters.isEmpty, self.holders[ObjectIdentifier(device)]?.isEmpty ?? true else { return [] }
        return self.usage.contains(device.id) ? [] : device.counters
    }

    private mutating func take(_ candidate: Candidate, for demand: Demand) {
        for (counter, amount) in self.countersNeeded(by: candidate.device) { self.countersLeft[counter]? -= amount }
        for (constraint, value) in zip(demand.option.constraints, candidate.values) {
            self.values[constraint.number, default: []].append(value)
        }
        self.holders[ObjectIdentifier(candidate.device), default: []].append(self.choices.count)
        self.choices.append(Choice(claim: demand.claim, option: demand.option, candidate: candidate))
    }

    private mutating func undoLastChoice() {
        let choice = self.choices.removeLast()
        let device = choice.candidate.device
        self.holders[ObjectIdentifier(device)]?.removeLast()
        for constraint in choice.option.constraints { self.values[constraint.number]?.removeLast() }
        for (counter, amount) in self.countersNeeded(by: device) { self.countersLeft[counter]? += amount }
    }
}
