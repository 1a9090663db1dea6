import Linux
import RPC
import RPCMessages
import TestSupport
import Testing
import Wire

@testable import Runtime

/// A disk of its own size over one directory, where files run out as a test wants.
private struct SmallDisk {
    let path: String

    init(at path: String) throws {
        self.path = path
        try LinuxSystemCalls().mount(Mount(source: "tmpfs", target: path, type: "tmpfs", data: "size=64m,mode=711"))
    }

    func remove() throws { try LinuxSystemCalls().unmount(self.path) }

    /// Files of every kind.
    var inodes: UInt64 {
        get throws {
            let usage = try LinuxSystemCalls().usage(ofFileSystemAt: self.path)
            return usage.inodes - usage.inodesFree
        }
    }

    func allow(inodes: UInt64) throws {
        try BusyboxImage.run("/bin/mount", ["-o", "remount,nr_inodes=\(inodes)", self.path])
    }

    /// Leaves no room for a single byte.
    func fill() throws {
        let file = try Descriptor(path: self.path + "/filler", [.writeOnly, .create, .append])
        #expect(throws: SyscallError(call: "write", errno: ErrorNumber.noSpace)) {
            while true { try file.writeAll([UInt8](repeating: 1, count: 1 << 20)) }
        }
        while (try? file.writeAll([1])) != nil {}
    }

    func makeRoom() throws { try Files.remove(self.path + "/filler") }

    func makeRoom(bytes: Int) throws { try Descriptor(path: self.path + "/filler", .writeOnly).shorten(by: bytes) }
}

@Suite(.isolatedRoot, .serialized) struct FullDiskTests {
    /// A runtime that has run a pod before, so that what it makes once is there.
    private func run(
        diskAt name: String,
        _ body: (RuntimeFixture, SmallDisk, CRI.PodSandboxConfig) async throws -> Void
    ) async throws {
        let runtime = try RuntimeFixture()
        let disk = try SmallDisk(at: "\(runtime.scratch)/\(name)")
        let outcome: Result<Void, any Error>
        do {
            try await runtime.serving {
                try await runtime.importBusybox()
                let pod = runtime.sandboxConfig("pod")
                let sandbox = try await runtime.runSandbox(pod)
                _ = try await runtime.createContainer(sandbox, pod, runtime.containerConfig("c", "sleep 1000"))
                try await runtime.removeSandbox(sandbox)
                try await body(runtime, disk, pod)
            }
            outcome = .success(())
        } catch {
            outcome = .failure(error)
        }
        try await RuntimeReset.run(runtime.configuration, logger: RuntimeFixture.logger)
        try disk.remove()
        try await runtime.cleanUp()
        try outcome.get()
    }

    /// Calls with room for no file, for one, and so on, so that each step fails once, until it succeeds.
    private func failAtEachStep<Result>(
        _ runtime: RuntimeFixture,
        _ disk: SmallDisk,
        _ call: () async throws -> Result
    ) async throws -> Result {
        let traces = try HostTraces(runtime)
        let inodes = try disk.inodes
        // A pod's own group comes with its first container, and stays.
        func left() throws -> [String] {
            try HostTraces(runtime).changes(since: traces).filter { !$0.hasPrefix("/sys/fs/cgroup/") }
        }
        for spare: UInt64 in 0..<100 {
            try disk.allow(inodes: inodes + spare)
            do {
                let result = try await call()
                #expect(spare > 0)
                try disk.allow(inodes: inodes + 10_000)
                return result
            } catch {
                try await eventually("with room for \(spare): \(error), which leaves \((try? left()) ?? [])") {
                    try left().isEmpty && (try disk.inodes) == inodes
                }
            }
        }
        throw RuntimeError(.internal, "a call never succeeds")
    }

