internal import ControllerRuntime
internal import Controllers
package import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Scheduler
internal import Supervision

/// The parts of a cluster that a test's API server can have beside it: the controllers, the scheduler, and nodes on
/// which no container runs.
package struct SimulatedCluster: Sendable {
    private let nodeCount: Int
    private let caPEM: String
    private let features: FeatureGates
    private let logger: Logger

    /// - Parameter caPEM: the API server's CA, which is published in each namespace.
    package init(nodeCount: Int, caPEM: String, features: FeatureGates, logger: Logger) {
        self.nodeCount = nodeCount
        self.caPEM = caPEM
        self.features = features
        self.logger = logger
    }

    /// Waits for the API server, and runs until the task is cancelled.
    /// - Parameter server: a connection with all rights.
    package func run(on server: ClientConfiguration) async throws {
        try await server.waitUntilReady(logger: self.logger)
        let client = try KubernetesClient(server, logger: self.logger)
        try await client.shutdown {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addPart("controllers") { try await self.runControllers(client) }
                if self.nodeCount > 0 { group.addPart("scheduler") { try await self.runScheduler(client) } }
                for number in 0..<self.nodeCount { try await client.createIfMissing(SimulatedNode.make(number + 1)) }
                try await group.next()
            }
        }
    }

    private func runControllers(_ client: KubernetesClient) async throws {
        var configuration = ControllerManager.Configuration(
            client: client,
            rootCAPEM: self.caPEM,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger
        )
        configuration.features = self.features
        configuration.hasKubelets = false
        configuration.clusterCIDRs = []
        if self.nodeCount > 0 { configuration.additionalControllers = [SimulatedNode(), SimulatedKubelet()] }
        try await ControllerManager(configuration).run()
    }

    private func runScheduler(_ client: KubernetesClient) async throws {
        var configuration = Scheduler.Configuration(
            client: client,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger
        )
        configuration.settings.features = self.features
        try await Scheduler(configuration).run()
    }
}

extension ClientConfiguration {
    /// Returns when the API server has its default namespaces and roles.
    func waitUntilReady(logger: Logger) async throws {
        var configuration = self
        // Retries would back off, and log, while the server starts.
        configuration.retriesMax = 0
        try await KubernetesClient.with(configuration, logger: logger) { client in
            while (try? await client.stream(APIRequest(path: "/readyz"))) == nil {
                try await SystemWallClock().sleep(for: .milliseconds(10))
            }
        }
    }
}
