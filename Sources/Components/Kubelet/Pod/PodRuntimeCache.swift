/// The last known runtime state of one pod, updated from the results of operations and by querying the runtime.
///
/// A query (a `Look`) takes several calls, so events that the pod's own operations cause do not trigger one.
struct PodRuntimeCache: Sendable {
    private enum Look {
        case none, running
        /// Something changed during the query: its result is used, and another query follows.
        case toRepeat
        /// An operation ended during the query. The query's result may be older than the operation's, and is dropped.
        case stale
    }

    /// The last known state; nil until the first query has returned.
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
        // The runner repeats the query when the runtime is back.
        guard case .success(let observation) = result else { return false }
        if look != .running { self.observe(into: &actions) }
        guard look == .running || look == .toRepeat else { return false }
        self.observation = observation
        return true
    }

    mutating func receive(_ event: RuntimeEvent) { self.events.append(event) }

    /// Requests the first query, and another one after any event that is neither known nor expected.
    /// - Parameter isExpected: true for events that an operation under way causes.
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

    /// Marks the query that is under way as stale.
    mutating func operationDidEnd() {
        if self.look != .none { self.look = .stale }
    }

    /// Applies the result of an operation to the observation.
    mutating func update(_ change: (inout PodObservation) -> Void) {
        guard var observation = self.observation else { return }
        change(&observation)
        self.observation = observation
    }

    /// Removes dead containers. The two newest of each name are kept, for their logs and the last state.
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
