/// An eviction signal: a node resource that may run out, as named in eviction thresholds.
package enum EvictionSignal: String, Hashable, Sendable, CaseIterable {
    case memoryAvailable = "memory.available"
    case nodeFSAvailable = "nodefs.available"
    case nodeFSInodesFree = "nodefs.inodesFree"
    case imageFSAvailable = "imagefs.available"
    case imageFSInodesFree = "imagefs.inodesFree"
    case pidAvailable = "pid.available"

    /// The resource that eviction reclaims for this signal, as events and messages name it.
    var resource: String {
        switch self {
        case .memoryAvailable: "memory"
        case .nodeFSAvailable, .imageFSAvailable: "ephemeral-storage"
        case .nodeFSInodesFree, .imageFSInodesFree: "inodes"
        case .pidAvailable: "pids"
        }
    }

    /// True if the signal is measured in bytes, written as `100Mi`.
    var isBytes: Bool {
        switch self {
        case .memoryAvailable, .nodeFSAvailable, .imageFSAvailable: true
        case .nodeFSInodesFree, .imageFSInodesFree, .pidAvailable: false
        }
    }
}
