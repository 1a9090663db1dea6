import Linux
import RPC
import RPCMessages
import Runtime
import TestSupport
import Testing
import Wire

@Suite(.isolatedRoot) struct ImageVolumeTests {
    @Test func volumesOfAnImageAreWritableAndBeginWithItsContent() async throws {
        try await RuntimeFixture.run { runtime in
            try await runtime.importBusybox(volumes: ["/bin/", "/data/new", "/mine"])
            try Files.makeDirectories(runtime.scratch + "/own")
            let pod = runtime.sandboxConfig("pod")
            let sandbox = try await runtime.runSandbox(pod)
            let script = """
                for d in / /bin /data/new /mine; do echo x 2>/dev/null >$d/file && echo wrote $d; done; ls /mine
                busybox readlink /bin/sh; busybox stat -c %a /bin
                """
            var config = runtime.containerConfig("c", script)
            config.linux.securityContext.readonlyRootfs = true
            config.mounts = [
                CRI.Mount {
                    $0.containerPath = "/mine"
                    $0.hostPath = runtime.scratch + "/own"
                }
            ]
            let id = try await runtime.createContainer(sandbox, pod, config)
            try await runtime.startContainer(id)
            _ = try await runtime.waitForExit(id)
            let log = try runtime.log("pod", "c").map { $0.dropFirst("stdout F ".count) }
            #expect(log == ["wrote /bin", "wrote /data/new", "wrote /mine", "file", "busybox", "755"])
            #expect(try Files.names(in: runtime.scratch + "/own") == ["file"], "what CRI mounts goes before")
            #expect(try await runtime.status(id).mounts.count == 1)
            try await runtime.removeSandbox(sandbox)
            #expect(try HostTraces(runtime).isClean)
        }
    }

    @Test func anImageIsMountedForReading() async throws {
        try await RuntimeFixture.run { runtime in
            let image = try await runtime.importBusybox()
            let pod = runtime.sandboxConfig("pod")
            let sandbox = try await runtime.runSandbox(pod)
            let script = """
                ls /image/bin/busybox; echo x 2>/dev/null >/image/x || echo sealed
                /image/bin/busybox echo runs; ls /part/busybox; /one/sh -c "echo linked"; sleep 1000
                """
            var config = runtime.containerConfig("c", script)
            config.mounts = [
                CRI.Mount {
                    $0.containerPath = "/image"
                    $0.image = CRI.ImageSpec { $0.image = "busybox:test" }
                }
            ]
            for (place, part) in [("/part", "bin"), ("/one/sh", "../../bin/sh")] {
                var mount = config.mounts[0]
                mount.containerPath = place
                mount.imageSubPath = part
                config.mounts.append(mount)
            }
            config.stopSignal = .sigusr1
            let id = try await runtime.createContainer(sandbox, pod, config)
            try await runtime.startContainer(id)
            let log = try await runtime.log("pod", "c", lines: 5)
            let output = log.filter { $0.hasPrefix("stdout") }.map { $0.dropFirst("stdout F ".count) }
            #expect(output == ["/image/bin/busybox", "/part/busybox", "linked", "runs", "sealed"])
            #expect(try await runtime.status(id).stopSignal == .sigusr1)
            config.metadata.name = "d"
            // The host has this path, and the image does not.
            config.mounts[1].imageSubPath = "/proc/self"
            let missing = await #expect(throws: GRPCStatus.self) {
                _ = try await runtime.createContainer(sandbox, pod, config)
            }
            #expect(missing?.message == "ImageVolumeMountFailed: the image has no subPath \"/proc/self\"")
            config.mounts[0].image.image = "missing:1"
            let error = await #expect(throws: GRPCStatus.self) {
                _ = try await runtime.createContainer(sandbox, pod, config)
            }
            #expect(error?.message == "image missing:1 not found")
            // Another process, which knows nothing of this container, may take the name but not the content.
            let store = try ImageStore(directory: runtime.configuration.root + "/images")
            try store.remove(image.id.description, layersInUse: [])
            #expect(try await runtime.exec(id, "ls /image/bin/busybox").code == 0)
            try await runtime.removeSandbox(sandbox)
            #expect(try HostTraces(runtime).isClean)
        }
    }

    /// Bind mounts of the same disk look like any other directory but for the mount table.
    @Test func whatIsMountedIsNotRemovedWithTheDirectoryAroundIt() throws {
        let root = try NodeScratch()
        defer { root.remove() }
        let system = LinuxSystemCalls()
        let kept = root.path + "/kept"
        let inner = root.path + "/tree/a/mount"
        try Files.makeDirectories(kept)
        try Files.makeDirectories(inner)
        try Files.write([1], to: kept + "/file")
        try system.mount(Mount(source: kept, target: inner, flags: .bind))
        defer { try? system.unmount(inner) }
        let error = #expect(throws: SyscallError.self) { try Files.removeTree(root.path + "/tree") }
        #expect(error?.errno == ErrorNumber.busy)
        #expect(try Files.names(in: kept) == ["file"])
        try system.unmount(inner)
        try Files.removeTree(root.path + "/tree")
        #expect(try Files.names(in: kept) == ["file"])
    }
}
