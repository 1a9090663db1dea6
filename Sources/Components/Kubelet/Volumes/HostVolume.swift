internal import KubernetesAPI

/// The settings of a volume that `HostMounter` mounts.
struct HostVolume: Hashable, Sendable {
    /// The name of its directories: that of the PersistentVolume, or of the pod's volume.
    let name: String
    let isReadOnly: Bool
    let isBlock: Bool
    private(set) var isPersistent = false
    /// The options for mount(8), sorted as Kubernetes passes them.
    let options: [String]

    /// An inline volume.
    init(named name: String, isReadOnly: Bool) {
        self.name = name
        self.isReadOnly = isReadOnly
        self.isBlock = false
        self.options = isReadOnly ? ["ro"] : []
    }

    /// - Parameter isReadOnly: true if the pod asks for its claim read-only.
    init(_ volume: CoreV1.PersistentVolume, isReadOnly: Bool) {
        self.name = volume.metadata.name
        self.isReadOnly = isReadOnly
        self.isBlock = volume.spec.volumeMode == .block
        self.isPersistent = true
        // The last of two contrary options counts, and `rw` is sorted after `ro`.
        let own = volume.mountOptions.filter { !isReadOnly || $0 != "rw" }
        self.options = Set(own + (isReadOnly ? ["ro"] : [])).sorted()
    }
}

extension CoreV1.PersistentVolume {
    /// The mount options. The annotation that preceded the field takes precedence.
    var mountOptions: [String] {
        let annotated = self.metadata.annotations["volume.beta.kubernetes.io/mount-options"]
        return (annotated?.split(separator: ",").map(String.init) ?? self.spec.mountOptions).filter { !$0.isEmpty }
    }

    /// The group that the volume gives to the containers of its pods.
    var supplementalGroup: Int64? { self.metadata.annotations["pv.beta.kubernetes.io/gid"].flatMap { Int64($0) } }

    /// True if the volume's node affinity allows the node.
    func isReachable(from node: CoreV1.Node) -> Bool {
        guard let terms = self.spec.nodeAffinity?.required?.nodeSelectorTerms else { return true }
        return terms.contains { NodeTerm($0).isMet(byNode: node.metadata.name, labels: node.metadata.labels) }
    }
}

extension CoreV1.PodSpec {
    /// True if what a container mounts in one of its volumes must reach the host.
    var hasBidirectionalMounts: Bool {
        let mounts = (self.initContainers + self.containers).flatMap(\.volumeMounts)
        return mounts.contains { $0.mountPropagation == .bidirectional }
    }
}
