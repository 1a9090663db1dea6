/// NodeResourcesFit: rules out nodes without room for the pod's requests.
struct ResourceFitFilter: Filter {
    /// The reasons for each bit set of lacking resources, precomputed because a full cluster needs thousands per pod.
    private static let reasons = (0..<16).map { lacking in
        ["Too many pods", "Insufficient cpu", "Insufficient memory", "Insufficient ephemeral-storage"]
            .enumerated().filter { lacking & (1 << $0.offset) != 0 }.map(\.element)
    }

    private let requests: StandardAmounts
    private let extended: [(key: String, value: Int64)]
    private let cluster: ClusterState

    init?(_ input: PluginInput) {
        self.requests = input.pod.demand.requests.standard
        self.extended = input.pod.demand.requests.extended.filter { $0.value > 0 && !input.profile.ignores($0.key) }
            .sorted { $0.key < $1.key }
        self.cluster = input.cluster
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        let resources = self.cluster.resources
        let wanted = self.requests
        nodes.keep { slot in
            let node = resources[slot]
            return node.hasRoomForPod && node.has(wanted, of: .cpu) && node.has(wanted, of: .memory)
                && node.has(wanted, of: .storage)
        }
        for (name, amount) in self.extended { nodes.keep { self.fits(amount, of: name, on: self.cluster.nodes[$0]) } }
    }

    /// A resource that a DeviceClass provides on the node is left to DynamicResources.
    private func fits(_ amount: Int64, of name: String, on node: NodeState) -> Bool {
        node.has(amount, of: name) || self.cluster.devices.classes.name(backing: name, on: node) != nil
    }

    func rejection(of node: NodeState) -> Rejection {
        let resources = self.cluster.resources[node.slot]
        var lacking = resources.hasRoomForPod ? 0 : 1
        if !resources.has(self.requests, of: .cpu) { lacking |= 2 }
        if !resources.has(self.requests, of: .memory) { lacking |= 4 }
        if !resources.has(self.requests, of: .storage) { lacking |= 8 }
        var reasons = Self.reasons[lacking]
        let empty = NodeResources(allocatable: resources.allocatable)
        var isTooSmall =
            !empty.has(self.requests, of: .cpu) || !empty.has(self.requests, of: .memory)
            || !empty.has(self.requests, of: .storage)
        for (name, amount) in self.extended where !self.fits(amount, of: name, on: node) {
            reasons.append("Insufficient \(name)")
            if amount > node.extendedAllocatable[name] ?? 0 { isTooSmall = true }
        }
        return Rejection(reasons, isFinal: isTooSmall)
    }
}

extension NodeResources {
    fileprivate var hasRoomForPod: Bool { self.requested.pods < self.allocatable.pods }

    @inline(__always) fileprivate func has(_ wanted: StandardAmounts, of resource: StandardResource) -> Bool {
        wanted[resource] <= 0 || wanted[resource] <= self.allocatable[resource] &- self.requested[resource]
    }
}

extension NodeState {
    fileprivate func has(_ wanted: Int64, of name: String) -> Bool {
        wanted <= (self.extendedAllocatable[name] ?? 0) &- (self.extendedRequested[name] ?? 0)
    }
}

/// NodeResourcesFit: scores nodes by how full they would be, with the profile's strategy.
enum ResourceFitScore: Score {
    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]? {
        let strategy = input.profile.fitStrategy
        var sums = [(scores: Int, weights: Int)](repeating: (0, 0), count: nodes.count)
        for (resource, weight) in input.profile.fitResources {
            input.forEachUse(of: resource, on: nodes, asScored: true) { place, _, used, allocatable in
                let score: Int
                switch strategy {
                case .leastAllocated: score = Self.percent(max(0, allocatable - used), of: allocatable)
                case .mostAllocated: score = Self.percent(min(used, allocatable), of: allocatable)
                case .requestedToCapacityRatio(let shape):
                    score = shape[Self.percent(min(used, allocatable), of: allocatable)]
                    guard score > 0 else { return }
                }
                sums[place] = (sums[place].scores + score * weight, sums[place].weights + weight)
            }
        }
        let half = if case .requestedToCapacityRatio = strategy { 0.5 } else { 0.0 }
        return sums.map { $0.weights == 0 ? 0 : Int(Double($0.scores) / Double($0.weights) + half) }
    }
}

/// NodeResourcesBalancedAllocation: prefers nodes whose resources would be used more evenly with the pod than without.
enum BalancedAllocationScore: Score {
    /// Welford's running variance of the used fractions of a node's resources, which is exactly 0 for equal ones.
    private struct Spread {
        private var count = 0.0
        private var mean = 0.0
        private var squares = 0.0

        @inline(__always) mutating func add(_ fraction: Double) {
            let distance = fraction - self.mean
            self.count += 1
            self.mean += distance / self.count
            self.squares += distance * (fraction - self.mean)
        }

        /// 100 for equal fractions, and 50 at least.
        var balance: Int { self.squares > 0 ? Int((1 - (self.squares / self.count).squareRoot()) * 100) : 100 }
    }

    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]? {
        var spreads = [(before: Spread, after: Spread)](repeating: (Spread(), Spread()), count: nodes.count)
        for resource in input.profile.balancedResources {
            input.forEachUse(of: resource, on: nodes, asScored: false) { place, before, after, allocatable in
                spreads[place].before.add(min(1, before / allocatable))
                spreads[place].after.add(min(1, after / allocatable))
            }
        }
        return spreads.map { 50 + (50 + $0.after.balance - $0.before.balance) / 2 }
    }
}

extension PluginInput {
    /// Calls `body` for each node that has a resource, with its place in `nodes`, what is used without and with the
    /// pod, and what is allocatable. An extended resource counts only for pods that request it.
    /// - Parameter asScored: containers without requests count with the default ones.
    @inline(__always) fileprivate func forEachUse(
        of name: String,
        on nodes: [NodeSlot],
        asScored: Bool,
        _ body: (_ place: Int, _ before: Double, _ after: Double, _ allocatable: Double) -> Void
    ) {
        let demand = self.pod.demand
        guard let resource = StandardResource(rawValue: name) else {
            guard let wanted = demand.requests.extended[name], wanted > 0 else { return }
            for (place, slot) in nodes.enumerated() {
                let node = self.cluster.nodes[slot]
                let (used, allocatable) =
                    self.cluster.devices.use(of: name, on: node)
                    ?? (node.extendedRequested[name] ?? 0, node.extendedAllocatable[name] ?? 0)
                guard allocatable > 0 else { continue }
                body(place, Double(max(0, used)), Double(max(0, used &+ wanted)), Double(allocatable))
            }
            return
        }
        let resources = self.cluster.resources
        let wanted = (asScored ? demand.scoredRequests : demand.requests.standard)[resource]
        for place in nodes.indices {
            let node = resources[nodes[place]]
            guard node.allocatable[resource] > 0 else { continue }
            let used = (asScored ? node.scoredRequests : node.requested)[resource]
            body(place, Double(max(0, used)), Double(max(0, used &+ wanted)), Double(node.allocatable[resource]))
        }
    }
}
