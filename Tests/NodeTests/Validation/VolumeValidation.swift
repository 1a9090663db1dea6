import Linux
import RPC
import RPCMessages
import TestSupport
import Testing
import Wire

/// The areas "volume" and "mount propagation" of the public CRI validation suite.
@Suite(.isolatedRoot, .serialized) struct VolumeValidation {
    private static func mount(_ host: String, _ change: (inout CRI.Mount) -> Void = { _ in }) -> CRI.Mount {
        var mount = CRI.Mount {
            $0.containerPath = "/volume"
            $0.hostPath = host
        }
        change(&mount)
        return mount
    }

    @Test(arguments: RuntimeUnderTest.present)
    func directoriesOfTheHostAreSeen(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let real = runtime.scratch + "/real"
            try Files.makeDirectories(real)
            try Files.write(Array("text\n".utf8), to: real + "/file")
            try BusyboxImage.run("/bin/ln", ["-s", real, runtime.scratch + "/link"])
            for (name, host) in [("real", real), ("link", runtime.scratch + "/link")] {
                let seen = try await runtime.output(name, "cat /volume/file; echo x > /volume/new && echo written") {
                    $0.mounts = [Self.mount(host)]
                }
                #expect(seen.lines == ["text", "written"])
                #expect(Files.line(real + "/new") == "x")
            }
            let sealed = try await runtime.output("sealed", "cat /volume/file; echo x > /volume/no || echo refused") {
                $0.mounts = [Self.mount(real) { $0.readonly = true }]
            }
            #expect(sealed.lines.first == "text" && sealed.lines.last == "refused")
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func mountsSpreadAsAsked(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let host = runtime.scratch + "/spread"
            for name in ["host", "container"] { try Files.makeDirectories("\(host)/\(name)") }
            try BusyboxImage.run("/bin/mount", ["--bind", host, host])
            defer { try? BusyboxImage.run("/bin/umount", ["-R", host]) }
            try BusyboxImage.run("/bin/mount", ["--make-rshared", host])
            let propagations: [(CRI.MountPropagation, seesHost: Bool, isSeen: Bool)] = [
                (.propagationPrivate, false, false), (.propagationHostToContainer, true, false),
                (.propagationBidirectional, true, true),
            ]
            for (propagation, seesHost, isSeen) in propagations {
                let config: @Sendable (inout CRI.ContainerConfig) -> Void = {
                    $0.linux.securityContext.privileged = true
                    $0.mounts = [
                        Self.mount(host) { $0.propagation = propagation }
                    ]
                }
                let privileged: @Sendable (inout CRI.PodSandboxConfig) -> Void = {
                    $0.linux.securityContext.privileged = true
                }
                try await runtime.withPod("pod", ["sleep 1000"], sandbox: privileged, container: config) { _, ids in
                    try BusyboxImage.run("/bin/mount", ["-t", "tmpfs", "t", host + "/host"])
                    defer { try? BusyboxImage.run("/bin/umount", [host + "/host"]) }
                    try Files.write([], to: host + "/host/mark")
                    let inside = try await runtime.exec(
                        ids[0],
                        "ls /volume/host; mount -t tmpfs t /volume/container; touch /volume/container/mark"
                    )
                    #expect(inside.output == (seesHost ? "mark\n" : ""), "\(propagation)")
                    #expect(Files.exists(host + "/container/mark") == isSeen, "\(propagation)")
                    _ = try await runtime.exec(ids[0], "/bin/busybox umount /volume/container")
                }
                try? Files.remove(host + "/container/mark")
            }
        }
    }
}
