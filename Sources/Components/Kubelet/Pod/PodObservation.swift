/// A snapshot of one pod's state in the container runtime.
struct PodObservation: Hashable, Sendable {
    /// The sandboxes, newest first.
    private(set) var sandboxes: [ObservedSandbox]
    /// The containers. Among those of the same name, the newest comes first.
    private(set) var containers: [ObservedContainer]

    init(sandboxes: [ObservedSandbox] = [], containers: [ObservedContainer] = []) {
        self.sandboxes = sandboxes.sorted { ($0.attempt, $0.createdAt, $0.id) > ($1.attempt, $1.createdAt, $1.id) }
        // The attempt is compared before the creation time, because the clock may have been set back.
        self.containers = containers.sorted { ($0.attempt, $0.createdAt, $0.id) > ($1.attempt, $1.createdAt, $1.id) }
    }

    /// The newest container of a name, in one sandbox or in any.
    func latest(_ name: String, in sandboxID: String? = nil) -> ObservedContainer? {
        self.containers.first { $0.name == name && (sandboxID == nil || $0.sandboxID == sandboxID) }
    }

    /// The newest exited container of a name that is older than `container`.
    func previous(to container: ObservedContainer) -> ObservedContainer? {
        var isPast = false
        for other in self.containers where other.name == container.name {
            if isPast, other.state == .exited { return other }
            if other.id == container.id { isPast = true }
        }
        return nil
    }

    /// Adds or replaces one container with the state that an operation reported. An exit is final: a query that
    /// began after the operation's last call may have been answered before it.
    mutating func merge(_ container: ObservedContainer) {
        let hasExited = self.containers.contains { $0.id == container.id && $0.state == .exited }
        guard !hasExited || container.state == .exited else { return }
        let others = self.containers.filter { $0.id != container.id }
        self = PodObservation(sandboxes: self.sandboxes, containers: others + [container])
    }

    /// Adds or replaces one sandbox with the state that an operation reported.
    mutating func merge(_ sandbox: ObservedSandbox) {
        let others = self.sandboxes.filter { $0.id != sandbox.id }
        self = PodObservation(sandboxes: others + [sandbox], containers: self.containers)
    }

    /// Forgets containers that were removed.
    mutating func remove(containers ids: Set<String>) {
        self.containers.removeAll { ids.contains($0.id) }
    }

    /// Marks a sandbox as stopped. The states of its containers are left unchanged.
    mutating func markStopped(sandbox id: String) {
        for index in self.sandboxes.indices where self.sandboxes[index].id == id {
            self.sandboxes[index].isReady = false
        }
    }
}
