import Core
import KubernetesAPI
import Linux
import Logging
import RPC
import RPCMessages
import Runtime
import Synchronization
import TestSupport
import Testing
import Transport
import Wire

@testable import Kubelet

/// CPUs of their own and devices, for pods on the real runtime.
@Suite(.isolatedRoot, .serialized) struct ResourceTests {
    private static let hasTwoCPUs = CPUTopology.read().cpus.count >= 2

    static func limits(_ amounts: [String: String]) -> CoreV1.ResourceRequirements {
        CoreV1.ResourceRequirements {
            $0.limits = amounts.mapValues { text in Resource.Quantity((try? Quantity(text)) ?? .zero) }
            $0.requests = $0.limits
        }
    }

    @Test(.enabled(if: hasTwoCPUs, "needs two CPUs")) func wholeCPUsAreGivenOut() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let topology = CPUTopology.read()
            let reserved = CPUSet([topology.cpus.ids.min() ?? 0])
            let cpus = try CPUManager(
                topology: topology,
                reserved: reserved,
                path: runtime.scratch + "/cpu_manager_state"
            )
            let resources = ResourceManager(
                devices: DeviceManager(directory: runtime.scratch + "/plugins", logger: RuntimeFixture.logger),
                cpus: cpus,
                policy: .none,
                scope: .container,
                nodes: topology.nodes
            )
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(runtime, cluster, resources: resources) { kubelet in
                let show = "while true; do grep Cpus_allowed_list /proc/self/status; sleep 0.1; done"
                let shared = kubelet.pod("shared", show)
                try await kubelet.start(shared)
                let own = kubelet.pod("own", show) {
                    $0.spec.containers[0].resources = Self.limits(["cpu": "1", "memory": "64Mi"])
                }
                try await kubelet.start(own)
                let mine = cpus.cpus(for: "c", of: own.metadata.uid)
                #expect(mine.count == 1 && mine.intersection(reserved).isEmpty)
                func expect(_ pod: CoreV1.Pod, on cpus: CPUSet) async throws {
                    try await eventually("\(pod.metadata.name) must run on \(cpus)") {
                        try await kubelet.log(pod).hasSuffix("Cpus_allowed_list:\t\(cpus)\n")
                    }
                }
                try await expect(own, on: mine)
                // Who shares, makes room.
                var applied: [String: CPUSet] = [:]
                await CPUReconciler(context: kubelet.context, pods: kubelet.pods, cpus: cpus).reconcile(&applied)
                try await expect(shared, on: topology.cpus.subtracting(mine))
                try await kubelet.delete(own)
                #expect(cpus.holders.isEmpty)
                await CPUReconciler(context: kubelet.context, pods: kubelet.pods, cpus: cpus).reconcile(&applied)
                try await expect(shared, on: topology.cpus)
                try await kubelet.delete(shared)
            }
        }
    }

    /// The plugin's part of a device: it is called widget and is really /dev/zero.
    private static func plugin(at path: String) throws -> HTTPServer {
        let router = GRPCRouter()
        router.registerServerStreaming(DevicePluginAPI.DevicePluginService.listAndWatch) { _, _, writer in
            try await writer.write(
                DevicePluginAPI.ListAndWatchResponse {
                    $0.devices = [
                        DevicePluginAPI.Device {
                            $0.id = "w0"
                            $0.health = "Healthy"
                        }
                    ]
                }
            )
            try await untilCancelled()
        }
        router.register(DevicePluginAPI.DevicePluginService.allocate) { request, _ in
            DevicePluginAPI.AllocateResponse {
                $0.containerResponses = [
                    DevicePluginAPI.ContainerAllocateResponse {
                        $0.envs = ["WIDGETS": request.containerRequests.flatMap(\.devicesIds).joined()]
                        $0.devices = [
                            DevicePluginAPI.DeviceSpec {
                                $0.containerPath = "/dev/widget"
                                $0.hostPath = "/dev/zero"
                                $0.permissions = "r"
                            }
                        ]
                        $0.mounts = [
                            DevicePluginAPI.Mount {
                                $0.containerPath = "/etc/widget"
                                $0.hostPath = "/etc/hostname"
                                $0.readOnly = true
                            }
                        ]
                    }
                ]
            }
        }
        // Its list of devices never ends by itself.
        var limits = HTTPLimits()
        limits.drainTimeout = .zero
        return try HTTPServer(
            addresses: [.unix(path: path)],
            limits: limits,
            logger: RuntimeFixture.logger,
            handler: router
        )
    }

    @Test func aPodGetsItsDevice() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let directory = runtime.scratch + "/plugins"
            let devices = DeviceManager(directory: directory, logger: RuntimeFixture.logger)
            let resources = ResourceManager(
                devices: devices,
                cpus: nil,
                policy: .none,
                scope: .container,
                nodes: [0]
            )
            let name = "example.com/widget"
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await devices.run() }
                try await eventually { Files.exists(directory + "/kubelet.sock") }
                let plugin = try Self.plugin(at: directory + "/w.sock")
                try await plugin.bind()
                group.addTask { try await plugin.run() }
                try devices.add(
                    name,
                    socket: directory + "/w.sock",
                    DevicePluginAPI.DevicePluginOptions()
                )
                try await eventually { devices.amounts[name]?.allocatable == 1 }
                try await KubeletFixture.run(runtime, KubeletFixture.Cluster(), resources: resources) { kubelet in
                    func pod(_ name: String) -> CoreV1.Pod {
                        kubelet.pod(
                            name,
                            "echo $WIDGETS; head -c 3 /dev/widget | wc -c; cat /etc/widget >/dev/null && echo there;"
                                + " sleep 600"
                        ) {
                            $0.spec.containers[0].resources = Self.limits(["example.com/widget": "1"])
                        }
                    }
                    let first = pod("first")
                    try await kubelet.start(first)
                    try await eventually { try await kubelet.log(first).hasSuffix("there\n") }
                    #expect(try await kubelet.log(first) == "w0\n3\nthere\n")
                    let second = pod("second")
                    kubelet.pods.update(second)
                    let status = try await kubelet.wait(for: second) { $0.phase == "Failed" }
                    #expect(status.reason == "UnexpectedAdmissionError")
                    try await kubelet.delete(first)
                    #expect(devices.holders.isEmpty)
                    let third = pod("third")
                    try await kubelet.start(third)
                    try await kubelet.delete(third)
                    try await kubelet.delete(second)
                }
                group.cancelAll()
                while let result = await group.nextResult() { _ = result }
            }
        }
    }
}
