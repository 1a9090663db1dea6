import Core
import KubernetesAPI
import Logging
import Synchronization
import Testing
import Wire

@testable import Kubelet

/// When groups are made, weighed and removed.
struct PodCgroupsTests {
    /// Control groups that are only remembered.
    final class Groups: CgroupWriter {
        let settings = Mutex<[String: CgroupSettings]>([:])
        let isBroken = Mutex(false)

        func exists(_ group: CgroupName) async -> Bool { self.settings.withLock { $0[group.path(.cgroupfs)] != nil } }

        func set(_ settings: CgroupSettings, of group: CgroupName) async throws {
            guard !self.isBroken.withLock({ $0 }) else { throw OperationError("device or resource busy") }
            self.settings.withLock { $0[group.path(.cgroupfs)] = settings }
        }

        func memoryUsage(of group: CgroupName) async -> Int64? { nil }

        func remove(_ group: CgroupName) async throws {
            self.settings.withLock { $0[group.path(.cgroupfs)] = nil }
        }

        func directories(in group: CgroupName) async -> Set<String> {
            let parent = group.path(.cgroupfs) + "/"
            return self.settings.withLock { groups in
                Set(
                    groups.keys.filter { $0.hasPrefix(parent) }.compactMap { path in
                        path.dropFirst(parent.count).split(separator: "/").first.map(String.init)
                    }
                )
            }
        }

        subscript(path: String) -> CgroupSettings? { self.settings.withLock { $0[path] } }
        var paths: [String] { self.settings.withLock { $0.keys.sorted() } }
    }

    private let groups = Groups()