    @Test(arguments: ["root", "state"])
    func aStepThatFailsTakesAllBackAndTheSameCallWorksLater(_ directory: String) async throws {
        try await self.run(diskAt: directory) { runtime, disk, pod in
            let sandbox = try await self.failAtEachStep(runtime, disk) { try await runtime.runSandbox(pod) }
            let config = runtime.containerConfig("c", "sleep 1000")
            let container = try await self.failAtEachStep(runtime, disk) {
                try await runtime.createContainer(sandbox, pod, config)
            }
            try await runtime.startContainer(container)
            #expect(try await runtime.exec(container, "echo alive").output == "alive\n")
            try await runtime.removeSandbox(sandbox)
        }
    }

    @Test func containersAreRunAndStoppedOnAFullDisk() async throws {
        try await self.run(diskAt: "root") { runtime, disk, pod in
            let sandbox = try await runtime.runSandbox(pod)
            let script = "trap 'exit 7' TERM; echo ready; while :; do sleep 0.1; done"
            let container = try await runtime.createContainer(sandbox, pod, runtime.containerConfig("c", script))
            try disk.fill()
            try await runtime.startContainer(container)
            #expect(try await runtime.log("pod", "c", lines: 1) == ["stdout F ready"])
            #expect(try await runtime.exec(container, "echo alive").output == "alive\n")
            try await runtime.stopContainer(container, timeout: 30)
            #expect(try await runtime.status(container).exitCode == 7)
            // A runtime that starts now has read nothing of the end.
            let records = try RecordStore(paths: RuntimePaths(runtime.configuration))
            #expect(records.containers[container]?.state == .created)
            try disk.makeRoom()
            let path = RuntimePaths(runtime.configuration).containerRecord(container)
            try await eventually { Files.line(path)?.contains(#""exitCode":7"#) == true }
            try await runtime.removeSandbox(sandbox)
        }
    }

    @Test func aFullLogDiskStopsNoContainerAndTearsNoLine() async throws {
        try await self.run(diskAt: "logs") { runtime, disk, pod in
            let sandbox = try await runtime.runSandbox(pod)
            let line = "0123456789012345678901234567890123456789"
            let script = "until [ -e /tmp/end ]; do echo \(line); sleep 0.005; done"
            let container = try await runtime.createContainer(sandbox, pod, runtime.containerConfig("c", script))
            try disk.fill()
            // Some lines fit, and a part of one.
            try disk.makeRoom(bytes: 4096)
            try await runtime.startContainer(container)
            let log = "\(runtime.scratch)/logs/pod/c.log"
            try await eventually { try Files.read(log).count > 4000 }
            // It goes on writing into nothing, for which its shim has to read.
            #expect(try await runtime.exec(container, "sleep 0.1; echo alive").output == "alive\n")
            try disk.makeRoom()
            try await eventually { try Files.read(log).count > 5000 }
            _ = try await runtime.exec(container, "touch /tmp/end")
            #expect(try await runtime.waitForExit(container).exitCode == 0)
            #expect(Set(try runtime.log("pod", "c")) == ["stdout F " + line])
            try await runtime.removeSandbox(sandbox)
        }
    }

    @Test func imagesAreRefusedAndRemovedOnAFullDisk() async throws {
        let scratch = try NodeScratch()
        defer { scratch.remove() }
        let image = try BusyboxImage(in: scratch.path)
        let images = scratch.path + "/images"
        try Files.makeDirectories(images)
        let disk = try SmallDisk(at: images)
        defer { try? disk.remove() }
        let store = try ImageStore(directory: images)
        let first = try #require(try await store.importImages(from: image.layout).first)
        let before = try disk.inodes
        let other = try BusyboxImage(in: scratch.path + "/other", name: "docker.io/library/other:test", volumes: ["/v"])
        try disk.fill()
        let error = await #expect(throws: RuntimeError.self) { _ = try await store.importImages(from: other.layout) }
        #expect(error?.code == .exhausted)
        #expect(error?.message == "no space left on the disk of \(images)")
        // The filler is one more.
        #expect(try disk.inodes == before + 1)
        // What gives room back must need none.
        try store.remove(first.id.description, layersInUse: [])
        #expect(try store.list().isEmpty)
        try disk.makeRoom()
        #expect(try await store.importImages(from: other.layout).count == 1)
    }
}
