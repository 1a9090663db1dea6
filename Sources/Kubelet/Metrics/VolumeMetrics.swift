internal import Core
internal import KubernetesAPI
internal import Linux

/// `kubelet_volume_stats_…`: how full the volumes of claims are.
struct VolumeMetrics {
    let provider: StatsProvider
    let pods: PodManager

    func add(to writer: inout MetricsWriter) async {
        let usages = await self.usages()
        func add(_ name: String, help: String, value: (FileSystemUsage) -> UInt64) {
            writer.add("kubelet_volume_stats_" + name, .gauge, help, usages.map { ($0.labels, value($0.usage)) })
        }
        add("available_bytes", help: "Bytes that are left in the volume.") { $0.availableBytes }
        add("capacity_bytes", help: "Bytes that the volume can hold.") { $0.capacityBytes }
        add("inodes", help: "Files that the volume can hold.") { $0.inodes }
        add("inodes_free", help: "Files for which there is still room.") { $0.inodesFree }
        add("inodes_used", help: "Files of the volume.") { $0.inodes - min($0.inodesFree, $0.inodes) }
        add("used_bytes", help: "Bytes of the volume that are taken.") {
            $0.capacityBytes - min($0.availableBytes, $0.capacityBytes)
        }
    }

    /// A claim that several pods use counts once.
    private func usages() async -> [(labels: String, usage: FileSystemUsage)] {
        var usages: [String: FileSystemUsage] = [:]
        for pod in self.pods.pods {
            let places = self.pods.volumePlaces(uid: pod.metadata.uid)
            for volume in pod.spec.volumes {
                guard let claim = pod.claimName(of: volume), let place = places[volume.name] else { continue }
                let labels = MetricsWriter.labels([
                    "namespace": pod.metadata.namespace, "persistentvolumeclaim": claim,
                ])
                if usages[labels] == nil { usages[labels] = await self.provider.usage(ofVolumeAt: place, pod) }
            }
        }
        return usages.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }
}
