/// The runtime's state of one pod as last seen, kept current by the results of operations and by looks at the runtime.
///
/// A look takes several calls, so events that the pod's own operations cause lead to none.
struct PodRuntimeCache: Sendable {
    private enum Look {
        case none, running
        /// Something changed meanwhile: the answer counts, and another look follows.
        case toRepeat
        /// An operation ended meanwhile: the answer may be older than its result, and is dropped.
        case stale
    }

    /// Nil before the first look.
    private(set) var observation: PodObservation?
    private var look = Look.none
    /// Container events that the observation does not show yet.
    private var events: [RuntimeEvent] = []
    /// Dead containers that are being removed.
    private var removals: Set<String> = []

    // MARK: Looks

    mutating func observe(into actions: inout [PodAction]) {
        switch self.look {
        case .none:
            self.look = .running
            actions.append(.observe)
        case .running: self.look = .toRepeat
        case .toRepeat, .stale: break
        }
    }

    /// - Returns: whether the observation was replaced.
    mutating func didObserve(_ result: Result<PodObservation, OperationError>, into actions: inout [PodAction]) -> Bool
    {
        let look = self.look
        self.look = .none
        // The runner repeats the question when the runtime is back.
        guard case .success(let observation) = result else { return false }
        if look != .running { self.observe(into: &actions) }
        guard look == .running || look == .toRepeat else { return false }
        self.observation = observation
        return true
    }

    mutating func receive(_ event: RuntimeEvent) { self.events.append(event) }

    /// Asks for the first look, and for one after an event that is not known and that no operation answers for.
    /// - Parameter isExpected: true of events that an operation under way causes.
    mutating func catchUp(into actions: inout [PodAction], isExpected: (RuntimeEvent) -> Bool) {
        if self.observation == nil, self.look == .none { self.observe(into: &actions) }
        guard !self.events.isEmpty else { return }
        self.events = self.events.filter { !self.isKnown($0) }
        let isExplained = self.events.allSatisfy {
            isExpected($0) || $0.step == .deleted && self.removals.contains($0.id)
        }
        guard !isExplained else { return }
        self.events = []
        self.observe(into: &actions)
    }

    private func isKnown(_ event: RuntimeEvent) -> Bool {
        guard let observation = self.observation else { return false }
        if let container = observation.containers.first(where: { $0.id == event.id }) {
            switch event.step {
            case .created: return true
            case .started: return container.state == .running || container.state == .exited
            case .stopped: return container.state == .exited
            case .deleted: return false
            }
        }
        if let sandbox = observation.sandboxes.first(where: { $0.id == event.id }) {
            return event.step == .created || event.step == .started || event.step == .stopped && !sandbox.isReady
        }
        return event.step == .deleted
    }

    // MARK: Operations

    /// Outdates the look that is under way.
    mutating func operationDidEnd() {
        if self.look != .none { self.look = .stale }
    }

    /// Applies the result of an operation to the observation.
    mutating func update(_ change: (inout PodObservation) -> Void) {
        guard var observation = self.observation else { return }
        change(&observation)
        self.observation = observation
    }

    /// Keeps, of each container, the newest and the one before it, for its logs and its last state.
    mutating func removeDeadContainers(into actions: inout [PodAction]) {
        var seen: [String: Int] = [:]
        var surplus: [String] = []
        for container in self.observation?.containers ?? [] {
            let count = seen[container.name, default: 0]
            seen[container.name] = count + 1
            guard count >= 2, container.state == .exited, !self.removals.contains(container.id) else { continue }
            surplus.append(container.id)
        }
        guard !surplus.isEmpty else { return }
        self.removals.formUnion(surplus)
        actions.append(.removeContainers(ids: surplus))
    }

    mutating func didRemove(containers ids: [String]) {
        self.removals.subtract(ids)
        self.observation?.remove(containers: Set(ids))
    }
}
