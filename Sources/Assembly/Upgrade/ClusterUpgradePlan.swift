internal import Lifecycle
internal import Node

/// The decisions of `martlet upgrade apply --all-nodes`: which nodes get which program, and in which order. It does no
/// I/O.
struct ClusterUpgradePlan {
    /// The facts about a node.
    struct Node {
        var name: String
        var isControlPlane: Bool
        var architecture: String
        /// The minor version of Kubernetes that its kubelet reports.
        var minor: Int?
        /// Its answer; nil if the user has told to skip it.
        var state: Result<ProgramState, any Error>?
    }

    /// A node that takes part.
    struct Target {
        let name: String
        let program: ProgramFile
        /// True if an earlier run has put it on trial with that program.
        let runsProgram: Bool
    }

    /// The space that a node keeps free beside the program, its unpacked bundle and its installed copy.
    private static let spareBytes: UInt64 = 128 << 20

    /// The nodes in their order.
    private(set) var targets: [Target] = []
    /// A row of a table for each node.
    private(set) var rows = [["NODE", "ROLE", "RUNS", "PLAN"]]
    /// The reasons against the upgrade.
    private(set) var blockers: [String] = []
    private(set) var restartsControlPlane = false

    /// - Parameters:
    ///   - version: the text and the minor version of Kubernetes that the programs report.
    ///   - own: the name of this machine's node. It is the last control plane, since the others are watched through it.
    init(_ nodes: [Node], programs: [ProgramFile], version: (text: String, minor: Int), own: String) {
        let minor = version.minor
        // No kubelet may be newer than an API server.
        let isDowngrade = nodes.filter(\.isControlPlane).compactMap(\.minor).contains { $0 > minor }
        func rank(_ node: Node) -> Int {
            let isInFirstGroup = isDowngrade ? !node.isControlPlane : node.isControlPlane
            return (isInFirstGroup ? 0 : 2) + (node.name == own ? 1 : 0)
        }
        for node in nodes.sorted(by: { (rank($0), $0.name) < (rank($1), $1.name) }) {
            let running = (try? node.state?.get().version) ?? node.minor.map { "Kubernetes v1.\($0)" } ?? ""
            let verdict = self.add(node, programs: programs)
            self.rows.append([node.name, node.isControlPlane ? "control plane" : "worker", running, verdict])
        }
        self.blockers += self.skewBlockers(nodes, to: minor)
        let running = nodes.compactMap { try? $0.state?.get().version }
        self.blockers +=
            running.compactMap { VersionSkew.blocker(toDataFormatOf: version.text, after: $0) }.distinct
    }

    /// Decides about a node, and returns that in words.
    private mutating func add(_ node: Node, programs: [ProgramFile]) -> String {
        let state: ProgramState
        switch node.state {
        case nil: return "stays: --skip names it"
        case .failure(let error)?: return self.refuse(node, "it cannot be asked: \(error)")
        case .success(let answer)?: state = answer
        }
        if let exclusion = state.exclusion { return "stays: \(exclusion)" }
        if let blocker = state.blocker { return self.refuse(node, blocker) }
        guard state.activity == .idle else {
            return self.refuse(node, "another upgrade is at work there, which ends or goes back by itself")
        }
        guard let program = programs.first(where: { [nil, node.architecture].contains($0.architecture) }) else {
            return self.refuse(node, "it needs a program for \(node.architecture), as a further argument")
        }
        let runsProgram = state.digest == program.digest
        guard !runsProgram || state.isProvisional else { return "stays: it has that program" }
        let needed = 3 * program.bytes + Self.spareBytes
        guard runsProgram || state.availableBytes >= needed else {
            return self.refuse(node, "it needs \(needed >> 20) MiB of free space in its data directory")
        }
        self.targets.append(Target(name: node.name, program: program, runsProgram: runsProgram))
        if node.isControlPlane, !runsProgram { self.restartsControlPlane = true }
        return runsProgram ? "keeps the program that it has on trial" : "changes"
    }

    private mutating func refuse(_ node: Node, _ reason: String) -> String {
        self.blockers.append("\(node.name): \(reason). Fix that, or leave it out with --skip \(node.name)")
        return "blocks the upgrade"
    }

    private func skewBlockers(_ nodes: [Node], to minor: Int) -> [String] {
        let changing = Set(self.targets.map(\.name))
        var controlPlanes: [String: Int] = [:]
        var workers: [String: Int] = [:]
        for node in nodes {
            let after = changing.contains(node.name) ? minor : node.minor
            if node.isControlPlane { controlPlanes[node.name] = after } else { workers[node.name] = after }
        }
        return nodes.flatMap { node -> [String] in
            guard let new = controlPlanes[node.name] else { return [] }
            let old = node.minor ?? new
            return VersionSkew.blockers(from: old, to: new, controlPlanes: controlPlanes, workers: workers)
        }.distinct
    }
}
