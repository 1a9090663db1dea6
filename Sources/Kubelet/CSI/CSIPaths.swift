internal import Identity

/// The paths of CSI volumes, in the kubelet's standard layout.
struct CSIPaths: Hashable, Sendable {
    /// The kubelet's.
    let root: String

    /// A volume's staging path, shared by all pods.
    func staging(_ volume: CSIVolume) -> String {
        if volume.isBlock { return "\(self.root)/plugins/kubernetes.io/csi/volumeDevices/staging/\(volume.name)" }
        return "\(self.root)/plugins/kubernetes.io/csi/\(volume.driver)/\(HashName.sha256(volume.handle))/globalmount"
    }

    /// The directory of a pod's volume, which holds the record of it.
    func directory(_ volume: CSIVolume, pod: String) -> String {
        let kind = volume.isBlock ? "volumeDevices" : "volumes"
        return "\(self.root)/pods/\(pod)/\(kind)/kubernetes.io~csi/\(volume.name)"
    }

    /// The target path at which the volume is published for the pod.
    func target(_ volume: CSIVolume, pod: String) -> String {
        if volume.isBlock {
            return "\(self.root)/plugins/kubernetes.io/csi/volumeDevices/publish/\(volume.name)/\(pod)"
        }
        return self.directory(volume, pod: pod) + "/mount"
    }
}
