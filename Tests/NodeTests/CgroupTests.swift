import Core
import Glibc
import KubernetesAPI
import Linux
import Runtime
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// Control groups of pods, in the kernel.
@Suite(.isolatedRoot, .serialized) struct CgroupTests {
    private static let layout = try? CgroupLayout.current()

    /// The files of a group that say something else than was set.
    private static func differences(_ settings: CgroupSettings, _ group: CgroupName) throws -> [String] {
        let layout = try #require(Self.layout)
        return settings.files(isUnified: layout.isUnified).compactMap { file in
            guard let directory = layout.directory(group.path(.cgroupfs), controller: file.controller) else {
                return nil
            }
            let value = Files.line("\(directory)/\(file.name)")
            return value == file.value ? nil : "\(directory)/\(file.name): \(value ?? "missing"), not \(file.value)"
        }
    }

    /// Whether a group or one right below is full: version 1, and kernels before 6.12, count where the process was
    /// wanted.
    private static func hasRefusedProcesses(_ directory: String) -> Bool {
        let below = (try? Files.names(in: directory)) ?? []
        return ([""] + below).contains { name in
            Files.line("\(directory)/\(name)/pids.events").map { !$0.hasPrefix("max 0") } ?? false
        }
    }

    private static func isThere(_ group: CgroupName) -> Bool {
        Self.layout?.directories(group.path(.cgroupfs)).contains(where: Files.exists) ?? false
    }

    @Test func aPodIsHeldToItsLimitsAndItsGroupGoesWithIt() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(
                runtime,
                cluster,
                groupsPods: true,
                configure: { $0.podProcessesMax = 20 }
            ) { kubelet in
                let script = "(while true; do sleep 30 & done) 2>/dev/null; exec sleep 600"
                let pod = kubelet.pod("bomb", script) {
                    $0.spec.containers[0].resources = ResourceTests.limits(["cpu": "500m", "memory": "64Mi"])
                }
                try await kubelet.start(pod)
                let group = CgroupName.pod(pod, kubelet.configuration)
                let expected = CgroupSettings(
                    cpuShares: 512,
                    cpuQuotaMicroseconds: 50_000,
                    cpuPeriodMicroseconds: 100_000,
                    memoryBytes: 64 << 20,
                    processes: 20
                )
                #expect(try Self.differences(expected, group) == [])
                // The pod would fill the machine with processes: it fills its group.
                let directory = try #require(Self.layout?.directory(group.path(.cgroupfs), controller: "pids"))
                try await eventually { Self.hasRefusedProcesses(directory) }
                #expect(Files.line("\(directory)/pids.current").flatMap { Int($0) } ?? .max <= 20)
                try await kubelet.delete(pod)
                #expect(!Self.isThere(group))
            }
        }
    }

    @Test func aPodThatHasEndedNeedsNoGroup() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(runtime, cluster, groupsPods: true) { kubelet in
                let pod = kubelet.pod("short", "true") { $0.spec.restartPolicy = "Never" }
                let group = CgroupName.pod(pod, kubelet.configuration)
                kubelet.pods.update(pod)
                _ = try await kubelet.wait(for: pod) { $0.phase == "Succeeded" }
                try await eventually { !Self.isThere(group) }
                #expect(Self.isThere(CgroupName.pods(kubelet.configuration)))
                try await kubelet.delete(pod)
            }
        }
    }

    @Test func whatIsLeftInAGroupEndsWithIt() async throws {
        let layout = try #require(Self.layout)
        let top = CgroupName(["martlet-test-\(UInt32.random(in: 0...UInt32.max))"])
        let writer = CgroupFileWriter(layout: layout, system: LinuxSystemCalls(), clock: SystemWallClock())
        let group = top.below("kubepods").below("podu1")
        try await writer.set(CgroupSettings(cpuShares: 512), of: group)
        #expect(await writer.directories(in: top.below("kubepods")) == ["podu1"])
        let directory = try #require(layout.directory(group.path(.cgroupfs), controller: "cpu"))
        try Files.makeDirectories("\(directory)/container")
        // It gets there by itself, and sleeps.
        let script = "echo $$ >\(directory)/container/cgroup.procs; exec sleep 600"
        let process = try Child(path: "/bin/sh", arguments: ["-c", script]).start()
        try await eventually { Files.line("\(directory)/container/cgroup.procs")?.isEmpty == false }
        try await writer.remove(group)
        #expect(!Self.isThere(group))
        #expect(try Child.wait(pid: process) == 128 + SIGKILL)
        try await writer.remove(group)
        try await writer.remove(top)
        #expect(!Self.isThere(top))
    }

    /// The machine has some controller in version 2, even if the others are in version 1.
    private static let unifiedController: String? = {
        guard let root = Self.layout?.unified, let text = Files.line("\(root)/cgroup.controllers") else { return nil }
        return text.split(separator: " ").map(String.init).first { $0 == "hugetlb" }
    }()

    @Test(.enabled(if: unifiedController != nil, "needs the controller hugetlb in version 2"))
    func versionTwoPassesControllersOn() async throws {
        let root = try #require(Self.layout?.unified)
        let layout = CgroupLayout(mode: .unified, unified: root, controllers: [:])
        let writer = CgroupFileWriter(layout: layout, system: LinuxSystemCalls(), clock: SystemWallClock())
        let top = CgroupName(["martlet-test-\(UInt32.random(in: 0...UInt32.max))"])
        let group = top.below("kubepods").below("podu1")
        // What the kernel has not in this version is left out.
        let settings = CgroupSettings(processes: layout.isUnified ? nil : 5, hugePagesBytes: ["2MB": 4 << 20])
        try await writer.set(settings, of: group)
        #expect(Files.line(root + group.path(.cgroupfs) + "/hugetlb.2MB.max") == "\(4 << 20)")
        try await writer.remove(top)
        #expect(!Files.exists(root + top.path(.cgroupfs)))
    }
}
