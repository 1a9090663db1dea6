internal import KubernetesAPI
internal import Linux

/// Measures what pods use.
struct PodUsageReader: Sendable {
    let context: KubeletContext

    /// The time for which eviction waits for a pod whose files do not answer.
    private static let timeout = Duration.seconds(5)
    /// The age up to which the size of a writable layer is good enough to choose a victim.
    private static let layerAgeMax = Duration.seconds(60)

    /// Waits, for about a minute at most, until the runtime has measured all writable layers. It answers without those
    /// that take long, and the pod with the most files would then seem to have none.
    func awaitLayers() async {
        let oldest = (self.context.clock.now() - Self.layerAgeMax).nanosecondsSinceEpoch
        for _ in 0..<12 {
            let all = (try? await self.context.cri.listContainerStats()) ?? []
            if all.allSatisfy({ $0.writableLayer.timestamp >= oldest }) { return }
            try? await self.context.clock.sleep(for: .seconds(1))
        }
    }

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
        let measured = await pods.mapAtOnce { [result] pod in
            await self.addingFiles(of: pod, to: result[pod.metadata.uid])
        }
        for (pod, usage) in zip(pods, measured) { result[pod.metadata.uid] = usage }
        return result
    }

    /// Returns a pod's usage with that of its files, as far as they answer. That can take long.
    func addingFiles(of pod: CoreV1.Pod, to usage: PodUsage?) async -> PodUsage {
        var usage = usage ?? PodUsage()
        await BlockingWork.attempt("measure local storage", for: BlockingWork.Pod(pod), timeout: Self.timeout) {
            await self.addFiles(of: pod, to: &usage)
        }
        return usage
    }

    /// Measures the logs of a pod's running containers, its volumes on the disk, and the files that it can write to.
    private func addFiles(of pod: CoreV1.Pod, to usage: inout PodUsage) async {
        let paths = PodPaths(self.context.configuration, pod.metadata)
        for index in usage.containers.indices {
            let logs = await Self.measure(paths.logs + "/" + usage.containers[index].name)
            usage.containers[index].diskBytes += logs.bytes
            usage.inodes += logs.inodes
        }
        let hostsFile = paths.hostsFile
        usage.fileBytes = (try? await FileThreads.run { DirectoryUsage.ofEntry(hostsFile).bytes }) ?? 0
        usage.fileBytes += await Self.measure(paths.root + "/containers").bytes
        usage.fileBytes += await Self.measure(paths.volumes(of: "configmap")).bytes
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
