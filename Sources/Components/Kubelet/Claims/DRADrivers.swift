internal import Core
internal import KubernetesClient
internal import Logging
internal import RPC
internal import Synchronization
internal import Transport
internal import Wire

/// The DRA drivers that have registered on this node. State: `Mutex`.
final class DRADrivers: Sendable {
    private static let service = "v1beta1.DRAPlugin"
    /// The timeout of a call, the same as in Kubernetes.
    private static let timeout = Duration.seconds(45)
    private static let retryInterval = Duration.seconds(5)

    private let clock: any WallClock
    private let logger: Logger
    private let sockets = Mutex<[String: String]>([:])
    /// The drivers whose ResourceSlices are to be deleted; "" stands for all, as after a restart.
    private let departed = Mutex<Set<String>>([""])
    private let wakeup = WakeupSignal()

    init(clock: any WallClock, logger: Logger) {
        self.clock = clock
        self.logger = logger
    }

    var handler: PluginRegistry.Handler {
        PluginRegistry.Handler(type: "DRAPlugin") { info, socket in
            guard !info.name.isEmpty, info.supportedVersions.contains(Self.service) else {
                throw OperationError("a DRA plugin must have a name and support \(Self.service)")
            }
            self.sockets.withLock { $0[info.name] = socket }
            self.departed.withLock { _ = $0.remove(info.name) }
        } remove: { name in
            self.sockets.withLock { $0[name] = nil }
            self.departed.withLock { _ = $0.insert(name) }
            self.wakeup.signal()
        }
    }

    /// Deletes the ResourceSlices of departed drivers until cancelled, so that pods are not scheduled to devices that
    /// no driver can prepare.
    /// - Parameter deleteSlices: deletes the node's ResourceSlices of a driver, or of all drivers for "".
    func run(deleteSlices: (_ driver: String) async throws -> Void) async {
        while !Task.isCancelled {
            guard let driver = self.departed.withLock({ $0.popFirst() }) else {
                await self.wakeup.wait()
                continue
            }
            do {
                try await deleteSlices(driver)
            } catch {
                self.logger.warning("failed to delete ResourceSlices", metadata: [LogKey.error: "\(error)"])
                try? await self.clock.sleep(for: Self.retryInterval)
                if self.sockets.withLock({ $0[driver] == nil }) { self.departed.withLock { _ = $0.insert(driver) } }
            }
        }
    }

    /// NodePrepareResources.
    func prepare(_ claim: DRAPluginAPI.Claim, by driver: String) async throws -> [DRAPluginAPI.Device] {
        let request = DRAPluginAPI.NodePrepareResourcesRequest { $0.claims = [claim] }
        let answer = try await self.with(driver) {
            try await $0.call(DRAPluginAPI.DRAPluginService.nodePrepareResources, request, timeout: Self.timeout)
        }.claims[claim.uid]
        try Self.check(answer?.error, of: "NodePrepareResources", for: claim)
        return answer?.devices ?? []
    }

    /// NodeUnprepareResources.
    func unprepare(_ claim: DRAPluginAPI.Claim, by driver: String) async throws {
        let request = DRAPluginAPI.NodeUnprepareResourcesRequest { $0.claims = [claim] }
        let answer = try await self.with(driver) {
            try await $0.call(DRAPluginAPI.DRAPluginService.nodeUnprepareResources, request, timeout: Self.timeout)
        }.claims[claim.uid]
        try Self.check(answer?.error, of: "NodeUnprepareResources", for: claim)
    }

    /// - Parameter error: the driver's error for the claim; nil if the response omits the claim.
    private static func check(_ error: String?, of method: String, for claim: DRAPluginAPI.Claim) throws {
        guard let error else { throw OperationError("\(method) skipped claim \(claim.namespace)/\(claim.name)") }
        guard error.isEmpty else {
            throw OperationError("\(method) failed for claim \(claim.namespace)/\(claim.name): \(error)")
        }
    }

    private func with<Answer>(_ driver: String, _ call: (GRPCClient) async throws -> Answer) async throws -> Answer {
        guard let socket = self.sockets.withLock({ $0[driver] }) else {
            throw OperationError("plugin name \(driver) not found in the list of registered DRA plugins")
        }
        let http = try HTTPClient(endpoint: .unix(path: socket), logger: self.logger)
        let result: Result<Answer, any Error>
        do {
            result = .success(try await call(GRPCClient(http: http)))
        } catch {
            result = .failure(OperationError("DRA driver \(driver): \(error)"))
        }
        await http.shutdown()
        return try result.get()
    }
}
