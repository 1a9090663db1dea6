internal import Core
internal import KubernetesAPI

/// The restart of all containers by a `RestartAllContainers` rule (KEP-5532).
///
/// The containers are killed and removed, so that the pod starts as a new one does, but in the same sandbox and with
/// the same volumes. Ephemeral containers go on running.
struct PodRestart: Sendable {
    /// The next step for the pod's machine.
    enum Step {
        /// No restart is under way.
        case idle
        /// Kill these containers, if any, and start none.
        case kill([ObservedContainer])
        /// All containers are gone: report that, and call `finish`.
        case cleared
    }

    /// The state of a container that was removed for a restart.
    static let removal = WaitingReason(
        "RestartingAllContainers",
        "The container is removed because RestartAllContainers in place"
    )

    /// There is no back-off, so this least time between two restarts keeps a pod from taking all of the runtime's time.
    private static let interval = Duration.seconds(1)

    private(set) var isUnderWay: Bool
    private(set) var notBefore: Instant?
    private var removing: [String] = []

    /// - Parameter status: the status from an earlier kubelet, which may have begun a restart.
    init(_ status: CoreV1.PodStatus) {
        self.isUnderWay = status.conditions.contains { $0.type == .allContainersRestarting && $0.status == .true }
    }

    mutating func plan(
        _ containers: PodContainers,
        given facts: PodContainers.Facts,
        now: Instant,
        into actions: inout [PodAction]
    ) -> Step {
        guard facts.desired.mayRestartAll else { return .idle }
        let lifecycle = containers.lifecycle(given: facts)
        let ruled = facts.desired.initContainers + facts.desired.containers
        let causes = ruled.compactMap { lifecycle.exitThatRestartsAll(of: $0)?.id }
        let isDue = !causes.isEmpty && !Self.hasFirstStartsLeft(lifecycle, status: facts.status)
        guard self.isUnderWay || isDue else { return .idle }
        self.isUnderWay = true
        let all = Self.containers(in: facts.observation, tracks: containers.tracks)
        let alive = all.filter { $0.state == .running || $0.state == .unknown }
        guard alive.isEmpty, facts.stops.ids.isEmpty, !containers.isStarting, self.removing.isEmpty,
            self.notBefore ?? now <= now
        else { return .kill(alive) }
        guard !all.isEmpty else { return .cleared }
        // The causes go last, so that a kubelet that takes over halfway still finds them.
        self.removing = all.map(\.id).filter { !causes.contains($0) } + causes
        actions.append(.resetContainers(ids: self.removing))
        return .kill([])
    }

    /// True while a regular container still awaits its turn to start. Kubernetes' kubelet tries them all in one pass
    /// before it sees an exit, so a container that exits at once does not keep the later ones from ever running.
    private static func hasFirstStartsLeft(_ lifecycle: PodLifecycle, status: CoreV1.PodStatus) -> Bool {
        guard let sandbox = lifecycle.observation.sandboxes.first, sandbox.isReady else { return false }
        return lifecycle.toStart(in: sandbox.id).contains { container in
            guard let track = lifecycle.tracks[container.name], track.role == .main else { return false }
            let wasCreated =
                lifecycle.observation.latest(container.name) != nil
                || status.containerStatuses.contains { $0.name == container.name && !$0.containerID.isEmpty }
            return !wasCreated && track.problem == nil && track.image.problem == nil
        }
    }

    mutating func didRemove(containers ids: [String]) {
        if ids == self.removing { self.removing = [] }
    }

    mutating func finish(now: Instant) {
        self.isUnderWay = false
        self.notBefore = now + Self.interval
    }

    /// Returns the containers that a restart removes.
    static func containers(in observation: PodObservation, tracks: [String: ContainerTrack]) -> [ObservedContainer] {
        observation.containers.filter { tracks[$0.name]?.role != .ephemeral }
    }
}

extension CoreV1.ContainerStatus {
    /// True from the container's removal for a restart of all containers until it is created again.
    var awaitsPodRestart: Bool {
        self.containerID.isEmpty && self.lastState.terminated?.reason == PodRestart.removal.reason
    }
}
