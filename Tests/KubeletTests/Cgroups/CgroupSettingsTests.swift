import KubernetesAPI
import Linux
import Testing
import Wire

@testable import Kubelet

/// What the groups of pods are held to.
struct CgroupSettingsTests {
    private static let configuration = Kubelet.Configuration(
        nodeName: "n",
        nodeIPs: ["10.0.0.1"],
        runtimeSocketPath: ""
    )

    struct Container: Sendable {
        var requests: [String: String] = [:]
        var limits: [String: String] = [:]
        var isSidecar = false

        var container: CoreV1.Container {
            CoreV1.Container {
                $0.resources.requests = self.requests.mapValues(quantity)
                $0.resources.limits = self.limits.mapValues(quantity)
                if self.isSidecar { $0.restartPolicy = "Always" }
            }
        }
    }

    struct Example: Sendable {
        var containers: [Container]
        var initContainers: [Container] = []
        var overhead: [String: String] = [:]
        var settings: CgroupSettings
    }

    @Test(arguments: [
        // Best effort.
        Example(containers: [Container()], settings: CgroupSettings(cpuShares: 2)),
        // Guaranteed: both limits hold for all together.
        Example(
            containers: [
                Container(requests: ["cpu": "500m", "memory": "64Mi"], limits: ["cpu": "500m", "memory": "64Mi"]),
                Container(requests: ["cpu": "1", "memory": "1Mi"], limits: ["cpu": "1", "memory": "1Mi"]),
            ],
            settings: CgroupSettings(
                cpuShares: 1536,
                cpuQuotaMicroseconds: 150_000,
                cpuPeriodMicroseconds: 100_000,
                memoryBytes: 65 << 20
            )
        ),
        // One container without a limit of CPU time may use what there is; all have one of memory.
        Example(
            containers: [
                Container(requests: ["cpu": "100m"], limits: ["cpu": "1", "memory": "64Mi"]),
                Container(limits: ["memory": "64Mi"]),
            ],
            settings: CgroupSettings(cpuShares: 102, memoryBytes: 128 << 20)
        ),
        // A thousandth of a CPU is less than the kernel takes.
        Example(
            containers: [Container(requests: ["cpu": "1m"], limits: ["cpu": "1m"])],
            settings: CgroupSettings(cpuShares: 2, cpuQuotaMicroseconds: 1000, cpuPeriodMicroseconds: 100_000)
        ),
        // Sidecars run beside the others, other init containers before them. All of them need limits.
        Example(
            containers: [Container(requests: ["cpu": "1"], limits: ["cpu": "1"])],
            initContainers: [
                Container(requests: ["cpu": "500m"], limits: ["cpu": "500m"], isSidecar: true),
                Container(requests: ["cpu": "2"], limits: ["cpu": "3"]),
            ],
            settings: CgroupSettings(cpuShares: 2560, cpuQuotaMicroseconds: 350_000, cpuPeriodMicroseconds: 100_000)
        ),
        // What the runtime class takes comes on top.
        Example(
            containers: [Container(requests: ["cpu": "1"], limits: ["memory": "64Mi"])],
            overhead: ["cpu": "250m", "memory": "16Mi"],
            settings: CgroupSettings(cpuShares: 1280, memoryBytes: 80 << 20)
        ),
        // No machine is that large, and nothing overflows.
        Example(
            containers: [Container(requests: ["cpu": "9000000000000000"], limits: ["cpu": "9000000000000000"])],
            settings: CgroupSettings(
                cpuShares: 262_144,
                cpuQuotaMicroseconds: 100_000_000_000,
                cpuPeriodMicroseconds: 100_000
            )
        ),
    ]) func aPodHasWhatItsContainersHave(_ example: Example) {
        let pod = CoreV1.Pod {
            $0.spec.containers = example.containers.map(\.container)
            $0.spec.initContainers = example.initContainers.map(\.container)
            $0.spec.overhead = example.overhead.mapValues(quantity)
        }
        #expect(CgroupSettings.pod(pod, Self.configuration, pageSizes: []) == example.settings)
    }

    @Test func configurationCounts() {
        var configuration = Self.configuration
        configuration.podProcessesMax = 100
        configuration.enforcesCPULimits = false
        let limits = ["cpu": "1", "memory": "1Gi", "hugepages-2Mi": "4Mi"]
        let pod = CoreV1.Pod { $0.spec.containers = [Container(requests: limits, limits: limits).container] }
        let settings = CgroupSettings.pod(pod, configuration, pageSizes: ["1GB", "2MB"])
        #expect(settings.processes == 100)
        #expect(settings.cpuQuotaMicroseconds == -1)
        #expect(settings.hugePagesBytes == ["1GB": 0, "2MB": 4 << 20])
        let resources = ContainerResources.make(
            pod.spec.containers[0],
            in: pod,
            node: SimulatedPod.node,
            enforcesCPULimits: false
        )
        #expect(resources.cpuQuota == -1)
    }

