internal import Core
internal import Linux

/// The health of one process's components, in a file of the state directory. `martlet status` reads it, because workers
/// have no `/readyz`, and because that of a control plane is gone when it is needed most.
package struct ComponentRecord: Sendable {
    package let path: String

    package init(prefix: String, role: ProcessRole) { self.path = "\(prefix).\(role.rawValue)" }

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
    package func read(now: Instant) -> [ComponentHealth] {
        SavedLines(path: self.path).lines.sorted().compactMap { line in
            let fields = line.split(separator: "\t", maxSplits: 2, omittingEmptySubsequences: false).map(String.init)
            guard fields.count == 3 else { return nil }
            let start = Int64(fields[1]).map(Instant.init(nanosecondsSinceEpoch:))
            let life = ComponentLife(startedAt: start, lastFailure: fields[2].isEmpty ? nil : fields[2])
            return ComponentHealth(name: fields[0], failure: life.failure(now: now))
        }
    }
}

/// A process, or a component that runs in one.
package struct ComponentHealth: Codable, Sendable {
    package var name: String
    /// The reason why it is unhealthy; nil if it is healthy.
    package var failure: String?
    /// Nil unless it is a process that runs.
    package var privileges: ProcessPrivileges?
    /// The resident memory that no file backs. Nil unless it is a process that runs.
    package var anonymousBytes: Int?

    package init(name: String, failure: String? = nil) {
        self.name = name
        self.failure = failure
    }

    /// Looks at a process that runs.
    package init(name: String, process pid: Int32) {
        let status = ProcessStatus(of: pid)
        self.name = name
        self.privileges = ProcessPrivileges(status)
        self.anonymousBytes = status.bytes("RssAnon")
    }
}
