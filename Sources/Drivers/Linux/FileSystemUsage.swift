/// The usage of a file system (statfs(2)).
package struct FileSystemUsage: Hashable, Sendable {
    /// The kernel's magic number for its type.
    package var type: Int64
    package var capacityBytes: UInt64
    package var availableBytes: UInt64
    /// The bytes that files take. Blocks that are reserved for root count as neither used nor available.
    package var usedBytes: UInt64
    package var inodes: UInt64
    package var inodesFree: UInt64

    /// - Parameter usedBytes: nil if all bytes are either used or available.
    package init(
        type: Int64,
        capacityBytes: UInt64,
        availableBytes: UInt64,
        usedBytes: UInt64? = nil,
        inodes: UInt64,
        inodesFree: UInt64
    ) {
        self.type = type
        self.capacityBytes = capacityBytes
        self.availableBytes = availableBytes
        self.usedBytes = usedBytes ?? capacityBytes - min(availableBytes, capacityBytes)
        self.inodes = inodes
        self.inodesFree = inodesFree
    }

    /// True if even a few small files may not fit. Some file systems do not count inodes.
    package var isFull: Bool { self.availableBytes < 1 << 20 || (self.inodes > 0 && self.inodesFree < 64) }

    /// The type of a mounted namespace handle (`NSFS_MAGIC`).
    package static let namespaceHandle: Int64 = 0x6e73_6673
}
