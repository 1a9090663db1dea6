import Glibc
import Linux
import Testing

@Suite struct FilesTests {
    private func scratch() throws -> String {
        let path = "/tmp/martlet-linux-\(CurrentProcess.id)-\(UInt64.random(in: 0...UInt64.max))"
        try Files.makeDirectories(path)
        return path
    }

    @Test func replacingLeavesNoTemporaryFile() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try Files.replace(directory + "/a", with: Array("one".utf8))
        try Files.replace(directory + "/a", with: Array("two".utf8))
        #expect(try Files.read(directory + "/a") == Array("two".utf8))
        #expect(try Files.names(in: directory) == ["a"])
    }

    @Test(arguments: ["link", "hard link", "FIFO"])
    func replacingUsesNothingThatWasPlanted(kind: String) throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        let (path, planted, victim) = (directory + "/a", directory + "/a.new", directory + "/victim")
        try Files.write([1], to: victim)
        switch kind {
        case "link": try #require(symlink(victim, planted) == 0)
        case "FIFO": try #require(mkfifo(planted, 0o666) == 0)
        default: try #require(link(victim, planted) == 0)
        }
        try Files.replace(path, with: [2])
        #expect(try Files.read(victim) == [1])
        #expect(try Files.read(path) == [2])
        #expect(try FileStatus(path).permissions == 0o600)
    }

    @Test func whatAKilledWriterLeftBesideAPlantedLinkIsRemoved() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try #require(symlink("elsewhere", directory + "/a.new") == 0)
        try Files.write([1], to: directory + "/a.1.new")
        try Files.replace(directory + "/a", with: [2])
        #expect(try Files.names(in: directory) == ["a", "a.new"])
    }

    @Test func writersOfOneFileDoNotMixTheirBytes() async throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        let path = directory + "/a"
        let versions = (1...4).map { [UInt8](repeating: $0, count: Int($0) * 1000) }
        try Files.write([UInt8](repeating: 0, count: 9000), to: path + ".new")
        try await withThrowingTaskGroup(of: Void.self) { group in
            for version in versions {
                group.addTask {
                    for _ in 0..<200 {
                        try Files.replace(path, with: version, durable: false)
                        try #require(versions.contains(Files.read(path)))
                    }
                }
            }
            try await group.waitForAll()
        }
        #expect(try Files.names(in: directory) == ["a"])
    }

    @Test func removingATreeFollowsNoLink() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try Files.makeDirectories(directory + "/keep")
        try Files.write([1], to: directory + "/keep/file")
        try Files.makeDirectories(directory + "/gone/deep/deeper")
        try Files.write([1], to: directory + "/gone/deep/file")
        _ = try Child(path: "/bin/ln", arguments: ["-s", directory + "/keep", directory + "/gone/deep/link"])
            .startAndWait()
        try Files.removeTree(directory + "/gone")
        #expect(try Files.names(in: directory) == ["keep"])
        #expect(Files.exists(directory + "/keep/file"))
        try Files.removeTree(directory + "/gone")
    }

    @Test func anyTreeThatAProgramCanMakeCanBeRemoved() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        // Deeper than paths, stacks and open files go, and a name that is not UTF-8.
        let script = #"for (1..3000) { mkdir "d"; chdir "d" or die } open F, ">\xe9" or die; print F "x" x 99999"#
        let child = Child(path: "/usr/bin/perl", arguments: ["-e", script], directory: directory)
        #expect(try child.startAndWait() == 0)
        let usage = DirectoryUsage.of(directory)
        #expect(usage.inodes == 3001 && usage.bytes >= 99_999)
        try Files.removeTree(directory)
        #expect(!Files.exists(directory))
    }

    @Test func aFileWithSeveralNamesTakesItsSpaceOnce() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        let script = "head -c 1000000 /dev/urandom > a && mkdir d && ln a b && ln a d/c"
        #expect(try Child(path: "/bin/sh", arguments: ["-c", script], directory: directory).startAndWait() == 0)
        let usage = DirectoryUsage.of(directory)
        #expect(usage.inodes == 2 && usage.bytes < 2_000_000)
    }

    @Test func aFailedReplacementLeavesTheOldFileAlone() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try Files.makeDirectories(directory + "/a/b")
        #expect(throws: SyscallError.self) { try Files.replace(directory + "/a", with: [1]) }
        #expect(try Files.names(in: directory) == ["a"])
    }

    @Test func aRootIsNotLeft() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try Files.makeDirectories(directory + "/root/etc")
        try Files.write(Array("inside".utf8), to: directory + "/root/etc/name")
        _ = try Child(path: "/bin/ln", arguments: ["-s", "/etc", directory + "/root/link"]).startAndWait()
        let root = try Descriptor(path: directory + "/root", [.directory])
        for path in ["etc/name", "/etc/name", "../../etc/name", "link/name"] {
            let file = try Descriptor(inRoot: root, path: path, .readOnly)
            var bytes = [UInt8](repeating: 0, count: 16)
            let count = try bytes.withUnsafeMutableBytes { try file.read(into: $0) }
            #expect(bytes[..<count] == ArraySlice("inside".utf8))
        }
        #expect(throws: SyscallError.self) { try Descriptor(inRoot: root, path: "link/passwd", .readOnly) }
    }

    @Test func aChildGetsItsDescriptorsAndNothingElse() throws {
        let (reading, writing) = try Descriptor.pipe()
        let pid = try Child(
            path: "/bin/sh",
            arguments: ["-c", "echo $A; pwd; ls /proc/self/fd | wc -l; exit 3"],
            environment: ["A=b", "PATH=/bin:/usr/bin"],
            directory: "/tmp",
            standard: (nil, writing, nil)
        ).start()
        #expect(try Child.wait(pid: pid) == 3)
        var bytes = [UInt8](repeating: 0, count: 64)
        let count = try bytes.withUnsafeMutableBytes { try reading.read(into: $0) }
        // ls itself opens the directory: four.
        #expect(String(decoding: bytes[..<count], as: UTF8.self) == "b\n/tmp\n4\n")
    }

    @Test func aProgramThatIsNotThereIsAnErrorOfTheStart() {
        #expect(throws: SyscallError(call: "spawn", object: "/nowhere", errno: ErrorNumber.noEntry)) {
            try Child(path: "/nowhere", arguments: []).start()
        }
    }

    @Test func aSignalledChildReports128More() throws {
        let pid = try Child(path: "/bin/sh", arguments: ["-c", "kill -9 $$"]).start()
        #expect(try Child.wait(pid: pid) == 137)
    }
}

extension Child {
    fileprivate func startAndWait() throws -> Int32 { try Self.wait(pid: try self.start()) }
}
