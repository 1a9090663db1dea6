internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The storage objects of the cluster, as far as they decide where pods can go.
///
/// A binding that is still to be written is here already, until the API server tells of a newer version.
struct VolumeState {
    /// A volume as its CSI driver knows it; a claim without a volume yet stands for the one to come.
    struct Handle: Hashable {
        var driver: String
        var name: String
    }

    private(set) var claims: [ObjectKey: CoreV1.PersistentVolumeClaim] = [:]
    private(set) var volumes: [String: CoreV1.PersistentVolume] = [:]
    /// The names of the volumes that are not bound, by their class.
    private var unbound: [String: Set<String>] = [:]
    var classes: [String: StorageV1.StorageClass] = [:]
    var drivers: [String: StorageV1.CSIDriver] = [:]
    var capacities: [ObjectKey: StorageV1.CSIStorageCapacity] = [:]
    /// The volume limit of each driver that is installed, by node; `.max` for a driver without one.
    private(set) var limits: [String: [String: Int32]] = [:]
    /// The volumes of VolumeAttachments, by node and by the attachment's name.
    private(set) var attachments: [String: [String: String]] = [:]
    /// The claims that have changed, or whose volumes have, since somebody last emptied this.
    var changedClaims: Set<ObjectKey> = []

    /// Sets a PVC, or removes it if `claim` is nil.
    mutating func set(_ claim: CoreV1.PersistentVolumeClaim?, _ key: ObjectKey) {
        self.claims[key] = claim
        self.changedClaims.insert(key)
    }

    /// Sets a PV, or removes it if `volume` is nil.
    mutating func set(_ volume: CoreV1.PersistentVolume?, named name: String) {
        let old = self.volumes[name]
        if let old { self.unbound[old.className]?.remove(name) }
        if let volume, volume.status.phase != .bound {
            self.unbound[volume.className, default: []].insert(name)
        }
        self.volumes[name] = volume
        for reference in [old?.spec.claimRef, volume?.spec.claimRef].compactMap(\.self) {
            self.changedClaims.insert(ObjectKey(reference))
        }
    }

    /// Sets a node's volume limits. Call it through `ClusterState.setVolumeLimits`, whose memos depend on them.
    mutating func set(_ node: StorageV1.CSINode?, named name: String) {
        let limits = (node?.spec.drivers ?? []).map { ($0.name, max(0, $0.allocatable?.count ?? .max)) }
        self.limits[name] = limits.isEmpty ? nil : Dictionary(limits, uniquingKeysWith: min)
    }

    mutating func set(_ attachment: StorageV1.VolumeAttachment, exists: Bool) {
        let node = attachment.spec.nodeName
        let volume = exists ? attachment.spec.source.persistentVolumeName : nil
        self.attachments[node, default: [:]][attachment.metadata.name] = volume
        if self.attachments[node]?.isEmpty == true { self.attachments[node] = nil }
    }

    func storageClass(of claim: CoreV1.PersistentVolumeClaim) -> StorageV1.StorageClass? {
        let name = claim.className
        return self.classes[name] ?? self.classes[StorageV1.StorageClass.localName]?.standingIn(for: name)
    }

    /// Returns the volumes of a PVC's class that are not bound, including reserved ones.
    func unboundVolumes(for claim: CoreV1.PersistentVolumeClaim) -> [CoreV1.PersistentVolume] {
        self.unbound[claim.className, default: []].compactMap { self.volumes[$0] }
    }

    func handle(ofClaim key: ObjectKey) -> Handle? {
        guard let claim = self.claims[key] else { return nil }
        guard self.volumes[claim.spec.volumeName] == nil else { return self.handle(ofVolume: claim.spec.volumeName) }
        return self.storageClass(of: claim).map { Handle(driver: $0.provisioner, name: "\(key)") }
    }

    func handle(ofVolume name: String) -> Handle? {
        self.volumes[name]?.spec.persistentVolumeSource.csi.map { Handle(driver: $0.driver, name: $0.volumeHandle) }
    }
}

extension CoreV1.PersistentVolumeClaim {
    /// True once the volume controller has completed the binding.
    var isFullyBound: Bool {
        !self.spec.volumeName.isEmpty
            && (self.status.phase == .bound || self.metadata.annotations[VolumeAnnotation.bindCompleted] != nil)
    }
}
