import Core
import KubernetesAPI
import KubernetesClient
import Linux
import Logging
import RPC
import RPCMessages
import Synchronization
import Testing
import Transport
import Wire

@testable import Kubelet

/// The DRA manager, with a driver behind a real socket. The pods a and b share the claim `shared`; c has `next`, which
/// was given the same device.
final class ClaimManagerTests: Sendable {
    private let directory = "/tmp/martlet-claims-\(UInt64.random(in: 0...UInt64.max))"
    private let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    private let calls = Mutex<[String]>([])
    private let failure = Mutex("")

    deinit { try? Files.removeTree(self.directory) }

    private static func pod(_ name: String, claim: String = "shared", request: String = "") -> CoreV1.Pod {
        CoreV1.Pod {
            $0.metadata.namespace = "ns"
            $0.metadata.name = name
            $0.metadata.uid = name
            $0.spec.resourceClaims = [
                CoreV1.PodResourceClaim {
                    $0.name = "gpu"
                    $0.resourceClaimName = claim
                }
            ]
            let use = CoreV1.ResourceClaim {
                $0.name = "gpu"
                $0.request = request
            }
            $0.spec.containers = [CoreV1.Container { $0.resources.claims = [use] }]
        }
    }

    /// A manager as after a start of the kubelet.
    /// - Parameter uid: that of the claims, instead of their names.
    private func manager(withDriver: Bool = true, uid: String? = nil) async throws -> ClaimManager {
        let drivers = DRADrivers(clock: SystemWallClock(), logger: self.logger)
        let info = PluginRegistration.PluginInfo {
            $0.name = "d.io"
            $0.supportedVersions = ["v1beta1.DRAPlugin"]
        }
        if withDriver { try await drivers.handler.add(info, "\(self.directory)/driver.sock") }
        return try ClaimManager(directory: "\(self.directory)/claims", drivers: drivers) { key in
            ResourceV1.ResourceClaim {
                $0.metadata.namespace = "ns"
                $0.metadata.name = key.name
                $0.metadata.uid = uid ?? key.name
                $0.status.reservedFor = ["a", "b", "c"].map { ResourceClaims.consumer(Self.pod($0)) }
                let result = ResourceV1.DeviceRequestAllocationResult {
                    $0.driver = "d.io"
                    $0.device = "d0"
                }
                $0.status.allocation = ResourceV1.AllocationResult { $0.devices.results = [result] }
            }
        }
    }

