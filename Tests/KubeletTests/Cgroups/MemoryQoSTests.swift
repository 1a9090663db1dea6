import Core
import KubernetesAPI
import Logging
import RPCMessages
import Synchronization
import Testing
import Wire

@testable import Kubelet

/// The protection and throttling of memory on cgroup v2.
struct MemoryQoSTests {
    private static let on = MemoryQoS(throttlingFactor: 0.5, reservation: .tiered, allocatableBytes: 1 << 30)
    private static let off = MemoryQoS(allocatableBytes: 1 << 30)

    private static func resources(request: Int64, limit: Int64) -> CoreV1.ResourceRequirements {
        CoreV1.ResourceRequirements {
            if request > 0 { $0.requests["memory"] = Resource.Quantity(Quantity(request)) }
            if limit > 0 { $0.limits["memory"] = Resource.Quantity(Quantity(limit)) }
            guard request > 0, request == limit else { return }
            $0.requests["cpu"] = Resource.Quantity(Quantity(1))
            $0.limits["cpu"] = Resource.Quantity(Quantity(1))
        }
    }

    /// A pod with one container, which is Guaranteed if the two amounts are the same.
    private static func pod(_ uid: String = "u", request: Int64, limit: Int64) -> CoreV1.Pod {
        var pod = makePod("c")
        pod.metadata.uid = uid
        pod.spec.containers[0].resources = Self.resources(request: request, limit: limit)
        return pod
    }

    private static func files(_ pod: CoreV1.Pod, _ qos: MemoryQoS?, had: [String: String] = [:]) -> [String: String] {
        var node = NodeFacts(name: "n", ips: [])
        node.memoryQoS = qos
        return ContainerResources.make(pod.spec.containers[0], in: pod, node: node, replacing: had).unified
    }

    private static func cgroups(_ qos: MemoryQoS, _ groups: PodCgroupsTests.Groups) -> PodCgroups {
        var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
        configuration.cgroupRoot = "/m"
        configuration.ownsCgroupRoot = true
        let logger = ContainerListener.logger
        return PodCgroups(configuration, machine: MachineFacts(), memoryQoS: qos, writer: groups, logger: logger)
    }

    @Test func aContainerIsProtectedAndThrottledByItsClass() {
        func files(_ request: Int64, _ limit: Int64) -> [String: String] {
            Self.files(Self.pod(request: request, limit: limit), Self.on)
        }
        #expect(files(8192, 8192) == ["memory.min": "8192"])
        #expect(files(8192, 30_000) == ["memory.low": "8192", "memory.high": "16384"])
        #expect(files(8192, 9000) == ["memory.low": "8192"], "no whole page lies in between")
        #expect(files(0, 0) == ["memory.high": "536870912"])
        #expect(files(2 << 30, 0) == ["memory.low": "2147483648"])
    }

    @Test func theLargestLimitDoesNotTrap() {
        let qos = MemoryQoS(throttlingFactor: 1, allocatableBytes: 0)
        #expect(Self.files(Self.pod(request: 1, limit: .max), qos) == ["memory.high": "4611686018427387904"])
    }

    @Test func withoutTheSettingsOnlyStaleValuesAreWritten() {
        let pod = Self.pod(request: 8192, limit: 30_000)
        #expect(Self.files(pod, nil).isEmpty)
        #expect(Self.files(pod, Self.off).isEmpty)
        let cleared = Self.files(pod, Self.off, had: Self.files(pod, Self.on))
        #expect(cleared == ["memory.low": "0", "memory.high": "max"])
        #expect(Self.files(pod, Self.off, had: cleared).isEmpty)
    }

    @Test func aPodWithALimitOfItsOwnIsThrottledAsAWhole() {
        #expect(Self.on.levels(of: Self.pod(request: 8192, limit: 30_000)) == MemoryQoS.Levels(lowBytes: 8192))
        var pod = Self.pod(request: 0, limit: 0)
        pod.spec.resources = Self.resources(request: 8192, limit: 30_000)
        #expect(Self.on.levels(of: pod) == MemoryQoS.Levels(lowBytes: 8192, highBytes: 16_384))
        #expect(Self.files(pod, Self.on).isEmpty)
    }

    @Test func onlyCgroupV2HasTheFiles() {
        var settings = CgroupSettings()
        settings.apply(MemoryQoS.Levels(lowBytes: 5))
        let lines = settings.files(isUnified: true).map { "\($0.name) \($0.value)" }
        #expect(lines == ["memory.min 0", "memory.low 5", "memory.high max"])
        #expect(settings.files(isUnified: false).isEmpty)
    }

    @Test func theGroupsAbovePodsCoverTheirProtection() async throws {
        let groups = PodCgroupsTests.Groups()
        let cgroups = Self.cgroups(Self.on, groups)
        let guaranteed = Self.pod("g", request: 100, limit: 100)
        try await cgroups.start()
        await cgroups.admit(guaranteed)
        await cgroups.admit(Self.pod("b", request: 20, limit: 0))
        try await cgroups.make(for: guaranteed)
        #expect(groups["/m/kubepods"] == CgroupSettings(memoryMinBytes: 120, memoryLowBytes: 20))
        #expect(groups["/m/kubepods/burstable"]?.memoryLowBytes == 20)
        #expect(groups["/m/kubepods/podg"]?.memoryMinBytes == 100)
        #expect(groups["/m"] == groups["/m/kubepods"])
        await cgroups.release(uid: "b")
        #expect(groups["/m/kubepods"] == CgroupSettings(memoryMinBytes: 100, memoryLowBytes: 0))

        let next = Self.cgroups(Self.off, groups)
        try await next.start()
        #expect(groups["/m/kubepods"] == CgroupSettings(memoryMinBytes: 0, memoryLowBytes: 0))
        try await next.resize(guaranteed) {}
        #expect(groups["/m/kubepods/podg"]?.memoryMinBytes == 0)
    }

    @Test func emptyPodResourcesDoNotDecideTheClassButAnEarlierClassStays() {
        let configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
        var pod = Self.pod(request: 100, limit: 0)
        pod.spec.resources = CoreV1.ResourceRequirements()
        #expect(CgroupName.pod(pod, configuration).path(.cgroupfs) == "/kubepods/burstable/podu")
        pod.status.qosClass = .bestEffort
        #expect(CgroupName.pod(pod, configuration).path(.cgroupfs) == "/kubepods/besteffort/podu")
    }
}
