internal import Core
internal import Linux

/// The health of one process's components, in a file of the state directory. `martlet status` reads it, because workers
/// have no `/readyz`, and because that of a control plane is gone when it is needed most.
struct ComponentRecord: Sendable {
    let path: String

    init(_ layout: ClusterLayout, role: ProcessRole) { self.path = "\(layout.health).\(role.rawValue)" }

    /// Writes one line for each component. A full disk only leaves the record out of date.
    /// - Parameter clock: the clock whose steady time the lives are in.
    func write(_ lives: [String: ComponentLife], clock: any WallClock) {
        let offset = clock.now() - clock.steady()
        let lines = lives.map { name, life in
            let start = life.startedAt.map { "\(($0 + offset).nanosecondsSinceEpoch)" } ?? ""
            return "\(name)\t\(start)\t\((life.lastFailure ?? "").replacing("\n", with: " "))\n"
        }
        try? Files.replace(self.path, with: Array(lines.joined().utf8), durable: false)
    }

    /// The components, each with its failure if it is unhealthy.
    func read(now: Instant) -> [NodeStatus.Component] {
        SavedLines(path: self.path).lines.sorted().compactMap { line in
            let fields = line.split(separator: "\t", maxSplits: 2, omittingEmptySubsequences: false).map(String.init)
            guard fields.count == 3 else { return nil }
            let start = Int64(fields[1]).map(Instant.init(nanosecondsSinceEpoch:))
            let life = ComponentLife(startedAt: start, lastFailure: fields[2].isEmpty ? nil : fields[2])
            return NodeStatus.Component(name: fields[0], failure: life.failure(now: now))
        }
    }
}
