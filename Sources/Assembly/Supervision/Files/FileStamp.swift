internal import Linux
internal import Reporting

/// Tells whether a file has changed, without reading it. Unlike a `FileVersion`, it can be saved across a reboot.
package struct FileStamp: Codable, Hashable, Sendable {
    package let inode: UInt64?
    package let sizeBytes: Int64
    package let modifiedSeconds: Int

    /// Looks at a regular file, following links. Blocks.
    package init(_ path: String) throws {
        // Opening a named pipe would wait for its writer.
        let file = try Descriptor(path: path, [.readOnly, .nonblocking])
        let status = try FileStatus(of: file)
        guard status.kind == .file else { throw BootstrapError(.file, "\(path) is not a regular file") }
        self.inode = Files.identity(of: file)?.inode
        self.sizeBytes = status.size
        self.modifiedSeconds = status.modifiedSeconds
    }
}
