import Linux
import Testing

struct ConfinedDirectoryTests {
    /// Runs with a directory `inside`, which has a link `out` to its sibling `outside`.
    private func withDirectories(_ body: (ConfinedDirectory, _ outside: String) throws -> Void) throws {
        let root = "/tmp/martlet-confined-\(UInt64.random(in: 0...UInt64.max))"
        defer { try? Files.removeTree(root) }
        let inside = try ConfinedDirectory(creating: root + "/inside")
        try Files.makeDirectories(root + "/outside")
        try inside.replaceLink("out", with: "../outside")
        try inside.replaceLink("file", with: "../outside/file")
        try body(inside, root + "/outside")
    }

    @Test func filesGetTheirDirectoriesAndTheirExactMode() throws {
        try self.withDirectories { inside, _ in
            try inside.write([1, 2], to: "a/b/c", mode: 0o666)
            try inside.write([3], to: inside.path + "/a/b/c", mode: 0o666)
            #expect(try Files.read(inside.path + "/a/b/c") == [3])
            #expect(try FileStatus(inside.path + "/a/b/c").permissions == 0o666)
        }
    }

    @Test(arguments: ["../outside/x", "a/../../outside/x", "a\u{600}/../../outside/\u{301}x", "out/x", "file"])
    func nothingIsCreatedOutside(path: String) throws {
        try self.withDirectories { inside, outside throws in
            for path in [path, "\(inside.path)/\(path)", outside + "/x"] {
                #expect(throws: SyscallError.self) { try inside.write([1], to: path) }
                #expect(throws: SyscallError.self) { try inside.makeDirectory(path) }
            }
            #expect(try Files.names(in: outside) == [])
        }
    }

    @Test func nothingIsRemovedOrLinkedOutside() throws {
        try self.withDirectories { inside, outside throws in
            #expect(throws: SyscallError.self) { try inside.remove("../outside") }
            #expect(throws: SyscallError.self) { try inside.replaceLink("out/x", with: "y") }
            #expect(try Files.names(in: outside) == [])
        }
    }
}
