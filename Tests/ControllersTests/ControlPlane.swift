import APIServer
import Controllers
import Core
import Foundation
import Identity
import KubernetesAPI
import KubernetesClient
import Logging
import Scheduler
import Store
import TestSupport
import Testing
import Transport
import TransportTestSupport
import Wire

/// A whole control plane: store, API server, controllers and scheduler, over TLS on a loopback port; and kubelets that
/// only say what real ones would. Controllers and scheduler must do with the rights of Kubernetes' roles.
struct ControlPlane: Sendable {
    let client: KubernetesClient

    /// Runs `body` against a control plane of its own with so many nodes.
    static func run(
        nodes: Int = 1,
        clock: any WallClock = SystemWallClock(),
        nodeLifecycle: NodeLifecycleOptions = NodeLifecycleOptions(),
        _ body: @escaping @Sendable (ControlPlane) async throws -> Void
    ) async throws {
        let directory = FileManager.default.temporaryDirectory.appendingPathComponent("martlet-\(UUID().uuidString)")
            .path
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        // Of last week, so that nobody has a certificate that a clock which was set back does not know yet.
        let issuedAt = clock.now() - .seconds(7 * 86_400)
        let authority = try CertificateAuthority(commonName: "test", now: issuedAt)
        let store = try await StoreMember.open(dataDirectory: directory, logger: logger)
        let server = try await Self.server(authority, store: store, clock, now: issuedAt, logger)
        guard case .tcp(_, let port) = try await server.bind().first else {
            Issue.record("the server must listen")
            return
        }
        func configuration(_ user: String, _ groups: [String] = []) throws -> ClientConfiguration {
            let tls = try authority.clientTLS(user, groups: groups, now: issuedAt)
            return ClientConfiguration(endpoint: .tcp(host: "127.0.0.1", port: port), tls: tls, userAgent: "test")
        }
        let client = try KubernetesClient(configuration("admin", ["system:masters"]), logger: logger)
        let denials = DenialLog()
        let own = try configuration("system:kube-controller-manager")
        var controllers = ControllerManager.Configuration(
            client: try KubernetesClient(own, logger: logger),
            rootCAPEM: authority.certificatePEM,
            clock: clock,
            seed: 1,
            logger: denials.logger
        )
        controllers.nodeLifecycle = nodeLifecycle
        controllers.accountConnections = try HTTPAPITransport(own.anonymous, logger: logger)
        let manager = ControllerManager(controllers)
        let scheduler = Scheduler(
            Scheduler.Configuration(
                client: try KubernetesClient(configuration("system:kube-scheduler"), logger: logger),
                clock: clock,
                seed: 1,
                logger: denials.logger
            )
        )
        let kubelets = PretendKubelets(client: client, nodes: (0..<nodes).map { "n\($0)" }, logger: logger)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await server.run() }
            group.addTask { try await manager.run() }
            group.addTask { try await scheduler.run() }
            group.addTask { try await kubelets.run() }
            let outcome: Result<Void, any Error>
            do {
                let plane = ControlPlane(client: client)
                try await eventually("the server must make what every cluster has") {
                    (try? await client.get(CoreV1.ServiceAccount.self, namespace: "default", name: "default")) != nil
                }
                outcome = .success(try await body(plane))
            } catch {
                outcome = .failure(error)
            }
            group.cancelAll()
            while let result = await group.nextResult() { _ = result }
            try outcome.get()
        }
        #expect(denials.all == [])
        await store.shutdown()
    }

    private static func server(
        _ authority: CertificateAuthority,
        store: StoreMember,
        _ clock: any WallClock,
        now: Instant,
        _ logger: Logger
    ) async throws -> APIServer {
        let tls = try authority.serverTLS("apiserver", clients: .optional, now: now)
        var configuration = APIServer.Configuration(tls: tls)
        configuration.addresses = [.tcp(host: "127.0.0.1", port: 0)]
        configuration.serviceAccountKey = try await ServiceAccountKey()
        configuration.clock = clock
        return try APIServer(configuration: configuration, store: store, logger: logger)
    }

}
