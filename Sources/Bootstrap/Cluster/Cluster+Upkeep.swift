internal import Core
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Runtime

extension Cluster {
    /// Interval at which the cluster reconciles the things it created itself.
    private static let upkeepInterval = Duration.seconds(10)

    /// Brings back objects, files and links that were deleted or changed by hand, until the task is cancelled. The API
    /// server looks after its own objects, the proxy after its rules, the runtime after the links of pods, and
    /// `CertificateRenewal` after keys and the kubeconfig.
    func keepRestored() async throws {
        let informers = SharedInformers(
            client: self.ownClient,
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger(of: "upkeep")
        )
        let caches = try DefaultObjects.Caches(informers)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("informers") { try await informers.run() }
            group.addPart("upkeep") {
                while true {
                    try await self.clock.tick(every: Self.upkeepInterval)
                    await self.restore(caches: caches)
                }
            }
            try await group.next()
        }
    }

    /// Brings back what is missing or changed by now. What cannot be brought back keeps nothing else from it.
    func restore(caches: DefaultObjects.Caches? = nil) async {
        await self.attempt { try await PodBridge(options: self.options).ensure() }
        await self.attempt { try self.keepNetworkConfiguration() }
        await self.attempt { try await DefaultObjects(options: self.options).keep(self.ownClient, caches: caches) }
    }

    /// Writes the configuration that CNI plugins read, where it says something else.
    func keepNetworkConfiguration() throws {
        let network = try NetworkTemplate.bridge(
            name: self.options.tableName,
            bridge: self.options.bridgeName,
            podCIDR: self.options.nodePodRange.description,
            dataDirectory: self.layout.networkState,
            masquerades: false
        )
        let path = "\(self.layout.networkConfiguration)/10-martlet.conflist"
        guard (try? Files.read(path)) != network else { return }
        try Files.makeDirectories(self.layout.networkConfiguration)
        try Files.replace(path, with: network)
    }

    private func attempt(_ body: () async throws -> Void) async {
        do {
            try await body()
        } catch {
            guard !Task.isCancelled else { return }
            self.logger.warning("failed to reconcile cluster defaults", metadata: [LogKey.error: "\(error)"])
        }
    }
}
