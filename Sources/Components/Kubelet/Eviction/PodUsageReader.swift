internal import KubernetesAPI
internal import Linux

/// Measures what pods use.
struct PodUsageReader: Sendable {
    let context: KubeletContext

    /// The time for which eviction waits for a pod whose files do not answer.
    private static let timeout = Duration.seconds(5)

    /// The runtime's usage stats for all pods, by UID. `withFiles` adds their files on the node's disk, which requires
    /// a directory walk.
    func read(_ pods: [CoreV1.Pod], withFiles: Bool) async -> [String: PodUsage] {
        var result: [String: PodUsage] = [:]
        for stats in (try? await self.context.cri.listContainerStats()) ?? [] {
            guard let uid = stats.attributes.labels[KubernetesLabel.podUID] else { continue }
            let container = PodUsage.Container(
                name: stats.attributes.metadata.name,
                memoryBytes: Int64(clamping: stats.memory.workingSetBytes.value),
                diskBytes: Int64(clamping: stats.writableLayer.usedBytes.value)
            )
            result[uid, default: PodUsage()].containers.append(container)
            result[uid]?.inodes += Int64(clamping: stats.writableLayer.inodesUsed.value)
        }
        for stats in (try? await self.context.cri.listPodSandboxStats()) ?? [] {
            guard let uid = stats.attributes.labels[KubernetesLabel.podUID] else { continue }
            result[uid, default: PodUsage()].processes += Int64(clamping: stats.linux.process.processCount.value)
        }
        guard withFiles else { return result }
        let measured = await pods.mapAtOnce { [result] pod -> PodUsage in
            var usage = result[pod.metadata.uid] ?? PodUsage()
            await BlockingWork.attempt("measure local storage", for: BlockingWork.Pod(pod), timeout: Self.timeout) {
                await self.addFiles(of: pod, to: &usage)
            }
            return usage
        }
        for (pod, usage) in zip(pods, measured) { result[pod.metadata.uid] = usage }
        return result
    }

    /// Measures a pod's emptyDir volumes on the disk, its logs, and the files that its containers can write to.
    private func addFiles(of pod: CoreV1.Pod, to usage: inout PodUsage) async {
        let paths = PodPaths(self.context.configuration, pod.metadata)
        let logs = await Self.measure(paths.logs)
        usage.logBytes = logs.bytes
        usage.inodes += logs.inodes
        let hostsFile = paths.hostsFile
        let hostsBytes = (try? await FileThreads.run { try FileStatus(hostsFile).size }) ?? 0
        // A container chooses the length of a sparse file, so it is capped to keep the sums from overflowing.
        usage.fileBytes = await Self.measure(paths.root + "/containers").bytes + min(hostsBytes, 1 << 50)
        for volume in pod.spec.volumes where volume.volumeSource.emptyDir.map({ $0.medium != .memory }) ?? false {
            let files = await Self.measure(paths.volume(volume.name, plugin: "empty-dir"))
            usage.emptyDirBytes[volume.name] = files.bytes
            usage.inodes += files.inodes
        }
    }

    private static func measure(_ path: String) async -> DirectoryUsage {
        (try? await FileThreads.run { DirectoryUsage.of(path) }) ?? DirectoryUsage()
    }
}