    @Test func allPodsTogetherHaveWhatIsNotReserved() {
        var machine = MachineFacts()
        machine.cpuCores = 4
        machine.memoryBytes = 8 << 30
        machine.processesMax = 32_768
        machine.hugePagesBytes = ["2Mi": 1 << 30]
        var configuration = Self.configuration
        configuration.kubeReserved = ["cpu": amount("500m"), "memory": amount("1Gi"), "pid": amount("1000")]
        configuration.systemReserved = ["cpu": amount("500m"), "memory": amount("512Mi")]
        var settings = CgroupSettings.pods(on: machine, configuration)
        #expect(settings.cpuShares == 3072)
        #expect(settings.memoryBytes == 5632 << 20)
        #expect(settings.processes == 31_768)
        #expect(settings.hugePagesBytes == ["2MB": 1 << 30])
        #expect(settings.cpuQuotaMicroseconds == nil)
        configuration.reservedCPUs = CPUSet([0, 1])
        #expect(CgroupSettings.pods(on: machine, configuration).cpuShares == 2048)
        configuration.nodeEnforcement = []
        settings = CgroupSettings.pods(on: machine, configuration)
        #expect(settings.cpuShares == 4096)
        #expect(settings.memoryBytes == 8 << 30)
        #expect(settings.processes == 32_768)
        configuration.nodeEnforcement = [.pods]
        configuration.kubeReserved["memory"] = amount("100Gi")
        #expect(CgroupSettings.pods(on: machine, configuration).memoryBytes == 0)
    }

    @Test func othersAreHeldToWhatIsReservedForThem() {
        let amounts = ["cpu": amount("500m"), "memory": amount("1Gi"), "pid": amount("1000")]
        #expect(
            CgroupSettings.reserved(amounts, compressible: false, features: FeatureGates())
                == CgroupSettings(cpuShares: 512, memoryBytes: 1 << 30, memoryMinBytes: 1 << 30, processes: 1000)
        )
        let off = FeatureGates(without: [.memoryQoS])
        #expect(CgroupSettings.reserved(amounts, compressible: false, features: off).memoryMinBytes == nil)
        let compressible = CgroupSettings.reserved(amounts, compressible: true, features: FeatureGates())
        #expect(compressible == CgroupSettings(cpuShares: 512))
    }

    @Test func settingsAreFilesOfEitherVersion() {
        let settings = CgroupSettings(
            cpuShares: 1024,
            cpuQuotaMicroseconds: 150_000,
            cpuPeriodMicroseconds: 100_000,
            memoryBytes: 4096,
            processes: 7,
            hugePagesBytes: ["2MB": 0]
        )
        func lines(_ settings: CgroupSettings, isUnified: Bool) -> [String] {
            settings.files(isUnified: isUnified).map { "\($0.controller) \($0.name)=\($0.value)" }
        }
        #expect(
            lines(settings, isUnified: false) == [
                "cpu cpu.shares=1024", "cpu cpu.cfs_period_us=100000", "cpu cpu.cfs_quota_us=150000",
                "memory memory.limit_in_bytes=4096", "pids pids.max=7", "hugetlb hugetlb.2MB.limit_in_bytes=0",
                "hugetlb hugetlb.2MB.rsvd.limit_in_bytes=0",
            ]
        )
        #expect(
            lines(settings, isUnified: true) == [
                "cpu cpu.weight=39", "cpu cpu.max=150000 100000", "memory memory.max=4096", "pids pids.max=7",
                "hugetlb hugetlb.2MB.max=0", "hugetlb hugetlb.2MB.rsvd.max=0",
            ]
        )
        let free = CgroupSettings(cpuQuotaMicroseconds: -1, cpuPeriodMicroseconds: 100_000)
        #expect(lines(free, isUnified: true) == ["cpu cpu.max=max 100000"])
        #expect([2, 1024, 262_144].map(CgroupSettings.weight) == [1, 39, 10_000])
    }
}

private func amount(_ text: String) -> Quantity { (try? Quantity(text)) ?? .zero }
private func quantity(_ text: String) -> Resource.Quantity { Resource.Quantity(amount(text)) }
