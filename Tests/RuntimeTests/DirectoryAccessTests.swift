import Linux
import Testing

@testable import Runtime

/// Who gets into the runtime's directories.
struct DirectoryAccessTests {
    @Test func openDirectoriesAreClosed() throws {
        let root = "/tmp/martlet-access-\(RandomID.make().prefix(12))"
        defer { try? Files.removeTree(root) }
        let paths = RuntimePaths(RuntimeConfiguration(root: root + "/data", state: root + "/state"))
        let closed = [
            paths.images, paths.sandboxRecords, paths.containerRecords, paths.sandboxes, paths.networkNamespaces,
            paths.sockets, paths.ociState,
        ]
        for path in closed {
            try Files.makeDirectories(path)
            try Files.setMode(path, 0o755)
        }
        _ = try (ImageStore(directory: paths.images), RecordStore(paths: paths))
        try paths.restrict()
        for path in closed { #expect(try FileStatus(path).permissions == 0o700, "\(path)") }
        // Through it those get to their root whose pod has users of its own.
        #expect(try FileStatus(paths.bundles).permissions == 0o711)
        let bundle = try Files.parent(paths.makeBundle("new", users: nil))
        #expect(try FileStatus(bundle).permissions == 0o700)
    }
}
