internal import Core
internal import KubernetesAPI
internal import Linux

/// The sources of stats and metrics other than the runtime.
struct StatsProvider: Sendable {
    let context: KubeletContext
    let csi: CSIMounter?
    let cgroups: CgroupLayout
    /// The kubelet's start, in wall time.
    let startedAt: Instant
    let rates = UsageRates()
    let processes = ContainerProcesses()
    /// The sizes of the pods' logs and of their volumes on the node's disk.
    let directories: DirectorySizes

    /// The time for which stats and metrics wait for a pod whose files do not answer.
    private static let timeout = Duration.seconds(2)

    init(context: KubeletContext, csi: CSIMounter?, cgroups: CgroupLayout) {
        self.context = context
        self.csi = csi
        self.cgroups = cgroups
        self.startedAt = context.clock.now()
        self.directories = DirectorySizes(clock: context.clock, ageMax: .zero) { directory in
            await BlockingWork.attempt("measure directories", for: directory.pod, timeout: Self.timeout) {
                try? await FileThreads.run { DirectoryUsage.of(directory.path) }
            }
        }
    }

    /// The file system usage of a pod's volume: as its driver says, if it does, or else as the kernel does.
    /// - Returns: nil if the volume does not answer.
    func usage(ofVolumeAt place: String, _ pod: CoreV1.Pod) async -> FileSystemUsage? {
        let directory = PodPaths(self.context.configuration, pod.metadata).root
        let system = self.context.system
        return await self.measuring(pod) {
            if let usage = await self.csi?.usage(at: place, ofPod: directory) { return usage }
            return try? await FileThreads.run { try system.usage(ofFileSystemAt: place) }
        }
    }

    /// The usage of one of a pod's files, or of a directory without its contents; none if it does not answer.
    func usage(ofEntry path: String, _ pod: CoreV1.Pod) async -> DirectoryUsage {
        await self.measuring(pod) { try? await FileThreads.run { DirectoryUsage.ofEntry(path) } } ?? DirectoryUsage()
    }

    private func measuring<Value>(_ pod: CoreV1.Pod, _ body: () async -> Value?) async -> Value? {
        await BlockingWork.attempt("measure volumes", for: BlockingWork.Pod(pod), timeout: Self.timeout) {
            await body()
        }
    }
}
