internal import KubernetesAPI
internal import Linux

/// The sources of stats and metrics other than the runtime.
struct StatsProvider: Sendable {
    let context: KubeletContext
    let csi: CSIMounter?
    let cgroups: CgroupLayout
    let rates = UsageRates()
    let processes = ContainerProcesses()

    /// The file system usage of a pod's volume: as its driver says, if it does, or else as the kernel does.
    func usage(ofVolumeAt place: String, _ pod: CoreV1.Pod) async -> FileSystemUsage? {
        let directory = PodPaths(self.context.configuration, pod.metadata).root
        if let usage = await self.csi?.usage(at: place, ofPod: directory) { return usage }
        let system = self.context.system
        // A file system whose server is gone may not answer.
        return try? await FileThreads.run { try system.usage(ofFileSystemAt: place) }
    }
}
