internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The allocator of structured parameters (KEP-4381): finds devices for all of a pod's unallocated claims at once.
struct DeviceAllocator {
    private(set) var claims: [ResourceV1.ResourceClaim] = []
    private var requests: [DeviceRequest] = []
    private var constraintCount = 0
    private let classes: DeviceClasses

    init(classes: DeviceClasses) { self.classes = classes }

    /// - Throws: the reason why no node is feasible.
    mutating func add(_ claim: ResourceV1.ResourceClaim) throws(Rejection) {
        let place = self.claims.count
        let first = self.constraintCount
        for request in claim.spec.devices.requests {
            self.requests.append(
                try DeviceRequest(request, of: claim, at: place, firstConstraint: first, classes: self.classes)
            )
        }
        self.claims.append(claim)
        self.constraintCount += claim.spec.devices.constraints.count
    }

    // MARK: Choosing

    /// Chooses the devices on a node.
    /// - Parameter steps: the number of checks that the search may still make, which it decrements.
    func choose(
        on node: NodeState,
        in state: DeviceState,
        steps: inout Int
    ) throws(AllocationFailure) -> [DeviceSearch.Choice] {
        guard !self.requests.isEmpty else { return [] }
        let offers = state.inventory.offers(on: node)
        var demands: [[DeviceSearch.Demand]] = []
        var totals = [Int](repeating: 0, count: self.claims.count)
        for request in self.requests {
            let options = try request.options.map { option throws(AllocationFailure) in
                try Self.demand(for: option, ofClaim: request.claim, from: offers, in: state, steps: &steps)
            }
            let count = options.map(\.count).min() ?? 0
            let held = totals[request.claim]
            guard held + count <= ResourceClaims.devicesMax else {
                let owner = "claim \(ObjectKey(self.claims[request.claim].metadata)), request \(request.name)"
                let excess = "adding \(count) devices exceeds the claim limit of \(ResourceClaims.devicesMax)"
                throw .error("\(owner): \(excess), with \(held) already accounted for")
            }
            totals[request.claim] += count
            demands.append(options)
        }
        let counters = Dictionary(uniqueKeysWithValues: offers.flatMap { $0.pool.countersLeft(state.usage) })
        var search = DeviceSearch(demands, usage: state.usage, countersLeft: counters, steps: steps)
        defer { steps = search.steps }
        if let choices = try search.solve() { return choices }
        let hasInvalid = offers.contains { $0.pool.problem == .invalid }
        throw .infeasible(hasInvalid ? "invalid resource pools were encountered" : "cannot allocate all claims")
    }

    private static func demand(
        for option: DeviceRequest.Option,
        ofClaim claim: Int,
        from offers: [DeviceInventory.Offer],
        in state: DeviceState,
        steps: inout Int
    ) throws(AllocationFailure) -> DeviceSearch.Demand {
        let takesAll = option.count == nil
        for (pool, _) in offers where takesAll {
            guard let problem = pool.problem?.rawValue else { continue }
            throw .error("\(option.origin): asks for all devices, but resource pool \(pool.id) is currently \(problem)")
        }
        var demand = DeviceSearch.Demand(claim: claim, option: option)
        var selected = 0
        do throws(AllocationFailure) {
            for device in offers.filter({ $0.pool.problem == nil }).flatMap(\.devices) {
                let isFree = option.isAdmin || state.usage.admits(device)
                guard isFree || takesAll, try option.selects(device, steps: &steps) else { continue }
                // A request for all devices also waits for those of which other claims have left too little.
                if takesAll, device.share(for: option.capacity, besides: [:]) != nil { selected += 1 }
                guard isFree, state.inventory.isTolerated(device, by: option.tolerations),
                    let share = device.share(for: option.capacity, besides: state.usage.consumed[device.id] ?? [:])
                else { continue }
                let values = option.constraints.map { device.attribute($0.attribute) }
                demand.candidates.append(DeviceSearch.Candidate(device: device, share: share, values: values))
            }
        } catch {
            guard !takesAll else { throw error }
            demand.failure = error
        }
        // A request for all devices needs at least one.
        demand.count = option.count ?? max(1, selected)
        return demand
    }

    // MARK: Results

