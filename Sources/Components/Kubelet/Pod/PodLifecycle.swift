internal import KubernetesAPI

/// A pod's lifecycle, derived from its containers: which to start, and whether the pod has finished.
struct PodLifecycle {
    let initContainers: [CoreV1.Container]
    let containers: [CoreV1.Container]
    let ephemeralContainers: [CoreV1.Container]
    let restartPolicy: CoreV1.RestartPolicy
    let observation: PodObservation
    let tracks: [String: ContainerTrack]

    /// `Succeeded` or `Failed` when nothing of the pod is to run any more.
    var terminalPhase: CoreV1.PodPhase? {
        let hasFailedToInitialize = self.initContainers.contains { container in
            guard let latest = self.observation.latest(container.name), latest.state == .exited else { return false }
            return latest.exitCode != 0 && !self.restarts(container, after: latest)
        }
        if hasFailedToInitialize { return .failed }
        var codes: [Int32] = []
        for container in self.containers {
            guard let latest = self.observation.latest(container.name), latest.state == .exited,
                !self.restarts(container, after: latest)
            else { return nil }
            codes.append(latest.exitCode)
        }
        return codes.allSatisfy { $0 == 0 } ? .succeeded : .failed
    }

    /// Returns the containers to start now, in order, without regard to backoff or the availability of images.
    func toStart(in sandboxID: String) -> [CoreV1.Container] {
        self.missing(in: sandboxID).filter { self.exitThatRestartsAll(of: $0) == nil }
    }

    /// Returns the exited instance of a container, if its rule asks for the restart of all containers.
    func exitThatRestartsAll(of container: CoreV1.Container) -> ObservedContainer? {
        guard let latest = self.observation.latest(container.name), latest.state == .exited,
            self.tracks[container.name]?.stoppedForRestart != latest.id
        else { return nil }
        return container.restartRule(for: latest.exitCode)?.action == .restartAllContainers ? latest : nil
    }

    private func missing(in sandboxID: String) -> [CoreV1.Container] {
        // Ephemeral containers do not wait for init containers: they may be meant to debug a pod that cannot start.
        var wanted = self.ephemeralContainers.filter { self.observation.latest($0.name) == nil }
        let isInitialized = self.isInitialized(in: sandboxID)
        for container in self.initContainers {
            let latest = self.observation.latest(container.name, in: sandboxID)
            if container.isSidecar {
                if latest?.state != .running { wanted.append(container) }
                if !isInitialized, latest?.state != .running || !self.isStarted(container) {
                    return wanted
                }
                continue
            }
            if isInitialized { continue }
            if let latest, latest.state == .exited, latest.exitCode == 0 { continue }
            if latest?.state != .running { wanted.append(container) }
            return wanted
        }
        return wanted + self.containers.filter { self.mustStart($0, in: sandboxID) }
    }

    /// True if all init containers have completed. Once a main container was started they have, even if the runtime no
    /// longer knows them.
    func isInitialized(in sandboxID: String?) -> Bool {
        if self.containers.contains(where: { self.observation.latest($0.name, in: sandboxID) != nil }) { return true }
        return self.initContainers.allSatisfy { container in
            let latest = self.observation.latest(container.name, in: sandboxID)
            if container.isSidecar {
                return latest?.state == .running && self.isStarted(container)
            }
            return latest?.state == .exited && latest?.exitCode == 0
        }
    }

    private func mustStart(_ container: CoreV1.Container, in sandboxID: String) -> Bool {
        guard let latest = self.observation.latest(container.name) else { return true }
        switch latest.state {
        case .running: return false
        case .created, .unknown: return true
        case .exited: return self.restarts(container, after: latest)
        }
    }

    private func isStarted(_ sidecar: CoreV1.Container) -> Bool { self.tracks[sidecar.name]?.probes?.isStarted == true }

    /// True if a container that has exited runs again: by a rule or the policy, or because it was stopped for that.
    func restarts(_ container: CoreV1.Container, after exited: ObservedContainer) -> Bool {
        if self.tracks[container.name]?.stoppedForRestart == exited.id { return true }
        if container.restartRule(for: exited.exitCode) != nil { return true }
        switch container.restartPolicy ?? self.restartPolicy {
        case .never: return false
        case .onFailure: return exited.exitCode != 0
        default: return true
        }
    }

    /// The init containers that end before the others start.
    static func passing(_ spec: CoreV1.PodSpec) -> [CoreV1.Container] {
        spec.initContainers.filter { !$0.isSidecar }
    }
}
