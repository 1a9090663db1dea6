internal import Core
internal import Identity
internal import KubernetesAPI
internal import VolumeCopies

/// A CSI volume as a pod uses it: either a PersistentVolume or an inline ephemeral volume.
struct CSIVolume: Hashable, Sendable {
    /// A reference to a Secret for the driver.
    struct SecretName: Hashable, Sendable {
        var namespace: String
        var name: String
    }

    var driver: String
    /// The driver's ID for the volume.
    var handle: String
    /// The name used for its directories: that of the PersistentVolume, or of the pod's volume.
    var name: String
    var fsType = ""
    var isReadOnly = false
    var isBlock = false
    var isEphemeral = false
    var attributes: [String: String] = [:]
    var mountOptions: [String] = []
    var accessModes: [CoreV1.PersistentVolumeAccessMode] = [.readWriteOnce]
    var stageSecret: SecretName?
    var publishSecret: SecretName?
    var expandSecret: SecretName?

    /// Returns nil for a PersistentVolume that is not a CSI volume.
    init?(_ volume: CoreV1.PersistentVolume, isReadOnly: Bool) {
        guard let source = volume.spec.persistentVolumeSource.csi else { return nil }
        func secret(_ reference: CoreV1.SecretReference?) -> SecretName? {
            reference.map { SecretName(namespace: $0.namespace, name: $0.name) }
        }
        self.driver = source.driver
        self.handle = source.volumeHandle
        self.name = volume.metadata.name
        self.fsType = source.fsType
        self.isReadOnly = source.readOnly || isReadOnly
        self.isBlock = volume.spec.volumeMode == .block
        self.attributes = source.volumeAttributes
        if source.driver == LocalCSIDriver.name {
            // A volume's attributes are immutable, so its generation is an annotation.
            self.attributes[VolumeBinding.generationKey] = volume.metadata.annotations[VolumeBinding.generationKey]
        }
        self.mountOptions = volume.mountOptions
        self.accessModes = volume.spec.accessModes
        self.stageSecret = secret(source.nodeStageSecretRef)
        self.publishSecret = secret(source.nodePublishSecretRef)
        self.expandSecret = secret(source.nodeExpandSecretRef)
    }

    /// Creates the description of an inline ephemeral volume.
    init(_ source: CoreV1.CSIVolumeSource, named name: String, of pod: CoreV1.Pod) {
        self.driver = source.driver
        self.handle = "csi-" + HashName.sha256(pod.metadata.uid + name)
        self.name = name
        self.fsType = source.fsType ?? ""
        self.isReadOnly = source.readOnly ?? false
        self.isEphemeral = true
        self.attributes = source.volumeAttributes
        self.publishSecret = source.nodePublishSecretRef.map {
            SecretName(namespace: pod.metadata.namespace, name: $0.name)
        }
    }

    /// Returns the name of the volume's VolumeAttachment for a node.
    func attachment(node: String) -> String {
        HashName.volumeAttachment(handle: self.handle, driver: self.driver, node: node)
    }

    // MARK: What the driver is told

    func capability(of driver: CSIDrivers.Driver, group: Int64?) -> CSI.VolumeCapability {
        CSI.VolumeCapability {
            if self.isBlock {
                $0.block = CSI.VolumeCapability.BlockVolume()
            } else {
                $0.mount = CSI.VolumeCapability.MountVolume {
                    $0.fsType = self.fsType
                    $0.mountFlags = self.mountOptions
                    if let group, driver.can(.volumeMountGroup) { $0.volumeMountGroup = "\(group)" }
                }
            }
            $0.accessMode.mode = self.accessMode(distinguishes: driver.can(.singleNodeMultiWriter))
        }
    }

    /// - Parameter distinguishes: true if the driver distinguishes a single writer on a node from several.
    private func accessMode(distinguishes: Bool) -> CSI.VolumeCapability.AccessMode.Mode {
        switch self.accessModes.first {
        case .readWriteMany: .multiNodeMultiWriter
        case .readOnlyMany: .multiNodeReaderOnly
        case .readWriteOncePod: distinguishes ? .singleNodeSingleWriter : .singleNodeWriter
        default: distinguishes ? .singleNodeMultiWriter : .singleNodeWriter
        }
    }

    /// The pod information for drivers that set `podInfoOnMount`.
    static func podInformation(_ pod: CoreV1.Pod, isEphemeral: Bool) -> [String: String] {
        [
            "csi.storage.k8s.io/pod.name": pod.metadata.name,
            "csi.storage.k8s.io/pod.namespace": pod.metadata.namespace,
            "csi.storage.k8s.io/pod.uid": pod.metadata.uid,
            "csi.storage.k8s.io/serviceAccount.name": pod.spec.serviceAccountName,
            "csi.storage.k8s.io/ephemeral": isEphemeral ? "true" : "false",
        ]
    }
}
