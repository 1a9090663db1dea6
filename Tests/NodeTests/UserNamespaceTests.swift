import Linux
import RPC
import RPCMessages
import Runtime
import TestSupport
import Testing
import Wire

/// Pods whose users are nobody on the host.
@Suite(.isolatedRoot, .serialized) struct UserNamespaceTests {
    private static let ids = [
        CRI.IDMapping {
            $0.hostId = 3_000_000
            $0.length = 65536
        }
    ]

    private static func options(_ processes: CRI.NamespaceMode) -> CRI.NamespaceOption {
        CRI.NamespaceOption {
            $0.pid = processes
            $0.usernsOptions = CRI.UserNamespace {
                $0.mode = .pod
                $0.uids = Self.ids
                $0.gids = Self.ids
            }
        }
    }

    /// - Parameter processes: whether the pod's containers share them.
    @Test(arguments: [CRI.NamespaceMode.container, .pod])
    func rootInsideIsNobodyOutside(_ processes: CRI.NamespaceMode) async throws {
        try await RuntimeFixture.run { runtime in
            let image = try await runtime.importBusybox(volumes: ["/data"])
            let options = Self.options(processes)
            var pod = runtime.sandboxConfig("pod")
            pod.linux.securityContext.namespaceOptions = options
            let sandbox = try await runtime.runSandbox(pod)
            let volume = runtime.scratch + "/volume"
            try Files.makeDirectories(volume)
            let script = """
                id -u; cat /proc/self/uid_map; busybox stat -c %u /bin/sh /data /mapped /foreign /etc/hosts
                echo x > /mapped/x && echo x > /data/x && echo x > /new && echo x >> /etc/hosts && echo written
                echo x 2>/dev/null > /foreign/x || echo refused; sleep 1000
                """
            var config = runtime.containerConfig("c", script)
            config.linux.securityContext.namespaceOptions = options
            config.mounts = ["/mapped", "/foreign"].map { path in
                CRI.Mount {
                    $0.containerPath = path
                    $0.hostPath = volume
                    if path == "/mapped" {
                        $0.uidMappings = Self.ids
                        $0.gidMappings = Self.ids
                    }
                }
            }
            let id = try await runtime.createContainer(sandbox, pod, config)
            try await runtime.startContainer(id)
            let lines = try await runtime.log("pod", "c", lines: 9).map { $0.dropFirst("stdout F ".count) }
            let seen = lines.map { $0.split(separator: " ").joined(separator: " ") }.sorted()
            #expect(seen == ["0", "0", "0", "0", "0", "0 3000000 65536", "65534", "refused", "written"])
            // Another process, which knows nothing of this container, may take the name but not the content.
            let store = try ImageStore(directory: runtime.configuration.root + "/images")
            try store.remove(image.id.description, layersInUse: [])
            #expect(try await runtime.exec(id, "id -u").output == "0\n")
            #expect(try FileStatus(volume + "/x").user == 0, "what a volume holds has its own owner on the disk")
            try await runtime.removeSandbox(sandbox)
            #expect(Files.exists(volume + "/x"))
            #expect(try HostTraces(runtime).isClean)
        }
    }

    @Test func limitsHoldAsInOtherPods() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            var pod = runtime.sandboxConfig("pod")
            pod.linux.securityContext.namespaceOptions = Self.options(.container)
            let sandbox = try await runtime.runSandbox(pod)
            var config = runtime.containerConfig("c", "dd if=/dev/zero of=/dev/null bs=64M count=1")
            config.linux.securityContext.namespaceOptions = Self.options(.container)
            config.linux.resources = CRI.LinuxContainerResources { $0.memoryLimitInBytes = 16 << 20 }
            let id = try await runtime.createContainer(sandbox, pod, config)
            try await runtime.startContainer(id)
            #expect(try await runtime.waitForExit(id).reason == "OOMKilled")
            try await runtime.removeSandbox(sandbox)
        }
    }

    /// As volumes of tokens are: what the host forbids on them may not be allowed again inside.
    @Test func volumesInMemoryAreMountedForReading() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            var pod = runtime.sandboxConfig("pod")
            pod.linux.securityContext.namespaceOptions = Self.options(.container)
            let sandbox = try await runtime.runSandbox(pod)
            let volume = runtime.scratch + "/volume"
            try Files.makeDirectories(volume)
            let flags: MountFlags = [.noSetUserID, .noDevices]
            try LinuxSystemCalls().mount(Mount(source: "tmpfs", target: volume, type: "tmpfs", flags: flags))
            defer { try? LinuxSystemCalls().unmount(volume) }
            var config = runtime.containerConfig("c", "echo x 2>/dev/null > /volume/x || echo refused; sleep 1000")
            config.linux.securityContext.namespaceOptions = Self.options(.container)
            config.linux.securityContext.readonlyRootfs = true
            config.mounts = [
                CRI.Mount {
                    $0.containerPath = "/volume"
                    $0.hostPath = volume
                    $0.readonly = true
                    $0.uidMappings = Self.ids
                    $0.gidMappings = Self.ids
                }
            ]
            let id = try await runtime.createContainer(sandbox, pod, config)
            try await runtime.startContainer(id)
            #expect(try await runtime.log("pod", "c", lines: 1) == ["stdout F refused"])
            try await runtime.removeSandbox(sandbox)
        }
    }

    /// `/etc/localtime` is such a link.
    @Test func aLinkToAFileIsMounted() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            var pod = runtime.sandboxConfig("pod")
            pod.linux.securityContext.namespaceOptions = Self.options(.container)
            let sandbox = try await runtime.runSandbox(pod)
            try Files.write(Array("Berlin\n".utf8), to: runtime.scratch + "/zone")
            try Files.replaceLink(runtime.scratch + "/link", with: "zone")
            var config = runtime.containerConfig("c", "cat /zone")
            config.linux.securityContext.namespaceOptions = Self.options(.container)
            config.mounts = [
                CRI.Mount {
                    $0.containerPath = "/zone"
                    $0.hostPath = runtime.scratch + "/link"
                    $0.uidMappings = Self.ids
                    $0.gidMappings = Self.ids
                }
            ]
            try await runtime.startContainer(try await runtime.createContainer(sandbox, pod, config))
            #expect(try await runtime.log("pod", "c", lines: 1) == ["stdout F Berlin"])
            try await runtime.removeSandbox(sandbox)
        }
    }

    @Test func whatCannotBeIsRefused() async throws {
        try await RuntimeFixture.run { runtime in
            let cases: [(String, (inout CRI.NamespaceOption) -> Void)] = [
                ("the user namespace must map UID 0 and GID 0", { $0.usernsOptions.gids = [] }),
                (
                    "a pod with a user namespace needs network, IPC and PID namespaces of its own",
                    { $0.network = .node }
                ),
            ]
            for (message, change) in cases {
                var pod = runtime.sandboxConfig("pod")
                var options = Self.options(.container)
                change(&options)
                pod.linux.securityContext.namespaceOptions = options
                let error = await #expect(throws: GRPCStatus.self) { _ = try await runtime.runSandbox(pod) }
                #expect(error?.code == .invalidArgument)
                #expect(error?.message == message)
            }
        }
    }
}
