internal import Core
internal import Linux
package import StateFiles

/// The health of one process's components, in a file of the state directory. `martlet status` reads it, because workers
/// have no `/readyz`, and because that of a control plane is gone when it is needed most.
package struct ComponentRecord: Sendable {
    /// One component.
    package struct Entry: StateEntry {
        package var name: String
        /// The time since the epoch at which it was started; nil while it does not run.
        package var startNanoseconds: Int64?
        package var lastFailure: String?

        package init(name: String, startNanoseconds: Int64?, lastFailure: String?) {
            self.name = name
            self.startNanoseconds = startNanoseconds
            self.lastFailure = lastFailure
        }
    }

    package let file: NodeStateFile<[Entry]>

    package init(file: NodeStateFile<[Entry]>) { self.file = file }

    /// Replaces the record. A full disk only leaves it out of date.
    /// - Parameter clock: the clock whose steady time the lives are in.
    func write(_ lives: [String: ComponentLife], clock: any WallClock) {
        let offset = clock.now() - clock.steady()
        let entries = lives.map { name, life in
            let start = life.startedAt.map { ($0 + offset).nanosecondsSinceEpoch }
            return Entry(name: name, startNanoseconds: start, lastFailure: life.lastFailure)
        }
        try? self.file.write(entries)
    }

    /// Returns the components, each with its failure if it is unhealthy; none if the record is missing or damaged.
    package func read(now: Instant) -> [ComponentHealth] {
        ((try? self.file.read()) ?? []).sorted { $0.name < $1.name }.map { entry in
            let start = entry.startNanoseconds.map(Instant.init(nanosecondsSinceEpoch:))
            let life = ComponentLife(startedAt: start, lastFailure: entry.lastFailure)
            return ComponentHealth(name: entry.name, failure: life.failure(now: now))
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
