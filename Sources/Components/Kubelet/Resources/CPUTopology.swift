internal import Linux

/// The CPU topology: the core, socket and NUMA node of each logical CPU.
struct CPUTopology: Hashable, Sendable {
    /// A topology level by which CPUs are grouped.
    enum Level: Hashable, Sendable { case core, socket, node }

    /// The place of one CPU.
    struct Place: Hashable, Sendable {
        /// The core's lowest CPU ID, which identifies the core across sockets.
        var core: Int
        var socket: Int
        var node: Int

        subscript(level: Level) -> Int {
            switch level {
            case .core: self.core
            case .socket: self.socket
            case .node: self.node
            }
        }
    }

    var places: [Int: Place]

    var cpus: CPUSet { CPUSet(self.places.keys) }
    /// The numbers of the NUMA nodes that have CPUs.
    var nodes: [Int] { Set(self.places.values.map(\.node)).sorted() }

    /// The CPUs of each group of a level.
    func groups(_ level: Level) -> [Int: Set<Int>] {
        Dictionary(grouping: self.places, by: { $0.value[level] }).mapValues { Set($0.map(\.key)) }
    }

    /// The CPUs of some NUMA nodes.
    func cpus(in nodes: NUMAMask) -> CPUSet {
        CPUSet(self.places.filter { nodes.contains($0.value.node) }.keys)
    }

    /// Reads the topology from the kernel. Blocking. If the kernel reports none, as on some virtual machines, every CPU
    /// counts as a core of the same socket.
    static func read(_ root: String = "/sys/devices/system") -> CPUTopology {
        let online = Files.line("\(root)/cpu/online").flatMap { CPUSet($0) } ?? CPUSet([0])
        var nodes: [Int: Int] = [:]
        for name in (try? Files.names(in: "\(root)/node")) ?? [] {
            guard name.hasPrefix("node"), let node = Int(name.dropFirst(4)),
                let cpus = Files.line("\(root)/node/\(name)/cpulist").flatMap({ CPUSet($0) })
            else { continue }
            for cpu in cpus.ids { nodes[cpu] = node }
        }
        var places: [Int: Place] = [:]
        for cpu in online.ids {
            let directory = "\(root)/cpu/cpu\(cpu)/topology"
            let siblings = Files.line("\(directory)/thread_siblings_list").flatMap { CPUSet($0) }
            let socket = Files.line("\(directory)/physical_package_id").flatMap { Int($0.filter { !$0.isWhitespace }) }
            places[cpu] = Place(
                core: siblings?.ids.min() ?? cpu,
                socket: max(0, socket ?? 0),
                node: nodes[cpu] ?? 0
            )
        }
        return CPUTopology(places: places)
    }
}
