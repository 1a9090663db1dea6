internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import RPC
internal import Synchronization
internal import Transport

/// The DRA drivers that have registered on this node. State: `Mutex`; children of `run` follow the drivers.
final class DRADrivers: Sendable {
    private typealias Arrival = (instance: DriverTable.Instance, removed: WakeupSignal)

    /// The versions of the gRPC service, the preferred one first.
    private static let versions = ["v1", "v1beta1"]
    /// The timeout of a call, the same as in Kubernetes.
    private static let timeout = Duration.seconds(45)
    private static let retryInterval = Duration.seconds(5)

    private let clock: any WallClock
    private let logger: Logger
    private let table = Mutex(DriverTable())
    /// The health that pods' statuses show: the table's, as of the last turn of `run`.
    private let shown = Mutex<[String: [String: CoreV1.ResourceHealth]]>([:])
    /// The signal that ends the following of each instance, by its socket.
    private let removals = Mutex<[String: WakeupSignal]>([:])
    private let arrivals = AsyncStream<Arrival>.makeStream()
    private let wakeup = WakeupSignal()

    init(clock: any WallClock, logger: Logger) {
        self.clock = clock
        self.logger = logger
    }

    var handler: PluginRegistry.Handler {
        PluginRegistry.Handler(type: "DRAPlugin") { info, socket in
            guard !info.name.isEmpty,
                let version = Self.versions.first(where: { info.supportedVersions.contains("\($0).DRAPlugin") })
            else { throw OperationError("a DRA plugin must have a name and support v1.DRAPlugin or v1beta1.DRAPlugin") }
            self.remove(info.name, socket: socket)
            var instance = DriverTable.Instance(driver: info.name, socket: socket, version: version)
            if info.supportedVersions.contains("v1.DRAResourceHealth") { instance.healthVersion = "v1" }
            let removed = WakeupSignal()
            self.removals.withLock { $0[socket] = removed }
            self.update { $0.add(instance) }
            self.arrivals.continuation.yield((instance, removed))
        } remove: { name, socket in
            self.remove(name, socket: socket)
        }
    }

    private func remove(_ driver: String, socket: String) {
        self.update { $0.remove(driver, socket: socket, now: self.clock.steady()) }
        self.removals.withLock { $0.removeValue(forKey: socket) }?.signal()
    }

    private func update(_ body: (inout DriverTable) -> Void) {
        self.table.withLock { body(&$0) }
        self.wakeup.signal()
    }

    /// A device's health, without its ID.
    func health(of device: DRAPluginAPI.Device, driver: String) -> CoreV1.ResourceHealth {
        self.shown.withLock { $0[driver]?["\(device.poolName)/\(device.deviceName)"] }
            ?? CoreV1.ResourceHealth { $0.health = .unknown }
    }

    /// Follows the drivers until cancelled. It deletes the ResourceSlices of those that are gone, so that pods are not
    /// scheduled to devices that nobody can prepare, and at first those of all: drivers that run publish theirs again.
    /// - Parameter deleteSlices: deletes the node's ResourceSlices of a driver, or of all drivers for "".
    func run(deleteSlices: (_ driver: String) async throws -> Void, healthChanged: () -> Void) async {
        async let _ = self.followAll()
        var isSwept = false
        while !Task.isCancelled {
            let now = self.clock.steady()
            let (health, departed) = self.table.withLock { table in
                table.expireReports(now: now)
                return (table.health, table.departed(by: now))
            }
            if self.shown.withLock({ exchange(&$0, with: health) }) != health { healthChanged() }
            do {
                for driver in isSwept ? departed : [""] {
                    try await deleteSlices(driver)
                    self.table.withLock { $0.didDeleteSlices(of: driver) }
                    self.logger.succeeded(to: "delete ResourceSlices")
                }
                isSwept = true
            } catch {
                self.logger.failed(to: "delete ResourceSlices", cause: error)
                try? await self.clock.sleep(for: Self.retryInterval)
                continue
            }
            if let deadline = self.table.withLock({ $0.nextDeadline }) {
                await self.wakeup.wait(atMost: min(deadline - now, DriverTable.timeout), on: self.clock)
            } else {
                await self.wakeup.wait()
            }
        }
    }

    private func followAll() async {
        await withDiscardingTaskGroup { group in
            for await (instance, removed) in self.arrivals.stream {
                group.addTask {
                    async let _ = self.follow(instance)
                    await removed.wait()
                }
            }
        }
    }

