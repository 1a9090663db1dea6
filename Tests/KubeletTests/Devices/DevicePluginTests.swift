import Core
import KubernetesAPI
import Linux
import Logging
import RPC
import RPCMessages
import Synchronization
import TestSupport
import Testing
import Transport
import Wire

@testable import Kubelet

/// Device plugins, over real sockets.
@Suite(.serialized) struct DevicePluginTests {
    private static let resource = "example.com/widget"
    private static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    private static func pod(_ uid: String, count: Int64) -> CoreV1.Pod {
        CoreV1.Pod {
            $0.metadata.uid = uid
            $0.spec.containers = [
                CoreV1.Container {
                    $0.name = "c"
                    $0.resources.limits = [Self.resource: Resource.Quantity(Quantity(count))]
                }
            ]
        }
    }

    private static func resources(_ devices: DeviceManager) -> ResourceManager {
        ResourceManager(devices: devices, cpus: nil, policy: .none, scope: .container, nodes: [0])
    }

    private func withManager(
        _ scratch: String,
        _ body: (DeviceManager, TestDevicePlugin, inout ThrowingTaskGroup<Void, any Error>) async throws -> Void
    ) async throws {
        let devices = DeviceManager(directory: scratch, logger: Self.logger)
        let plugin = TestDevicePlugin(in: scratch, endpoint: "widget.sock")
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await devices.run() }
            try await eventually { Files.exists("\(scratch)/kubelet.sock") }
            try await body(devices, plugin, &group)
            group.cancelAll()
            while let result = await group.nextResult() { _ = result }
        }
    }

    private func scratch() throws -> String {
        let path = "/tmp/martlet-devices-\(UInt64.random(in: 0...UInt64.max))"
        try Files.makeDirectories(path)
        return path
    }

    @Test func devicesAreAnnouncedGivenOutAndTakenBack() async throws {
        let scratch = try self.scratch()
        defer { try? Files.removeTree(scratch) }
        try await self.withManager(scratch) { devices, plugin, group in
            let server = try await plugin.listen()
            group.addTask { try await server.run() }
            plugin.state.withLock { state in
                state.devices = ["a", "b", "c"].map { TestDevicePlugin.device($0) }
                state.preferred = ["c"]
                state.allocation.envs = ["WIDGETS": "1"]
                state.allocation.devices = [
                    DevicePluginAPI.DeviceSpec {
                        $0.containerPath = "/dev/widget"
                        $0.hostPath = "/dev/null"
                        $0.permissions = "rw"
                    }
                ]
                state.allocation.cdiDevices = [DevicePluginAPI.CDIDevice { $0.name = "example.com/widget=c" }]
            }
            try await plugin.register(
                Self.resource,
                DevicePluginAPI.DevicePluginOptions {
                    $0.preStartRequired = true
                    $0.getPreferredAllocationAvailable = true
                }
            )
            try await eventually { devices.amounts[Self.resource].map { $0 == (3, 3) } ?? false }
            plugin.report([
                TestDevicePlugin.device("a"), TestDevicePlugin.device("b", isHealthy: false),
                TestDevicePlugin.device("c"),
            ])
            try await eventually { devices.amounts[Self.resource].map { $0 == (3, 2) } ?? false }

            let resources = Self.resources(devices)
            let pod = Self.pod("one", count: 1)
            #expect(await resources.admit(pod) == nil)
            #expect(plugin.calls == ["prefer 1 of [\"a\", \"c\"]", "allocate [\"c\"]"])
            // Once more, as after a restart, changes nothing.
            #expect(await resources.admit(pod) == nil)
            #expect(plugin.calls.count == 2)
            let access = try await devices.prepare(pod.spec.containers[0], of: pod)
            #expect(plugin.calls.last == "start [\"c\"]")
            #expect(access.variables.map(\.name) == ["WIDGETS"])
            #expect(access.devices.map(\.containerPath) == ["/dev/widget"])
            #expect(access.names == ["example.com/widget=c"])

            let rejection = await resources.admit(Self.pod("two", count: 2))
            #expect(rejection?.reason == "UnexpectedAdmissionError")
            #expect(
                rejection?.message
                    == "Pod was rejected: Allocate failed due to requested number of devices unavailable for "
                    + "example.com/widget. Requested: 2, Available: 1, which is unexpected"
            )
            await resources.release(uid: "one")
            #expect(await resources.admit(Self.pod("two", count: 2)) == nil)
            #expect(plugin.calls.last == "allocate [\"a\", \"c\"]")
        }
    }

    @Test func devicesOfAPluginThatIsGoneAreNotToBeHad() async throws {
        let scratch = try self.scratch()
        defer { try? Files.removeTree(scratch) }
        try await self.withManager(scratch) { devices, plugin, group in
            plugin.state.withLock { $0.devices = [TestDevicePlugin.device("a")] }
            let server = try await plugin.listen()
            let running = Task { try await server.run() }
            try await plugin.register(Self.resource)
            try await eventually { devices.amounts[Self.resource]?.allocatable == 1 }
            #expect(await Self.resources(devices).admit(Self.pod("one", count: 1)) == nil)
            running.cancel()
            _ = try? await running.value
            try await eventually { devices.amounts[Self.resource].map { $0 == (1, 0) } ?? false }
            let rejection = await Self.resources(devices).admit(Self.pod("two", count: 1))
            #expect(rejection?.message.contains("no healthy devices present") == true)
        }
        // The next kubelet knows who has what before any plugin is back, and asks nobody.
        try await self.withManager(scratch) { devices, plugin, group in
            #expect(devices.holders == ["one"])
            #expect(devices.amounts[Self.resource].map { $0 == (0, 0) } ?? false)
            #expect(await Self.resources(devices).admit(Self.pod("one", count: 1)) == nil)
            plugin.state.withLock { $0.devices = [TestDevicePlugin.device("a")] }
            let server = try await plugin.listen()
            group.addTask { try await server.run() }
            try await plugin.register(Self.resource)
            try await eventually { devices.amounts[Self.resource]?.allocatable == 1 }
            #expect(await Self.resources(devices).admit(Self.pod("two", count: 1)) != nil)
            await Self.resources(devices).releaseAll { _ in false }
            #expect(await Self.resources(devices).admit(Self.pod("two", count: 1)) == nil)
        }
    }

    @Test(arguments: [
        ("example.com/widget", "v1", "requested API version \"v1\" is not supported by kubelet."),
        ("cpu", "v1beta1", "the ResourceName \"cpu\" is invalid"),
        ("kubernetes.io/x", "v1beta1", "the ResourceName \"kubernetes.io/x\" is invalid"),
    ]) func whatCannotBeIsRefused(_ resource: String, _ version: String, _ message: String) async throws {
        let scratch = try self.scratch()
        defer { try? Files.removeTree(scratch) }
        try await self.withManager(scratch) { devices, plugin, _ in
            let error = await #expect(throws: GRPCStatus.self) {
                try await plugin.register(resource, version: version)
            }
            #expect(error?.message.hasPrefix(message) == true)
            #expect(devices.amounts.isEmpty)
        }
    }
}