    /// Returns one allocation for each claim, in their order.
    /// - Parameter random: makes the identifiers of shares.
    func allocations(
        of choices: [DeviceSearch.Choice],
        on node: String,
        random: inout SeededGenerator
    ) -> [ResourceV1.AllocationResult] {
        self.claims.enumerated().map { place, claim in
            let own = choices.filter { $0.claim == place }
            var allocation = ResourceV1.AllocationResult()
            allocation.devices.results = own.map { Self.result(of: $0, random: &random) }
            allocation.devices.config = self.configuration(of: claim, options: own.map(\.option))
            allocation.nodeSelector = Self.nodes(reaching: own.map(\.candidate.device), from: node)
            return allocation
        }
    }

    private static func result(
        of choice: DeviceSearch.Choice,
        random: inout SeededGenerator
    ) -> ResourceV1.DeviceRequestAllocationResult {
        let device = choice.candidate.device
        let option = choice.option
        var result = ResourceV1.DeviceRequestAllocationResult()
        result.driver = device.id.pool.driver
        result.pool = device.id.pool.name
        result.device = device.id.name
        result.request = option.name
        result.tolerations = option.tolerations
        result.adminAccess = option.isAdmin ? true : nil
        result.bindingConditions = device.spec.bindingConditions
        result.bindingFailureConditions = device.spec.bindingFailureConditions
        result.shareID = device.isShareable ? RandomText.uuid(using: &random) : nil
        result.consumedCapacity = choice.candidate.share.mapValues { Resource.Quantity($0) }
        return result
    }

    /// The configuration of each class once, and then that of the claim, without that of options that were not chosen.
    private func configuration(
        of claim: ResourceV1.ResourceClaim,
        options: [DeviceRequest.Option]
    ) -> [ResourceV1.DeviceAllocationConfiguration] {
        typealias Configuration = ResourceV1.DeviceAllocationConfiguration
        var names = Set<String>()
        var classNames = Set<String>()
        let chosen = options.filter { names.insert($0.name).inserted }
        var all: [Configuration] = []
        for className in chosen.map(\.className) where classNames.insert(className).inserted {
            all += (self.classes[className]?.spec.config ?? []).map { config in
                Configuration {
                    $0.source = "FromClass"
                    $0.requests = chosen.filter { $0.className == className }.map(\.name)
                    $0.deviceConfiguration = config.deviceConfiguration
                }
            }
        }
        names.formUnion(claim.spec.devices.requests.map(\.name))
        let own = claim.spec.devices.config.filter { $0.requests.isEmpty || !names.isDisjoint(with: $0.requests) }
        all += own.map { config in
            Configuration {
                $0.source = "FromClaim"
                $0.requests = config.requests
                $0.deviceConfiguration = config.deviceConfiguration
            }
        }
        // An empty list means all requests. A request's name also covers the option that was chosen for it.
        for (place, config) in all.enumerated() {
            let listed = Set(config.requests)
            let isForAll = chosen.allSatisfy { listed.contains($0.name) || listed.contains($0.name.cut(at: "/").head) }
            if isForAll { all[place].requests = [] }
        }
        return all
    }

    /// The nodes that can use all these devices, which were chosen for `node`; nil for every node.
    private static func nodes(reaching devices: [PublishedDevice], from node: String) -> CoreV1.NodeSelector? {
        var term = CoreV1.NodeSelectorTerm()
        if devices.contains(where: { $0.reach.nodeName != nil || $0.spec.bindsToNode == true }) {
            term.matchFields = [
                CoreV1.NodeSelectorRequirement {
                    $0.key = "metadata.name"
                    $0.operator = .in
                    $0.values = [node]
                }
            ]
        } else {
            for other in devices.flatMap({ $0.reach.selector?.nodeSelectorTerms ?? [] }) {
                term.matchExpressions += other.matchExpressions.filter { !term.matchExpressions.contains($0) }
                term.matchFields += other.matchFields.filter { !term.matchFields.contains($0) }
            }
        }
        guard !term.matchFields.isEmpty || !term.matchExpressions.isEmpty else { return nil }
        return CoreV1.NodeSelector { $0.nodeSelectorTerms = [term] }
    }
}