    /// Watches the health of a driver's devices until cancelled. A driver without that service refuses the call, which
    /// still shows that it runs.
    private func follow(_ instance: DriverTable.Instance) async {
        while !Task.isCancelled {
            do {
                try await self.with(instance) { client in
                    // A stream may stay silent, so a call without effect finds out whether the driver is back.
                    let method = instance.method(DRAPluginAPI.DRAPluginService.nodeUnprepareResources)
                    if !self.table.withLock({ $0.isReachable(instance) }) {
                        _ = try await client.call(
                            method,
                            DRAPluginAPI.NodeUnprepareResourcesRequest(),
                            timeout: Self.timeout
                        )
                        self.reached(instance)
                    }
                    let reader = client.serverStream(instance.healthMethod, DRAHealthAPI.NodeWatchResourcesRequest())
                    while let answer = try await reader.next() {
                        self.update { $0.report(answer.devices, of: instance.driver, now: self.clock.steady()) }
                    }
                }
            } catch _ where Task.isCancelled {
                return
            } catch let status as GRPCStatus where status.code != .unavailable {
                self.reached(instance)
            } catch {
                self.update { $0.lost(instance, now: self.clock.steady()) }
                self.logger.failed(to: "reach DRA driver", instance.driver, cause: error)
            }
            try? await self.clock.sleep(for: Self.retryInterval)
        }
    }

    private func reached(_ instance: DriverTable.Instance) {
        self.table.withLock { $0.reached(instance) }
        self.logger.succeeded(to: "reach DRA driver", instance.driver)
    }

    /// Returns the instance that takes a driver's calls, and throws if the driver has not registered.
    @discardableResult func instance(of driver: String) throws -> DriverTable.Instance {
        guard let instance = self.table.withLock({ $0.instance(of: driver) }) else {
            throw OperationError("DRA driver \(driver) is not registered")
        }
        return instance
    }

    /// NodePrepareResources.
    func prepare(_ claim: DRAPluginAPI.Claim, by driver: String) async throws -> [DRAPluginAPI.Device] {
        let request = DRAPluginAPI.NodePrepareResourcesRequest { $0.claims = [claim] }
        let method = DRAPluginAPI.DRAPluginService.nodePrepareResources
        let answer = try await self.call(method, request, of: driver).claims[claim.uid]
        try Self.check(answer?.error, of: method.name, for: claim)
        return answer?.devices ?? []
    }

    /// NodeUnprepareResources.
    func unprepare(_ claim: DRAPluginAPI.Claim, by driver: String) async throws {
        let request = DRAPluginAPI.NodeUnprepareResourcesRequest { $0.claims = [claim] }
        let method = DRAPluginAPI.DRAPluginService.nodeUnprepareResources
        let answer = try await self.call(method, request, of: driver).claims[claim.uid]
        try Self.check(answer?.error, of: method.name, for: claim)
    }

    /// - Parameter error: the driver's error for the claim; nil if the response omits the claim.
    private static func check(_ error: String?, of method: String, for claim: DRAPluginAPI.Claim) throws {
        guard let error else { throw OperationError("\(method) skipped 1 ResourceClaims") }
        guard error.isEmpty else { throw OperationError("\(method) failed for ResourceClaim \(claim.name): \(error)") }
    }

    private func call<Request, Response>(_ method: RPCMethod<Request, Response>, _ request: Request, of driver: String)
        async throws -> Response
    {
        let instance = try self.instance(of: driver)
        do {
            return try await self.with(instance) {
                try await $0.call(instance.method(method), request, timeout: Self.timeout)
            }
        } catch {
            throw OperationError("\(method.name): \(error)")
        }
    }

    private func with<Answer>(_ instance: DriverTable.Instance, _ call: (GRPCClient) async throws -> Answer)
        async throws -> Answer
    {
        let http = try HTTPClient(endpoint: .unix(path: instance.socket), logger: self.logger)
        return try await http.shuttingDown { try await call(GRPCClient(http: http)) }
    }
}

extension DriverTable.Instance {
    /// A method of the DRA service in this instance's version. All versions have the same messages.
    func method<Request, Response>(_ method: RPCMethod<Request, Response>) -> RPCMethod<Request, Response> {
        method.moved(to: "k8s.io.kubelet.pkg.apis.dra.\(self.version).DRAPlugin")
    }

    /// The method of the health service in this instance's version. Both versions have the same messages.
    var healthMethod: RPCMethod<DRAHealthAPI.NodeWatchResourcesRequest, DRAHealthAPI.NodeWatchResourcesResponse> {
        DRAHealthAPI.DRAResourceHealthService.nodeWatchResources.moved(to: "\(self.healthVersion).DRAResourceHealth")
    }
}

extension RPCMethod {
    fileprivate func moved(to service: String) -> RPCMethod {
        RPCMethod(
            service: service,
            name: self.name,
            clientStreaming: self.clientStreaming,
            serverStreaming: self.serverStreaming
        )
    }
}