    private func make(_ change: (inout Kubelet.Configuration) -> Void = { _ in }) -> (PodCgroups, NodeEnforcer, Reports)
    {
        var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: ["10.0.0.1"], runtimeSocketPath: "")
        change(&configuration)
        var machine = MachineFacts()
        machine.cpuCores = 2
        machine.memoryBytes = 1 << 30
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let cgroups = PodCgroups(configuration, machine: machine, writer: self.groups, logger: logger)
        let reports = Reports()
        let enforcer = NodeEnforcer(configuration: configuration, cgroups: cgroups, clock: SystemWallClock()) {
            type,
            reason,
            message in
            reports.lines.withLock { $0.append("\(type) \(reason): \(message)") }
        }
        return (cgroups, enforcer, reports)
    }

    final class Reports: Sendable { let lines = Mutex<[String]>([]) }

    private static func pod(_ uid: String, cpu: String?) -> CoreV1.Pod {
        CoreV1.Pod {
            $0.metadata.uid = uid
            $0.spec.containers = [
                CoreV1.Container {
                    guard let cpu, let quantity = try? Quantity(cpu) else { return }
                    $0.resources.requests["cpu"] = Resource.Quantity(quantity)
                }
            ]
        }
    }

    @Test(arguments: [false, true]) func aPodIsResizedBeforeItsContainersUnlessThatIsRefused(isRefused: Bool)
        async throws
    {
        var pod = makePod("c")
        pod.spec.containers[0].resources.limits["cpu"] = Resource.Quantity(Quantity(2))
        let path = "/kubepods/burstable/podu1"
        self.groups.isBroken.withLock { $0 = isRefused }
        try await self.make().0.resize(pod) {
            #expect(self.groups[path]?.cpuQuotaMicroseconds == (isRefused ? nil : 200_000))
            self.groups.isBroken.withLock { $0 = false }
        }
        #expect(self.groups[path]?.cpuQuotaMicroseconds == 200_000)
    }

    @Test func groupsOfClassesAreThereBeforePods() async throws {
        let (cgroups, _, _) = self.make { $0.cgroupRoot = "/martlet" }
        try await cgroups.start()
        #expect(
            self.groups.paths == [
                "/martlet", "/martlet/kubepods", "/martlet/kubepods/besteffort", "/martlet/kubepods/burstable",
            ]
        )
        // Whatever is above the pods does not hold them down.
        #expect(self.groups["/martlet"]?.cpuShares == 2048)
        #expect(self.groups["/martlet/kubepods"]?.cpuShares == 2048)
        #expect(self.groups["/martlet/kubepods/burstable"]?.cpuShares == 2)
    }

    @Test func burstablePodsWeighWhatTheyAskFor() async throws {
        let (cgroups, _, _) = self.make()
        try await cgroups.start()
        for (uid, cpu) in [("a", "1"), ("b", "500m"), ("c", nil)] { await cgroups.admit(Self.pod(uid, cpu: cpu)) }
        #expect(self.groups["/kubepods/burstable"]?.cpuShares == 1536)
        #expect(self.groups["/kubepods/besteffort"]?.cpuShares == 2)
        await cgroups.release(uid: "a")
        await cgroups.release(uid: "unknown")
        #expect(self.groups["/kubepods/burstable"]?.cpuShares == 512)
    }

    @Test func podsComeAndGo() async throws {
        let (cgroups, _, _) = self.make()
        try await cgroups.start()
        let a = Self.pod("a", cpu: "1")
        let b = Self.pod("b", cpu: nil)
        for pod in [a, b] { try await cgroups.make(for: pod) }
        #expect(self.groups["/kubepods/burstable/poda"]?.cpuShares == 1024)
        #expect(self.groups["/kubepods/besteffort/podb"]?.cpuShares == 2)
        await cgroups.remove(a)
        #expect(self.groups["/kubepods/burstable/poda"] == nil)
        // What an earlier kubelet left, goes; its neighbours stay.
        for uid in ["old", "alive"] { try await cgroups.make(for: Self.pod(uid, cpu: "1")) }
        await cgroups.removeAll { $0 != "old" }
        #expect(
            self.groups.paths == [
                "/kubepods", "/kubepods/besteffort", "/kubepods/besteffort/podb", "/kubepods/burstable",
                "/kubepods/burstable/podalive",
            ]
        )
        self.groups.isBroken.withLock { $0 = true }
        await #expect(
            throws: OperationError(
                "failed to create container for [kubepods burstable poda] : device or resource busy"
            )
        ) { try await cgroups.make(for: a) }
    }

    @Test func othersAreHeldWhereThatIsWanted() async throws {
        let (cgroups, enforcer, reports) = self.make {
            $0.nodeEnforcement = [.pods, .systemReserved, .kubeReservedCompressible]
            $0.systemReserved = ["cpu": Quantity(1), "memory": Quantity(1 << 20)]
            $0.kubeReserved = ["cpu": Quantity(1), "memory": Quantity(1 << 20)]
            $0.systemReservedCgroup = "/system"
            $0.kubeReservedCgroup = "/kube"
        }
        try await cgroups.start()
        await #expect(throws: OperationError.self) { try await enforcer.run() }
        #expect(
            reports.lines.withLock { $0 } == [
                "warning FailedNodeAllocatableEnforcement: Failed to enforce System Reserved Cgroup Limits on "
                    + #""/system": ["system"] cgroup does not exist"#
            ]
        )
        for name in ["system", "kube"] { try await self.groups.set(CgroupSettings(), of: CgroupName([name])) }
        reports.lines.withLock { $0 = [] }
        try await enforcer.run()
        #expect(
            self.groups["/system"] == CgroupSettings(cpuShares: 1024, memoryBytes: 1 << 20, memoryMinBytes: 1 << 20)
        )
        #expect(self.groups["/kube"] == CgroupSettings(cpuShares: 1024))
        #expect(
            reports.lines.withLock { $0 } == [
                "normal NodeAllocatableEnforced: Updated limits on system reserved cgroup /system",
                "normal NodeAllocatableEnforced: Updated limits on kube reserved cgroup /kube",
                "normal NodeAllocatableEnforced: Updated Node Allocatable limit across pods",
            ]
        )
    }
}
