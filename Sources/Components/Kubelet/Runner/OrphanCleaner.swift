internal import Core
internal import KubernetesAPI
internal import Linux
internal import Logging
internal import Logs
internal import Synchronization

/// Removes what is left of pods that were deleted while no kubelet ran: sandboxes, directories and logs.
struct OrphanCleaner: Sendable {
    /// Pod UIDs that tasks share. State: `Mutex`.
    private final class UIDs: Sendable {
        let all = Mutex<Set<String>>([])
    }

    let tools: PodTools
    let pods: PodManager

    private static let interval = Duration.seconds(60)
    /// The time for which the cleanup of one orphan waits for a volume that does not answer.
    private static let timeout = Duration.seconds(10)

    /// Cleans up until cancelled. Must be started only after the node's desired pods are known.
    func run() async {
        let underWay = UIDs()
        await withDiscardingTaskGroup { group in
            while !Task.isCancelled {
                // Each directory has a task of its own, because a driver or `umount` may hang.
                for uid in await self.clean() where underWay.all.withLock({ $0.insert(uid).inserted }) {
                    group.addTask {
                        await self.removeDirectory(ofPod: uid)
                        underWay.all.withLock { _ = $0.remove(uid) }
                    }
                }
                try? await self.tools.context.clock.tick(every: Self.interval)
            }
        }
    }

    private func removeDirectory(ofPod uid: String) async {
        // A static pod may have come back meanwhile.
        guard !self.pods.knows(uid: uid) else { return }
        let pod = CoreV1.Pod { $0.metadata.uid = uid }
        do {
            try await BlockingWork.attempt("clean up", for: BlockingWork.Pod(pod), timeout: Self.timeout) {
                try await self.tools.unmountVolumes(of: pod)
            }
            self.tools.context.logger.succeeded(to: "clean up orphaned pod", uid)
        } catch {
            self.tools.context.logger.failed(to: "clean up orphaned pod", uid, cause: error, logAfter: .zero)
        }
    }

    /// Termination grace periods in seconds, by pod UID, read from the pods' containers.
    private static func gracePeriods(of containers: [CRI.Container]) -> [String: Int64] {
        var periods: [String: Int64] = [:]
        for container in containers {
            guard let uid = container.labels[KubernetesLabel.podUID],
                let period = container.annotations[KubernetesLabel.terminationGracePeriod].flatMap({ Int64($0) })
            else { continue }
            periods[uid] = period
        }
        return periods
    }

    /// - Returns: the UIDs of the orphans whose directories are left to be removed.
    @discardableResult func clean() async -> [String] {
        var running: Set<String> = []
        do throws(CRIError) {
            let periods = Self.gracePeriods(of: try await self.tools.context.cri.listContainers())
            for sandbox in try await self.tools.context.cri.listPodSandboxes() {
                let labels = sandbox.labels
                guard let uid = labels[KubernetesLabel.podUID] else { continue }
                running.insert(uid)
                guard !self.pods.knows(uid: uid) else { continue }
                self.pods.removeOrphan(
                    CoreV1.Pod {
                        $0.metadata.name = labels[KubernetesLabel.podName] ?? ""
                        $0.metadata.namespace = labels[KubernetesLabel.podNamespace] ?? ""
                        $0.metadata.uid = uid
                        let source = StaticPod.sourceAnnotation
                        $0.metadata.annotations[source] = sandbox.annotations[source]
                        $0.spec.terminationGracePeriodSeconds = periods[uid]
                    }
                )
            }
        } catch {
            return []
        }
        await self.tools.resources?.releaseAll { self.pods.knows(uid: $0) }
        let alive = running
        await self.tools.cgroups?.removeAll { alive.contains($0) || self.pods.knows(uid: $0) }
        let root = "\(self.tools.context.configuration.rootDirectory)/pods"
        let names = (try? await FileThreads.run { try Files.names(in: root) }) ?? []
        await self.cleanLogs { !running.contains($0) && !self.pods.knows(uid: $0) }
        await self.cleanLinks()
        await self.releaseClaims { !running.contains($0) && !self.pods.knows(uid: $0) }
        return names.filter { !running.contains($0) && !self.pods.knows(uid: $0) }
    }

    /// Releases the ResourceClaims of orphans, and of terminated pods, whose drivers may have been unavailable earlier.
    private func releaseClaims(_ isOrphan: (String) -> Bool) async {
        guard let claims = self.tools.claims else { return }
        let ended = Set(self.pods.pods.filter(\.status.isOver).map(\.metadata.uid))
        do {
            try await claims.release { isOrphan($0) || ended.contains($0) }
            self.tools.context.logger.succeeded(to: "unprepare ResourceClaims")
        } catch {
            self.tools.context.logger.failed(to: "unprepare ResourceClaims", cause: error, logAfter: .zero)
        }
    }

    /// Removes the log directories of the pods whose UIDs `isOrphan` accepts.
    private func cleanLogs(_ isOrphan: (String) -> Bool) async {
        let root = self.tools.context.configuration.podLogsDirectory
        let shared = self.tools.context.configuration.sharedLogs
        for name in (try? await FileThreads.run { try Files.names(in: root) }) ?? [] {
            // Pod log directories are named `<namespace>_<name>_<uid>`. Other logs may be here too.
            let parts = name.split(separator: "_", omittingEmptySubsequences: false)
            guard parts.count == 3, isOrphan(String(parts[2])) else { continue }
            if let shared, (try? await FileThreads.run({ shared.owns(name) })) != true { continue }
            await self.tools.context.removeLogs("\(root)/\(name)")
        }
    }

    /// Removes the log links of containers that the runtime no longer has.
    private func cleanLinks() async {
        // The links are read first, so that none belongs to a container that is newer than the list.
        guard let shared = self.tools.context.configuration.sharedLogs,
            let links = try? await FileThreads.run({ shared.ownLinks() }),
            let containers = try? await self.tools.context.cri.listContainers()
        else { return }
        let stale = Set(links.keys).subtracting(
            containers.map {
                SharedPodLogs.linkName(
                    pod: $0.labels[KubernetesLabel.podName] ?? "",
                    namespace: $0.labels[KubernetesLabel.podNamespace] ?? "",
                    container: $0.metadata.name,
                    id: $0.id
                )
            }
        )
        try? await FileThreads.run { try shared.removeLinks(stale) }
    }
}
