internal import Core
internal import KubernetesAPI
internal import Linux

/// Queries the runtime for a pod's sandboxes and containers.
struct CRIObserver: Sendable {
    let cri: CRIClient
    /// The node's addresses. The family of the first one decides the order of a pod's addresses.
    var nodeIPs: [String] = []

    /// Reads the state of one pod. Exited containers in `known` are not queried again, because they no longer change.
    func observe(podUID: String, known: PodObservation) async throws(CRIError) -> PodObservation {
        let labels = [KubernetesLabel.podUID: podUID]
        var sandboxes: [ObservedSandbox] = []
        for item in try await self.cri.listPodSandboxes(labels: labels) {
            sandboxes.append(try await self.sandbox(item))
        }
        let ended = known.containers.filter { $0.state == .exited }
        var containers: [ObservedContainer] = []
        for item in try await self.cri.listContainers(labels: labels) {
            if let container = ended.first(where: { $0.id == item.id }) {
                containers.append(container)
            } else if let container = try await self.container(item.id, sandboxID: item.podSandboxId) {
                containers.append(container)
            }
        }
        return PodObservation(sandboxes: sandboxes, containers: containers)
    }

    private func sandbox(_ item: CRI.PodSandbox) async throws(CRIError) -> ObservedSandbox {
        let dead = ObservedSandbox(
            id: item.id,
            attempt: item.metadata.attempt,
            isReady: false,
            createdAt: Instant(nanosecondsSinceEpoch: item.createdAt)
        )
        guard item.state == .sandboxReady else { return dead }
        do throws(CRIError) {
            return Self.sandbox(try await self.cri.podSandboxStatus(item.id), nodeIPs: self.nodeIPs)
        } catch {
            guard error.isNotFound else { throw error }
            return dead
        }
    }

    /// Converts a sandbox's status. However many addresses the CNI plugin assigned, a pod keeps one per IP family, and
    /// the node's primary family comes first.
    static func sandbox(_ status: CRI.PodSandboxStatus, nodeIPs: [String]) -> ObservedSandbox {
        let ips = ([status.network.ip] + status.network.additionalIps.map(\.ip)).compactMap { IPAddress($0) }
        let primary = nodeIPs.first.flatMap { IPAddress($0) }?.family ?? .ipv4
        return ObservedSandbox(
            id: status.id,
            attempt: status.metadata.attempt,
            isReady: status.state == .sandboxReady,
            createdAt: Instant(nanosecondsSinceEpoch: status.createdAt),
            ips: [primary, primary.other].compactMap { family in ips.first { $0.family == family }?.description }
        )
    }

    /// Asks for one container; nil when the runtime no longer has it.
    func container(_ id: String, sandboxID: String) async throws(CRIError) -> ObservedContainer? {
        do throws(CRIError) {
            return await Self.container(try await self.cri.containerStatus(id), sandboxID: sandboxID)
        } catch {
            guard error.isNotFound else { throw error }
            return nil
        }
    }

    /// Reads a container's status.
    static func container(_ status: CRI.ContainerStatus, sandboxID: String) async -> ObservedContainer {
        let state: ObservedContainer.State
        switch status.state {
        case .containerCreated: state = .created
        case .containerRunning: state = .running
        case .containerExited: state = .exited
        default: state = .unknown
        }
        let annotations = status.annotations
        var container = ObservedContainer(
            id: status.id,
            sandboxID: sandboxID,
            name: status.labels[KubernetesLabel.containerName] ?? status.metadata.name,
            attempt: status.metadata.attempt,
            state: state,
            createdAt: Instant(nanosecondsSinceEpoch: status.createdAt)
        )
        if status.startedAt > 0 { container.startedAt = Instant(nanosecondsSinceEpoch: status.startedAt) }
        if status.finishedAt > 0 { container.finishedAt = Instant(nanosecondsSinceEpoch: status.finishedAt) }
        container.exitCode = status.exitCode
        container.reason = status.reason
        container.message = status.message
        container.image = status.image.userSpecifiedImage
        container.imageID = status.imageRef.isEmpty ? status.imageId : status.imageRef
        container.hash = annotations[KubernetesLabel.hash] ?? ""
        container.restartCount =
            annotations[KubernetesLabel.restartCount].flatMap { Int32($0) } ?? Int32(clamping: status.metadata.attempt)
        container.logPath = status.logPath
        container.recursiveReadOnlyPaths = status.mounts.filter(\.recursiveReadOnly).map(\.containerPath)
        if status.user.hasLinux {
            container.user = CoreV1.ContainerUser {
                $0.linux = CoreV1.LinuxContainerUser {
                    $0.uid = status.user.linux.uid
                    $0.gid = status.user.linux.gid
                    $0.supplementalGroups = status.user.linux.supplementalGroups
                }
            }
        }
        if state == .exited, let message = await TerminationMessage.read(status) {
            container.message += container.message.isEmpty ? message : ": " + message
        }
        return container
    }
}
