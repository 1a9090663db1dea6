import Core
import Foundation
import Linux
import Testing

@testable import Kubelet

/// The sources of the kubelet's metrics about containers.
struct ContainerMetricsTests {
    @Test(arguments: [
        ("5:memory:/kubepods/podu-1/c1\n0::/", "/kubepods/podu-1/c1", "/kubepods/podu-1"),
        (
            "0::/k.slice/k-podu_1.slice/cri-containerd-c1.scope/init.scope",
            "/k.slice/k-podu_1.slice/cri-containerd-c1.scope", "/k.slice/k-podu_1.slice"
        ),
        ("0::/kubepods/podu-1/virtual-machine", "", "/kubepods/podu-1"), ("", "", ""),
    ])
    func cgroupsAreFoundByTheProcess(text: String, container: String, pod: String) {
        let place = ContainerProcesses.Place(pid: 1, cgroups: text, containerID: "c1", podUID: "u-1")
        #expect([place.cgroup ?? "", place.podCgroup ?? ""] == [container, pod])
    }

    @Test(arguments: [true, false]) func bothCgroupVersionsTellTheSame(isUnified: Bool) throws {
        let files =
            isUnified
            ? [
                "memory.stat": "anon 1\nfile 4096", "memory.max": "max", "cpu.max": "50000 100000", "cpu.weight": "1",
                "cpu.stat": "nr_periods 9\nnr_throttled 3\nthrottled_usec 1500000",
                "io.stat": "8:0 rbytes=10 wbytes=20 rios=1 wios=2 dbytes=0 dios=0\n8:16 ",
            ]
            : [
                "memory.stat": "total_cache 4096", "memory.limit_in_bytes": "9223372036854771712", "cpu.shares": "2",
                "cpu.cfs_quota_us": "50000", "cpu.cfs_period_us": "100000",
                "cpu.stat": "nr_periods 9\nnr_throttled 3\nthrottled_time 1500000000",
                "blkio.throttle.io_serviced_recursive": "8:0 Read 1\n8:0 Write 2\n8:0 Total 3\nTotal 3",
                "blkio.throttle.io_service_bytes_recursive": "8:0 Read 10\n8:0 Write 20\nTotal 30",
            ]
        let root = NSTemporaryDirectory() + "martlet-cgroup-\(UUID().uuidString)"
        defer { try? Files.removeTree(root) }
        try Files.makeDirectories(root + "/c")
        for (name, text) in files { try Files.write(Array(text.utf8), to: "\(root)/c/\(name)") }
        let controllers = ["cpu": root, "memory": root, "blkio": root]
        let layout = CgroupLayout(mode: isUnified ? .unified : .legacy, unified: root, controllers: controllers)
        let details = CgroupDetails(group: "/c", layout: layout)
        let memory: [UInt64?] = [details.cacheBytes, details.swapBytes, details.memoryLimitBytes]
        #expect(memory == [4096, nil, 0])
        let limits: [UInt64?] = [details.shares, details.quotaMicroseconds, details.periodMicroseconds]
        #expect(limits == [2, 50_000, 100_000])
        #expect(details.periods == 9)
        #expect(details.throttledPeriods == 3)
        #expect(details.throttledSeconds == 1.5)
        #expect(details.disks == ["8:0": .init(reads: 1, writes: 2, readBytes: 10, writtenBytes: 20)])
    }

    @Test(arguments: [
        ("RunPodSandbox", "run_podsandbox"), ("PodSandboxStatus", "podsandbox_status"), ("Version", "version"),
        ("ImageFsInfo", "image_fs_info"), ("UpdateContainerResources", "update_container"),
    ])
    func callsHaveKubernetesNames(method: String, name: String) { #expect(CRIMetrics.operation(of: method) == name) }
}
