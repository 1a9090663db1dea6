internal import Core
internal import KubernetesClient
internal import Logging

extension Cluster {
    /// Brings back objects, files and links that were deleted or changed by hand, until the task is cancelled. The API
    /// server looks after its own objects, the proxy after its rules, the runtime after the links of pods, and
    /// `CertificateRenewal` after keys and the kubeconfig.
    func keepRestored() async throws {
        let informers = self.makeInformers()
        let caches = try DefaultObjects.Caches(informers)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("informers") { try await informers.run() }
            group.addPart("upkeep") {
                while true {
                    try await self.clock.tick(every: NodeComponents.upkeepInterval)
                    await self.restore(caches: caches)
                }
            }
            try await group.next()
        }
    }

    /// Brings back what is missing or changed by now. What cannot be brought back keeps nothing else from it.
    func restore(caches: DefaultObjects.Caches? = nil) async {
        await Self.attempt(self.logger) { try await PodBridge(options: self.options).ensure() }
        await Self.attempt(self.logger) { try self.node.keepNetworkConfiguration() }
        await Self.attempt(self.logger) {
            try await DefaultObjects(options: self.options).keep(self.ownClient, caches: caches)
        }
    }

    func makeInformers() -> SharedInformers {
        SharedInformers(
            client: self.ownClient,
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger.of("upkeep")
        )
    }

    /// Logs a failure: the next pass tries again.
    static func attempt(_ logger: Logger, _ body: () async throws -> Void) async {
        do {
            try await body()
        } catch {
            guard !Task.isCancelled else { return }
            logger.warning("failed to reconcile cluster defaults", metadata: [LogKey.error: "\(error)"])
        }
    }
}
