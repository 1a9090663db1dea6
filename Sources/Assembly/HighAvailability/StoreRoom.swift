internal import Linux

/// The room that a new store needs on its disk.
package struct StoreRoom: Sendable {
    /// The minimum free space: two segments of the store's log, plus a margin for its other files.
    static let bytesMin: UInt64 = 64 << 20

    /// The store's directory.
    let path: String

    package init(path: String) { self.path = path }

    /// The disk space problem; nil when there is room. An existing store needs no free space to start, or waits for
    /// it.
    package func problem() throws -> String? {
        guard !Files.exists("\(self.path)/identity") else { return nil }
        let place = Files.nearestExisting(self.path)
        let free = try LinuxSystemCalls().usage(ofFileSystemAt: place).availableBytes
        guard free < Self.bytesMin else { return nil }
        return
            "the disk of \(self.path) is full: \(free >> 20) MiB are free, and \(Self.bytesMin >> 20) are needed. "
            + "Free some space, or choose another --data-dir"
    }
}
