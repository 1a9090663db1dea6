internal import KubernetesAPI
internal import Linux

/// Measures what pods use.
struct PodUsageReader: Sendable {
    let context: KubeletContext

    /// The time for which eviction waits for a pod whose files do not answer.
    private static let timeout = Duration.seconds(5)
    /// The age up to which the size of a writable layer is good enough to choose a victim.
    private static let layerAgeMax = Duration.seconds(60)
    /// The runtime itself waits five seconds for its walks at each try.
    private static let layerRetries = 12

    /// The runtime's figures for the containers of all pods, by the pods' UIDs.
    func readContainers() async -> [String: PodUsage] { Self.usage(in: await self.containerStats()) }

    /// The same, with the pods' numbers of processes.
    func readContainersAndProcesses() async -> [String: PodUsage] {
        var result = await self.readContainers()
        for stats in (try? await self.context.cri.listPodSandboxStats()) ?? [] {
            guard let uid = stats.attributes.labels[KubernetesLabel.podUID] else { continue }
            result[uid, default: PodUsage()].processes += Int64(clamping: stats.linux.process.processCount.value)
        }
        return result
    }

    /// All that some pods have on the node's disk, by their UIDs. That can take long.
    func readDisk(of pods: [CoreV1.Pod]) async -> [String: PodUsage] {
        let containers = Self.usage(in: await self.containerStatsWithLayers())
        let measured = await pods.mapAtOnce { pod in
            (pod.metadata.uid, await self.addingFiles(of: pod, to: containers[pod.metadata.uid]))
        }
        return Dictionary(measured) { first, _ in first }
    }

    private func containerStats() async -> [CRI.ContainerStats] {
        (try? await self.context.cri.listContainerStats()) ?? []
    }

    /// Waits, for about a minute at most, until the runtime has measured all writable layers. It answers without those
    /// that take long, and the pod with the most files would then seem to have none.
    private func containerStatsWithLayers() async -> [CRI.ContainerStats] {
        let oldest = (self.context.clock.now() - Self.layerAgeMax).nanosecondsSinceEpoch
        var all = await self.containerStats()
        for _ in 0..<Self.layerRetries where all.contains(where: { $0.writableLayer.timestamp < oldest }) {
            try? await self.context.clock.sleep(for: .seconds(1))
            all = (try? await self.context.cri.listContainerStats()) ?? all
        }
        return all
    }

    private static func usage(in containers: [CRI.ContainerStats]) -> [String: PodUsage] {
        var result: [String: PodUsage] = [:]
        for stats in containers {
            guard let uid = stats.attributes.labels[KubernetesLabel.podUID] else { continue }
            let container = PodUsage.Container(
                name: stats.attributes.metadata.name,
                memoryBytes: Int64(clamping: stats.memory.workingSetBytes.value),
                diskBytes: Int64(clamping: stats.writableLayer.usedBytes.value)
            )
            result[uid, default: PodUsage()].containers.append(container)
            result[uid]?.inodes += Int64(clamping: stats.writableLayer.inodesUsed.value)
        }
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
