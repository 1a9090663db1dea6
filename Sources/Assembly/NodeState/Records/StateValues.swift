package import Blocking
internal import Reporting
internal import StateFiles

/// The name and the client URL of a member of the store.
package struct KnownMember: StateEntry, Hashable {
    package var name: String
    package var url: String

    package init(name: String, url: String) {
        self.name = name
        self.url = url
    }
}

/// The store that a control plane has opened last.
package struct StoreOpening: StateValue, Codable {
    package static let version = 1

    /// Nil if another store is expected.
    package var clusterID: UInt64?
    /// The time at which the store was last rebuilt from its peers, in seconds since the epoch.
    package var rebuiltAt: Int64?

    package init(clusterID: UInt64?, rebuiltAt: Int64?) {
        self.clusterID = clusterID
        self.rebuiltAt = rebuiltAt
    }
}

/// The mount point of the file system that has held a directory.
package struct DiskRecord: StateValue, Codable {
    package static let version = 1

    package var directory: String
    package var mountPoint: String
    /// True if the node was set up anew while the directory's own disk was away.
    package var isWithoutDisk: Bool

    package init(directory: String, mountPoint: String, isWithoutDisk: Bool = false) {
        self.directory = directory
        self.mountPoint = mountPoint
        self.isWithoutDisk = isWithoutDisk
    }
}

/// A user's kubeconfig, with the IDs by which it is written.
package struct KubeconfigOwner: StateEntry, Hashable {
    package var path: String
    package var user: UInt32
    package var group: UInt32

    package init(path: String, user: UInt32, group: UInt32) {
        self.path = path
        self.user = user
        self.group = group
    }
}

/// A file below `/proc/sys`, with its value.
package struct KernelSetting: StateEntry, Hashable {
    package var path: String
    package var value: String

    package init(path: String, value: String) {
        self.path = path
        self.value = value
    }
}

/// A scheduled backup, which has been verified.
package struct BackupEntry: StateEntry, Hashable {
    package var name: String
    package var seconds: Int64
    package var sizeBytes: Int64
    /// The store's revision; 0 on a worker.
    package var revision: Int64
    /// The fingerprint of the volumes' directory; 0 without volumes.
    package var volumesFingerprint: UInt64

    package init(name: String, seconds: Int64, sizeBytes: Int64, revision: Int64, volumesFingerprint: UInt64) {
        self.name = name
        self.seconds = seconds
        self.sizeBytes = sizeBytes
        self.revision = revision
        self.volumesFingerprint = volumesFingerprint
    }
}

/// A pod of this node whose files do not answer.
package struct StuckPod: StateEntry {
    /// The pod's namespace and name.
    package var name: String
    /// The step that waits, such as "mount volumes".
    package var activity: String
    /// The time since its last progress.
    package var seconds: Int64
}

extension StuckPod {
    package init(_ stall: BlockingWork.Stall) {
        self.init(name: stall.pod, activity: stall.activity, seconds: stall.duration.components.seconds)
    }
}

extension Finding: StateEntry {}

extension LoopHealth: StateEntry {}
