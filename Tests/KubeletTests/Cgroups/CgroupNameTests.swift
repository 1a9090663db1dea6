import KubernetesAPI
import Systemd
import Testing
import Wire

@testable import Kubelet

/// Names of control groups, for either driver.
struct CgroupNameTests {
    @Test(arguments: [
        ("/", "/kubepods/burstable/podu-1", "/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-podu_1.slice"),
        (
            "/a-b/c", "/a-b/c/kubepods/burstable/podu-1",
            "/a_b.slice/a_b-c.slice/a_b-c-kubepods.slice/a_b-c-kubepods-burstable.slice"
                + "/a_b-c-kubepods-burstable-podu_1.slice"
        ),
        (
            "/a.slice/a-b.slice", "/a/b/kubepods/burstable/podu-1",
            "/a.slice/a-b.slice/a-b-kubepods.slice/a-b-kubepods-burstable.slice/a-b-kubepods-burstable-podu_1.slice"
        ),
    ]) func podsAreBelowTheRoot(_ root: String, _ path: String, _ slice: String) {
        var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: ["10.0.0.1"], runtimeSocketPath: "")
        configuration.cgroupRoot = root
        let pod = CoreV1.Pod {
            $0.metadata.uid = "u-1"
            $0.spec.containers = [
                CoreV1.Container { $0.resources.requests["cpu"] = Resource.Quantity(Quantity(1)) }
            ]
        }
        let name = CgroupName.pod(pod, configuration)
        #expect(name.path(.cgroupfs) == path)
        #expect(name.path(.systemd) == slice)
        for driver in CgroupDriver.allCases {
            let directory = name.path(driver).split(separator: "/").last.map(String.init) ?? ""
            #expect(CgroupName.podUID(ofDirectory: directory, driver) == "u-1")
        }
    }

    @Test func otherDirectoriesAreNoPods() {
        for name in ["burstable", "pod", "", "kubepods-burstable.slice", "podu.scope"] {
            #expect(CgroupName.podUID(ofDirectory: name, .systemd) == nil)
        }
        #expect(CgroupName.podUID(ofDirectory: "burstable", .cgroupfs) == nil)
        #expect(CgroupName(path: "/").path(.cgroupfs) == "/")
        #expect(CgroupName(path: "/").path(.systemd) == "/")
        #expect("\(CgroupName(["kubepods", "podu"]))" == "[kubepods podu]")
        #expect(CgroupName(["kubepods", "podu"]).quoted == #"["kubepods" "podu"]"#)
    }

    @Test func systemdIsToldTheSame() {
        #expect(SystemdCgroupWriter.unit(CgroupName(["kubepods", "podu-1"])) == "kubepods-podu_1.slice")
        let settings = CgroupSettings(
            cpuShares: 1024,
            cpuQuotaMicroseconds: 1500,
            cpuPeriodMicroseconds: 100_000,
            memoryBytes: 4096,
            processes: 7
        )
        func numbers(_ settings: CgroupSettings, isUnified: Bool) -> [String: UInt64] {
            SystemdCgroupWriter.properties(of: settings, isUnified: isUnified).compactMapValues {
                if case .uint64(let number) = $0 { number } else { nil }
            }
        }
        #expect(
            numbers(settings, isUnified: true)
                == ["CPUWeight": 39, "CPUQuotaPerSecUSec": 20000, "MemoryMax": 4096, "TasksMax": 7]
        )
        #expect(
            numbers(settings, isUnified: false)
                == ["CPUShares": 1024, "CPUQuotaPerSecUSec": 20000, "MemoryLimit": 4096, "TasksMax": 7]
        )
        let free = CgroupSettings(cpuQuotaMicroseconds: -1, cpuPeriodMicroseconds: 100_000)
        #expect(numbers(free, isUnified: true) == ["CPUQuotaPerSecUSec": .max])
    }
}
