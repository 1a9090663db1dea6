internal import Documents
package import KubernetesAPI
internal import Wire

/// A summary of a pod's statuses, as `kubectl get pods` shows it.
package struct PodSummary: Hashable, Sendable {
    /// Running, Pending, CrashLoopBackOff, Init:1/2, Terminating, …
    package private(set) var reason: String
    /// Containers that pass their readiness probes, sidecars included.
    package private(set) var readyContainers = 0
    /// The number of long-running containers, sidecars included.
    package private(set) var totalContainers: Int
    /// The containers' restart count.
    package private(set) var restarts: Int64 = 0
    /// The latest termination time of a container that was then restarted.
    package private(set) var lastRestart: MetaV1.Time?

    private static let unreachable = "NodeLost"

    /// Sums a pod up.
    package init(_ pod: CoreV1.Pod) {
        let sidecars = Set(pod.spec.initContainers.filter(\.isSidecar).map(\.name))
        self.reason = pod.status.reason.orDefault(pod.status.phase.rawValue)
        self.totalContainers = pod.spec.containers.count + sidecars.count
        let conditions = pod.status.conditions
        if conditions.contains(where: { $0.type == .podScheduled && $0.reason == "SchedulingGated" }) {
            self.reason = "SchedulingGated"
        }
        let isInitializing = self.readInitContainers(pod, sidecars)
        let isInitialized = conditions.contains { $0.type == .initialized && $0.status == .true }
        if !isInitializing || isInitialized { self.readContainers(pod, sidecars) }
        guard pod.metadata.deletionTimestamp != nil else { return }
        if pod.status.reason == Self.unreachable {
            self.reason = "Unknown"
        } else if !pod.status.hasTerminalPhase {
            self.reason = "Terminating"
        }
    }

    /// `2 (5m ago)`
    var restartCell: JSONValue {
        guard self.restarts != 0, let lastRestart else { return .string("\(self.restarts)") }
        return .age(of: lastRestart, prefix: "\(self.restarts) (", suffix: " ago)")
    }

    /// - Returns: true if an init container has not yet completed successfully.
    private mutating func readInitContainers(_ pod: CoreV1.Pod, _ sidecars: Set<String>) -> Bool {
        for (index, container) in pod.status.initContainerStatuses.enumerated() {
            self.countRestarts(of: container)
            let state = container.state
            let isSidecar = sidecars.contains(container.name)
            if let ended = state.terminated, ended.exitCode == 0 { continue }
            if isSidecar, container.started == true {
                if container.ready { self.readyContainers += 1 }
                continue
            }
            if let ended = state.terminated {
                self.reason = "Init:" + Self.text(ended)
            } else if let reason = state.waiting?.reason, !reason.isEmpty, reason != "PodInitializing" {
                self.reason = "Init:\(reason)"
            } else {
                self.reason = "Init:\(index)/\(pod.spec.initContainers.count)"
            }
            return true
        }
        return false
    }

    private mutating func readContainers(_ pod: CoreV1.Pod, _ sidecars: Set<String>) {
        // From now on, sidecars are the only init containers whose restarts count.
        self.restarts = 0
        self.lastRestart = nil
        for container in pod.status.initContainerStatuses where sidecars.contains(container.name) {
            self.countRestarts(of: container)
        }
        var isOneRunning = false
        var failure: String?
        for container in pod.status.containerStatuses.reversed() {
            self.countRestarts(of: container)
            if let reason = container.state.waiting?.reason, !reason.isEmpty {
                self.reason = reason
            } else if let ended = container.state.terminated {
                self.reason = Self.text(ended)
                if ended.exitCode != 0 { failure = self.reason }
            } else if container.ready, container.state.running != nil {
                isOneRunning = true
                self.readyContainers += 1
            }
        }
        guard self.reason == "Completed" else { return }
        let isReady = pod.status.conditions.contains { $0.type == .ready && $0.status == .true }
        self.reason = isOneRunning && isReady ? "Running" : failure ?? (isOneRunning ? "NotReady" : "Completed")
    }

    private mutating func countRestarts(of container: CoreV1.ContainerStatus) {
        self.restarts += Int64(container.restartCount)
        guard let ended = container.lastState.terminated?.finishedAt, !ended.isUnset else { return }
        self.lastRestart = self.lastRestart.map { $0.instant < ended.instant ? ended : $0 } ?? ended
    }

    private static func text(_ ended: CoreV1.ContainerStateTerminated) -> String {
        if !ended.reason.isEmpty { return ended.reason }
        return ended.signal != 0 ? "Signal:\(ended.signal)" : "ExitCode:\(ended.exitCode)"
    }
}
