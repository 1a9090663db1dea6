package import Core
internal import Linux

/// The facts that the processes of a node tell each other, in shared memory. Each fact has one writer. All else goes
/// through the API server.
package final class ProcessTable: Sendable {
    /// The facts that one process writes about itself.
    package struct Page: Sendable {
        private static let blockerLengthMax = 500

        /// A value that changes for as long as the process runs its tasks: see `Watchdog`.
        package let heartbeat: SharedTexts
        /// The process's `ProcessCredentials`, which the API server's process writes.
        package let credentials: SharedTexts
        private let readiness: SharedTexts
        private let components: SharedTexts
        private let loopFields: SharedTexts

        fileprivate init() throws {
            self.heartbeat = try SharedTexts()
            self.credentials = try SharedTexts()
            self.readiness = try SharedTexts()
            self.components = try SharedTexts()
            self.loopFields = try SharedTexts()
        }

        /// True once the process, or an earlier one of its role, has finished its start.
        package var hasStarted: Bool { !self.readiness.read().isEmpty }

        package func didStart() { self.readiness.write(["ready"]) }

        fileprivate func forgetStart() { self.readiness.write([]) }

        /// The start time and last failure of each of the process's components, by name.
        var lives: [String: ComponentLife] {
            var fields = self.components.read()[...]
            var lives = [String: ComponentLife]()
            while let name = fields.popFirst(), let start = fields.popFirst(), let failure = fields.popFirst() {
                let startedAt = Int64(start).map(Instant.init(nanosecondsSinceEpoch:))
                lives[name] = ComponentLife(startedAt: startedAt, lastFailure: failure.isEmpty ? nil : failure)
            }
            return lives
        }

        /// The health of the process's loops.
        package var loops: [LoopHealth] {
            var fields = self.loopFields.read()[...]
            var loops: [LoopHealth] = []
            while let name = fields.popFirst(), let since = fields.popFirst(), let blocker = fields.popFirst() {
                loops.append(LoopHealth(name: name, stuckSince: Int64(since), blocker: blocker.nonEmpty))
            }
            return loops
        }

        /// A number that changes whenever the loops are published.
        package var loopsVersion: Int { self.loopFields.writeCount }

        /// Replaces the loops. After the end of the process, the supervisor does that.
        package func publish(loops: [LoopHealth]) {
            self.loopFields.write(
                loops.flatMap { loop -> [String] in
                    let blocker = (loop.blocker ?? "").prefix(Self.blockerLengthMax)
                    return [loop.name, loop.stuckSince.map { "\($0)" } ?? "", String(blocker)]
                }
            )
        }

        package func publish(_ lives: [String: ComponentLife]) {
            self.components.write(
                lives.flatMap { name, life -> [String] in
                    [name, life.startedAt.map { "\($0.nanosecondsSinceEpoch)" } ?? "", life.lastFailure ?? ""]
                }
            )
        }
    }

    /// The supervisor's page. It counts as started when the whole node has, and lists the processes as its components.
    package let supervisor: Page
    /// The summaries of the latest crashes, the oldest first, which the supervisor writes.
    package let crashes: SharedTexts
    /// The summaries for which the node's process has recorded an event.
    private let announcedCrashes: SharedTexts
    private let api: Page
    private let controllers: Page
    private let node: Page

    /// A table for this process and those that it forks afterwards.
    package init() throws {
        self.supervisor = try Page()
        self.crashes = try SharedTexts()
        self.announcedCrashes = try SharedTexts()
        self.api = try Page()
        self.controllers = try Page()
        self.node = try Page()
    }

    package subscript(role: ProcessRole) -> Page {
        switch role {
        case .api: self.api
        case .controllers: self.controllers
        case .node: self.node
        }
    }

    /// Returns the components of all processes by name, each with its failure if it is unhealthy. A component whose
    /// process has ended recently is unhealthy. The API server's process is not listed, since it is the caller.
    package func health(now: Instant) -> [(name: String, failure: String?)] {
        let processes = self.supervisor.lives
        var health: [(name: String, failure: String?)] = []
        for role in ProcessRole.allCases {
            let failure = role == .api ? nil : processes[role.rawValue]?.failure(now: now)
            if role != .api { health.append(("\(role.rawValue)-process", failure)) }
            for (name, life) in self[role].lives { health.append((name, failure ?? life.failure(now: now))) }
        }
        return health.sorted { $0.name < $1.name }
    }

    /// The loops of all processes, each name with its worst state. The supervisor's stand for the processes that hang.
    package var loops: [LoopHealth] {
        (self.supervisor.loops + ProcessRole.allCases.flatMap { self[$0].loops }).worstByName
    }

    /// Makes the processes wait for the API server's certificates and readiness again, as they do at the first start.
    /// Call it only while none of them runs.
    package func forgetAPIServer() {
        for role in ProcessRole.allCases { self[role].credentials.write([]) }
        self.api.forgetStart()
    }

    /// Takes the other processes' credentials out of this process's reach, unless it is the one that writes them.
    package func hideCredentials(from role: ProcessRole) throws {
        for other in ProcessRole.allCases where role != .api && other != role { try self[other].credentials.detach() }
    }

    /// Calls `announce` with the summary of each crash that is not announced yet. A crash counts as announced only
    /// when all calls have returned, so `announce` may see it again. Only the node's process may call this.
    package func announceCrashes(by announce: (String) async throws -> Void) async throws {
        let all = self.crashes.read()
        let announced = self.announcedCrashes.read()
        guard all != announced else { return }
        for summary in all where !announced.contains(summary) { try await announce(summary) }
        self.announcedCrashes.write(all)
    }

    /// Returns once `condition` holds. It is tested often at first, and ten times a second after a while.
    package func wait(on clock: any WallClock, until condition: (ProcessTable) -> Bool) async throws {
        let start = clock.steady()
        while !condition(self) {
            try await clock.sleep(for: min(.milliseconds(2) + (clock.steady() - start) / 100, .milliseconds(100)))
        }
    }
}
