internal import Linux

/// The room that a new store needs on its disk.
struct StoreRoom: Sendable {
    /// Two segments of the store's log, and something for all else.
    private static let bytesMin: UInt64 = 64 << 20

    /// The store's directory.
    let path: String

    /// The disk space problem; nil when there is room. An existing store needs no free space to start, or waits for it.
    func problem() throws -> String? {
        guard !Files.exists("\(self.path)/identity") else { return nil }
        var place = self.path
        // It may still have to be made.
        while !Files.exists(place), place != "/" { place = Files.parent(place) }
        let free = try LinuxSystemCalls().usage(ofFileSystemAt: place).availableBytes
        guard free < Self.bytesMin else { return nil }
        return "the disk of \(self.path) is full: \(free >> 20) MiB are free, and \(Self.bytesMin >> 20) are needed"
    }
}
