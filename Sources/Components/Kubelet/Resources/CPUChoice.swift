/// Chooses CPUs that are as close together as possible: whole NUMA nodes and sockets, then whole cores, then single
/// threads, each from the group with the fewest free CPUs. Pure.
struct CPUChoice {
    private let topology: CPUTopology
    private var free: Set<Int>
    private var taken: Set<Int> = []
    private var missing: Int

    /// Returns `count` of the free CPUs; nil if there are not enough.
    static func take(_ count: Int, from free: CPUSet, in topology: CPUTopology) -> CPUSet? {
        guard count <= free.count else { return nil }
        var choice = CPUChoice(topology: topology, free: free.ids, missing: count)
        choice.run()
        return CPUSet(choice.taken)
    }

    private init(topology: CPUTopology, free: Set<Int>, missing: Int) {
        self.topology = topology
        self.free = free
        self.missing = missing
    }

    private mutating func run() {
        // A socket may have several NUMA nodes, or a node several sockets: the larger comes first.
        let isNodeLarger = self.topology.groups(.socket).count >= self.topology.groups(.node).count
        let levels: [CPUTopology.Level] = isNodeLarger ? [.node, .socket, .core] : [.socket, .node, .core]
        for level in levels { self.takeWhole(level, inOrderOf: level == .core ? Array(levels.dropLast()) : []) }
        for cpu in self.ordered(by: levels) where self.missing > 0 { self.take([cpu]) }
    }

    private mutating func take(_ cpus: Set<Int>) {
        self.taken.formUnion(cpus)
        self.free.subtract(cpus)
        self.missing -= cpus.count
    }

    /// Takes groups that are entirely free, as long as a whole group is still needed.
    private mutating func takeWhole(_ level: CPUTopology.Level, inOrderOf larger: [CPUTopology.Level]) {
        let groups = self.topology.groups(level)
        var seen: Set<Int> = []
        for cpu in self.ordered(by: larger + [level]) {
            guard let id = self.topology.places[cpu]?[level], seen.insert(id).inserted, let group = groups[id],
                group.isSubset(of: self.free), self.missing >= group.count
            else { continue }
            self.take(group)
        }
    }

    /// The free CPUs, those of groups with the fewest free ones first, level by level.
    private func ordered(by levels: [CPUTopology.Level]) -> [Int] {
        let counts = levels.map { level in
            Dictionary(grouping: self.free, by: { self.topology.places[$0]?[level] ?? 0 }).mapValues(\.count)
        }
        func key(_ cpu: Int) -> [Int] {
            zip(levels, counts).flatMap { level, counts -> [Int] in
                let id = self.topology.places[cpu]?[level] ?? 0
                return [counts[id] ?? 0, id]
            } + [cpu]
        }
        return self.free.map { (cpu: $0, key: key($0)) }.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map(\.cpu)
    }
}
