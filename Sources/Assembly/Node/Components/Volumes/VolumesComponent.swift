package import ControllerRuntime
internal import Controllers
internal import Core
package import DesiredObjects
internal import Documents
package import Kubelet
internal import KubernetesAPI
package import KubernetesClient
internal import LocalVolumes
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Settings
internal import Supervision
internal import Transport
internal import VolumeCopies

extension VolumesSection: NodeComponent {
    /// The time for which the kubelet waits for kept volumes to give way, before it goes on to evict pods.
    private static let reclaimTimeout = Duration.seconds(30)

    package var logNames: [String] { ["local-volumes"] }

    package func install(with client: KubernetesClient, clock: any WallClock) async throws {
        guard self.snapshots else { return }
        try await SnapshotDefinitions.install(client, clock: clock)
    }

    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        guard self.local else { return [] }
        return DesiredObject.controller(account: LocalVolumeControllers.account, rules: LocalVolumeControllers.rules)
            + StorageObjects.all(ClusterLayout(options))
    }

    package func controllers(_ options: ClusterOptions) -> [any Controller] {
        self.local ? LocalVolumeControllers.all(started: SystemWallClock().now()) : []
    }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        guard self.local, node.hasOwnControlPlane else { return [] }
        return [("local-volumes", { try await self.runDriver(on: node) })]
    }

    package func configure(_ kubelet: inout Kubelet.Configuration, on node: NodeContext) {
        guard self.local else { return }
        kubelet.maintenance["volumes"] = { try await Self.forward($0, to: "/volumes/\($1)", on: node, answering: $2) }
        kubelet.volumeCopies = {
            try await Self.forward($0, to: "/\(CopyRequest.segment)/\($1)", on: node, answering: $2)
        }
        kubelet.reclaimDisk = { removeGarbage in
            await Self.send(.awaitDeletions, on: node)
            guard (try? await abandonable { VolumeDirectory(root: node.layout.volumes).keepsAny }) == true else {
                return
            }
            await removeGarbage()
            await Self.send(.reclaim, on: node)
        }
    }

    /// Sends the driver a request of the kubelet's. The driver logs its own failures.
    private static func send(_ request: CopyRequest, on node: NodeContext) async {
        _ = try? await node.clock.withTimeout(Self.reclaimTimeout) {
            let head = HTTPRequestHead(method: "POST", path: "/\(CopyRequest.segment)/\(request.rawValue)")
            let driver = try Self.driver(on: node)
            return try await driver.shuttingDown { try await driver.execute(head).status }
        }
    }

    private static func driver(on node: NodeContext) throws -> HTTPClient {
        try HTTPClient(endpoint: .unix(path: Self.socket(node.options)), logger: node.logger)
    }

    private static func forward(
        _ request: HTTPServerRequest,
        to path: String,
        on node: NodeContext,
        answering response: HTTPResponseWriter
    ) async throws {
        let driver = try Self.driver(on: node)
        _ = try await driver.shuttingDown {
            try await UpgradeProxy.forward(request, response, to: driver, method: request.head.method, path: path)
        }
    }

    /// A worker does not have that setting, so it asks the API server.
    private static func historyRetention(_ client: KubernetesClient) async throws -> Duration {
        do {
            return .seconds(
                try await client.json(.historyExtent())["retentionSeconds"]?.integer ?? 0
            )
        } catch let error as StatusError where error.isNotFound {
            return .zero
        }
    }

    private static func socket(_ options: ClusterOptions) -> String {
        "\(options.kubeletDirectory)/plugins_registry/local.sock"
    }

    package func findings(_ options: ClusterOptions, asking client: KubernetesClient) async throws -> [Finding] {
        guard self.local else { return try await WaitingClaims.findingsWithoutDriver(options, client: client) }
        guard !options.isWorker else { return try await WaitingClaims.findings(options, client: client) }
        return try await VolumeReport(options, client: client).findings(asking: client)
    }

    private func runDriver(on node: NodeContext) async throws {
        var configuration = LocalVolumeDriver.Configuration(
            nodeName: node.options.nodeName,
            directory: node.layout.volumes,
            socket: Self.socket(node.options)
        )
        if self.keepDeleted { configuration.retention = { try await Self.historyRetention(node.registration.client) } }
        configuration.keepsDeleted = self.keepDeleted
        configuration.mayErase = { id in
            try await abandonable { try KeptVolumeRules.checkIsNotBeingRestored(node.options) }
            return try await KeptVolumeRules.isStillDeleted(id, asking: node.registration.client)
        }
        configuration.isDiskShort = try KeptVolumeRules.shortageTest(node.options)
        try await LocalVolumeDriver(configuration, clock: node.clock, logger: node.logger.of("local-volumes")).run()
    }
}
