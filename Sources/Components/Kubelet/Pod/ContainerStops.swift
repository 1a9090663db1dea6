internal import Core
internal import KubernetesAPI

/// The graceful termination of a pod's containers: the preStop hook first, then the runtime's stop.
struct ContainerStops: Sendable {
    /// A container that is to be stopped, with the message and field path of its Killing event.
    struct Request: Sendable {
        var container: ObservedContainer
        var message: String
        var fieldPath: String
        var hasPreStop: Bool
        var deadline: Instant
    }

    private struct Stop {
        /// The end of the container's grace period.
        var deadline: Instant
        /// True if the preStop hook has finished, or there is none.
        var isPrepared: Bool
        /// True if the runtime was asked to stop the container.
        var isAsked = false
    }

    /// The minimum grace period that a container gets to exit.
    private static let graceMin = Duration.seconds(2)

    /// The stops in progress, by container ID.
    private var stops: [String: Stop] = [:]

    /// The containers that are being stopped.
    var ids: some Collection<String> { self.stops.keys }

    /// The deadlines of containers that wait for their hook or their turn.
    var deadlines: [Instant] { self.stops.values.filter { !$0.isAsked }.map(\.deadline) }

    func contains(_ id: String) -> Bool { self.stops[id] != nil }

    func isAsked(_ id: String) -> Bool { self.stops[id]?.isAsked == true }

    /// Stops a container without regard to the others.
    mutating func stop(_ request: Request, now: Instant, into actions: inout [PodAction]) {
        self.prepare(request, now: now, into: &actions)
        self.askRuntime(toStop: request.container, now: now, into: &actions)
    }

    /// Stops all live containers of a terminating pod. All preStop hooks run at once; sidecars are stopped last, unless
    /// the grace period is over.
    mutating func stopAll(_ requests: [Request], of desired: DesiredPod, now: Instant, into actions: inout [PodAction])
    {
        let alive = requests.map(\.container)
        // A container that exited by itself before its turn no longer needs to be stopped.
        self.stops = self.stops.filter { stop in stop.value.isAsked || alive.contains { $0.id == stop.key } }
        for request in requests { self.prepare(request, now: now, into: &actions) }
        let isOverdue = requests.allSatisfy { $0.deadline <= now }
        for container in isOverdue ? alive : Self.nextToStop(among: alive, of: desired) {
            self.askRuntime(toStop: container, now: now, into: &actions)
        }
    }

    /// Asks the runtime to stop a container, unless its preStop hook is still running within the grace period.
    mutating func askRuntime(toStop container: ObservedContainer, now: Instant, into actions: inout [PodAction]) {
        guard let stop = self.stops[container.id], !stop.isAsked, stop.isPrepared || stop.deadline <= now else {
            return
        }
        self.stops[container.id]?.isAsked = true
        let left = max(Self.graceMin, stop.deadline - now)
        actions.append(.stopContainer(id: container.id, name: container.name, grace: left))
    }

    mutating func didRunPreStop(_ id: String) { self.stops[id]?.isPrepared = true }

    mutating func didStop(_ id: String) { self.stops[id] = nil }

    /// Returns the containers to stop next: first all that are not sidecars, then the sidecars in reverse start order.
    private static func nextToStop(among alive: [ObservedContainer], of desired: DesiredPod) -> [ObservedContainer] {
        let sidecars = desired.initContainers.filter(\.isSidecar).map(\.name)
        let served = alive.filter { !sidecars.contains($0.name) }
        guard served.isEmpty else { return served }
        let last = sidecars.last { name in alive.contains { $0.name == name } }
        return alive.filter { $0.name == last }
    }

    /// Records the Killing event and starts the preStop hook, once. Later calls can only shorten the grace period.
    private mutating func prepare(_ request: Request, now: Instant, into actions: inout [PodAction]) {
        let container = request.container
        let deadline = request.deadline
        if let earlier = self.stops[container.id] {
            guard deadline + .seconds(1) < earlier.deadline else { return }
            self.stops[container.id] = Stop(deadline: deadline, isPrepared: earlier.isPrepared)
            return
        }
        actions.append(.event(.normal("Killing", request.message, fieldPath: request.fieldPath)))
        self.stops[container.id] = Stop(deadline: deadline, isPrepared: !request.hasPreStop)
        guard request.hasPreStop else { return }
        actions.append(.runPreStop(id: container.id, name: container.name, timeout: deadline - now))
    }
}
