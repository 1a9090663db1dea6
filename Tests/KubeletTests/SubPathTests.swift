import Glibc
import Linux
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// Parts of volumes, and what pods try with them.
struct SubPathTests {
    /// Lets a pod strike between what the kubelet has found and what it binds.
    private final class Racer: SystemCalls {
        private let strike: @Sendable () throws -> Void
        /// Device and inode of what was bound.
        let bound = Mutex<[UInt64]>([])

        init(_ strike: @escaping @Sendable () throws -> Void) { self.strike = strike }

        func mountTable() throws(SyscallError) -> MountTable {
            do { try self.strike() } catch { throw SyscallError(call: "strike", object: "\(error)", errno: EIO) }
            return MountTable(entries: [])
        }

        func mount(_ mount: Mount) throws(SyscallError) {
            let identity = Files.identity(of: mount.source)
            self.bound.withLock { $0 = identity.map { [$0.device, $0.inode] } ?? [] }
        }

        func bind(_ source: String, to target: String, mappedBy namespace: String) throws(SyscallError) {}
        func unmount(_ target: String) throws(SyscallError) {}
        func pin(_ request: NamespacePin) throws(SyscallError) {}
        func kill(pid: Int32, signal: Int32) throws(SyscallError) {}
        func removeCgroup(_ path: String) throws(SyscallError) {}

        func usage(ofFileSystemAt path: String) throws(SyscallError) -> FileSystemUsage {
            FileSystemUsage(type: 0, capacityBytes: 0, availableBytes: 0, inodes: 0, inodesFree: 0)
        }
    }

    private static func mode(_ path: String) -> mode_t {
        var status = stat()
        return stat(path, &status) == 0 ? status.st_mode & 0o7777 : 0
    }

    @Test func directoriesHaveTheVolumesMode() throws {
        try Scratch.with { root in
            try Files.makeDirectories(root + "/volume")
            try Files.setMode(root + "/volume", 0o2777)
            let calls = RecordingSystemCalls()
            try SubPath(volume: root + "/volume", path: "a//b").bind(
                at: root + "/parts/0",
                in: .init(creating: root),
                calls
            )
            #expect(Self.mode(root + "/volume/a") == 0o2777)
            #expect(Self.mode(root + "/volume/a/b") == 0o2777)
            #expect(Files.kind(of: root + "/parts/0") == .directory)
            #expect(calls.calls.count == 1 && calls.calls.first?.hasSuffix(" \(root)/parts/0") == true)
        }
    }

    @Test func aMountThatHasDiedIsReplaced() throws {
        try Scratch.with { root in
            try Files.makeDirectories(root + "/volume/a")
            // Like a dead mount, a loop of links makes `lstat` fail. It goes when the kubelet unmounts.
            try Scratch.link(root + "/parts", to: "parts")
            let calls = Racer { _ = unlink(root + "/parts") }
            try SubPath(volume: root + "/volume", path: "a").bind(
                at: root + "/parts/0",
                in: .init(creating: root),
                calls
            )
            let wanted = try #require(Files.identity(of: root + "/volume/a"))
            #expect(calls.bound.withLock { $0 } == [wanted.device, wanted.inode])
        }
    }

    @Test func aFileIsBoundToAFile() throws {
        try Scratch.with { root in
            try Files.makeDirectories(root + "/volume/..data.1")
            try Files.write([1], to: root + "/volume/..data.1/key")
            try Scratch.link(root + "/volume/..data", to: "..data.1")
            try Scratch.link(root + "/volume/key", to: "..data/key")
            try SubPath(volume: root + "/volume", path: "key").bind(
                at: root + "/parts/0",
                in: .init(creating: root),
                RecordingSystemCalls()
            )
            #expect(Files.kind(of: root + "/parts/0") == .file)
        }
    }

    @Test(arguments: ["out", "out/x", "up/x", "a/out/x"]) func linksDoNotLeadOut(_ path: String) throws {
        try Scratch.with { root in
            try Files.makeDirectories(root + "/volume/a")
            try Files.makeDirectories(root + "/secret")
            try Scratch.link(root + "/volume/out", to: root + "/secret")
            try Scratch.link(root + "/volume/a/out", to: "../../secret")
            try Scratch.link(root + "/volume/up", to: "../secret")
            let calls = RecordingSystemCalls()
            let error = #expect(throws: (any Error).self) {
                try SubPath(volume: root + "/volume", path: path).bind(
                    at: root + "/parts/0",
                    in: .init(creating: root),
                    calls
                )
            }
            #expect(error.map { "\($0)".contains("is outside of") } == true)
            #expect((error is SubPath.CreationError) == path.hasSuffix("/x"))
            #expect(calls.calls.isEmpty)
            #expect(!Files.exists(root + "/secret/x"))
        }
    }

    @Test func whatWasFoundIsBoundWhateverItsNameMeansThen() throws {
        try Scratch.with { root in
            try Files.makeDirectories(root + "/volume/part")
            try Files.makeDirectories(root + "/secret")
            let found = Files.identity(of: root + "/volume/part").map { [$0.device, $0.inode] }
            let racer = Racer {
                try Files.rename(root + "/volume/part", to: root + "/volume/gone")
                try Scratch.link(root + "/volume/part", to: root + "/secret")
            }
            try SubPath(volume: root + "/volume", path: "part").bind(
                at: root + "/parts/0",
                in: .init(creating: root),
                racer
            )
            #expect(racer.bound.withLock { $0 } == found)
        }
    }
}
