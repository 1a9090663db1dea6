internal import KubernetesAPI

/// A volume of a pod, with the use that the containers make of it.
struct PodVolume: Hashable, Sendable {
    let name: String
    let spec: CoreV1.Volume
    /// True for a configMap, secret, downwardAPI or projected volume.
    let isMadeOfObjects: Bool
    /// True if a container has the volume in its `volumeMounts`.
    let isFileSystem: Bool
    /// True if a container has the volume in its `volumeDevices`.
    let isDevice: Bool
    /// True if only ephemeral containers use the volume.
    let isOnlyForDebugging: Bool

    /// Throws if the containers use the PersistentVolume in another way than its `volumeMode` says.
    func checkMode(of persistent: CoreV1.PersistentVolume) throws(OperationError) {
        let isBlock = persistent.spec.volumeMode == .block
        guard isBlock ? self.isFileSystem : self.isDevice else { return }
        let (mode, list) = isBlock ? ("Block", "volumeMounts") : ("Filesystem", "volumeDevices")
        throw OperationError("volume \(self.name) has volumeMode \(mode), but is specified in \(list)")
    }
}

extension CoreV1.PodSpec {
    /// The volumes that the kubelet mounts. Those that no container uses are left out, and so are image volumes, which
    /// the runtime mounts.
    var volumesToMount: [PodVolume] {
        let containers = self.allContainers
        let mounts = Set(containers.flatMap(\.volumeMounts).map(\.name))
        let devices = Set(containers.flatMap(\.volumeDevices).map(\.name))
        let regular = Set((self.initContainers + self.containers).flatMap(\.volumeNames))
        return self.volumes.compactMap { volume in
            let name = volume.name
            let source = volume.volumeSource
            guard mounts.contains(name) || devices.contains(name), source.image == nil else { return nil }
            return PodVolume(
                name: name,
                spec: volume,
                isMadeOfObjects: source.isMadeOfObjects,
                isFileSystem: mounts.contains(name),
                isDevice: devices.contains(name),
                isOnlyForDebugging: !regular.contains(name)
            )
        }
    }
}

extension CoreV1.Container {
    /// The names of the volumes that the container uses.
    var volumeNames: [String] { self.volumeMounts.map(\.name) + self.volumeDevices.map(\.name) }
}

extension CoreV1.VolumeSource {
    var isMadeOfObjects: Bool {
        self.configMap != nil || self.secret != nil || self.downwardAPI != nil || self.projected != nil
    }
}
