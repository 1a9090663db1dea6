/// One pod's usage of the node resources that may run out.
struct PodUsage: Hashable, Sendable {
    /// One container's usage.
    struct Container: Hashable, Sendable {
        var name: String
        var memoryBytes: Int64
        /// The size of the container's writable layer, and of its logs if files were measured.
        var diskBytes: Int64
    }

    var containers: [Container] = []
    /// The sizes of the pod's disk-backed emptyDir volumes, by name.
    var emptyDirBytes: [String: Int64] = [:]
    /// The size of the hosts file, the termination messages and the ConfigMap volumes.
    var fileBytes: Int64 = 0
    var inodes: Int64 = 0
    var processes: Int64 = 0

    var memoryBytes: Int64 { self.containers.reduce(0) { $0 + $1.memoryBytes } }
    var diskBytes: Int64 {
        let shared = self.emptyDirBytes.values.reduce(self.fileBytes, +)
        return self.containers.reduce(shared) { $0 + $1.diskBytes }
    }
}