    private func withDriver(_ body: () async throws -> Void) async throws {
        try Files.makeDirectories(self.directory)
        let router = GRPCRouter()
        let beta = DriverTable.Instance(driver: "d.io", socket: "", version: "v1beta1")
        router.register(beta.method(DRAPluginAPI.DRAPluginService.nodePrepareResources)) { request, _ in
            let uid = request.claims[0].uid
            self.calls.withLock { $0.append("prepare \(uid)") }
            let answer = DRAPluginAPI.NodePrepareResourceResponse {
                $0.error = self.failure.withLock { $0 }
                $0.devices = ["x", "y"].map { name in
                    DRAPluginAPI.Device {
                        $0.requestNames = ["\(name)/sub"]
                        $0.cdiDeviceIds = ["d.io/gpu=\(name)"]
                    }
                }
            }
            return DRAPluginAPI.NodePrepareResourcesResponse { $0.claims = [uid: answer] }
        }
        router.register(beta.method(DRAPluginAPI.DRAPluginService.nodeUnprepareResources)) { request, _ in
            let uid = request.claims[0].uid
            self.calls.withLock { $0.append("unprepare \(uid)") }
            let answer = DRAPluginAPI.NodeUnprepareResourceResponse { $0.error = self.failure.withLock { $0 } }
            return DRAPluginAPI.NodeUnprepareResourcesResponse { $0.claims = [uid: answer] }
        }
        let server = try HTTPServer(
            addresses: [.unix(path: "\(self.directory)/driver.sock")],
            logger: self.logger,
            handler: router
        )
        try await server.bind()
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await server.run() }
            try await body()
            group.cancelAll()
        }
    }

    private func error(_ body: () async throws -> Void) async -> String {
        do { try await body() } catch { return "\(error)" }
        return ""
    }

    @Test func aSharedClaimIsPreparedOnceAndUnpreparedAfterItsLastPod() async throws {
        try await self.withDriver {
            let manager = try await self.manager()
            let a = Self.pod("a")
            let b = Self.pod("b", request: "y")
            async let first = manager.cdiDevices(of: a.spec.containers[0], in: a)
            async let second = manager.cdiDevices(of: b.spec.containers[0], in: b)
            #expect(try await [first, second] == [["d.io/gpu=x", "d.io/gpu=y"], ["d.io/gpu=y"]])
            try await manager.release { $0 == "a" }
            #expect(self.calls.withLock { $0 } == ["prepare shared"])

            let restarted = try await self.manager()
            let health = restarted.health(of: b.spec.containers[0], in: b).flatMap(\.resources)
            #expect(health.map { "\($0.resourceID) \($0.health)" } == ["d.io/gpu=y Unknown"])
            let next = Self.pod("c", claim: "next")
            #expect(await self.error { try await restarted.prepare(next) }.contains("still prepared"))
            try await restarted.release { $0 == "b" }
            try await restarted.prepare(next)
            #expect(self.calls.withLock { $0 } == ["prepare shared", "unprepare shared", "prepare next"])
            #expect(try Files.names(in: "\(self.directory)/claims") == ["next"])
        }
    }

    @Test func aClaimThatWasMadeAnewWaitsForTheOldOne() async throws {
        try await self.withDriver {
            try await self.manager(uid: "old").prepare(Self.pod("a"))
            let manager = try await self.manager(uid: "new")
            let error = await self.error { try await manager.prepare(Self.pod("b")) }
            #expect(error.hasPrefix("old ResourceClaim with same name shared and different UID old still exists"))
            try await manager.release { $0 == "a" }
            try await manager.prepare(Self.pod("b"))
            #expect(self.calls.withLock { $0 } == ["prepare old", "unprepare old", "prepare new"])
        }
    }

    @Test func sharesAndAdminAccessAreInNobodysWay() {
        func record(_ uid: String, share: String? = nil, isAdmin: Bool? = nil) -> ClaimRecord {
            let result = ResourceV1.DeviceRequestAllocationResult {
                $0.shareID = share
                $0.adminAccess = isAdmin
            }
            let allocation = ResourceV1.AllocationResult { $0.devices.results = [result] }
            return ClaimRecord(
                ResourceV1.ResourceClaim {
                    $0.metadata.uid = uid
                    $0.status.allocation = allocation
                }
            )
        }
        #expect(record("a").isInTheWay(of: record("b")))
        #expect(!record("a").isInTheWay(of: record("b", isAdmin: true)))
        #expect(!record("a", share: "1").isInTheWay(of: record("b", share: "2")))
        #expect(record("a", share: "1").isInTheWay(of: record("a", share: "2")))
    }

    @Test func aClaimThatFailedIsUnpreparedAllTheSame() async throws {
        try await self.withDriver {
            let absent = try await self.manager(withDriver: false)
            #expect(await self.error { try await absent.prepare(Self.pod("z")) }.contains("is not allowed to use"))
            #expect(await self.error { try await absent.prepare(Self.pod("a")) }.contains("d.io is not registered"))
            #expect(absent.holders.isEmpty, "a pod must not wait for a driver that it has never used")
            let manager = try await self.manager()
            self.failure.withLock { $0 = "on fire" }
            let failure = await self.error { try await manager.prepare(Self.pod("a")) }
            #expect(failure == "NodePrepareResources failed for ResourceClaim shared: on fire")
            #expect(await self.error { try await manager.release { _ in true } }.hasSuffix("on fire"))
            self.failure.withLock { $0 = "" }
            for _ in 1...2 { try await manager.release { _ in true } }
            #expect(self.calls.withLock { $0 } == ["prepare shared", "unprepare shared", "unprepare shared"])
        }
    }
}
