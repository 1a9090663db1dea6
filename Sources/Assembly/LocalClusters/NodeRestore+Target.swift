internal import Backup
package import Lifecycle
internal import Node
package import NodeConfiguration
internal import Settings

extension NodeRestore {
    /// Restores the backup into the local nodes that the data directory has, or else into this machine's own node. The
    /// backup of a worker only brings its volumes back.
    /// - Throws: `BootstrapError` if the archive is unusable, contradicts the settings, or the store has a quorum.
    package func runOnTarget(_ configuration: ClusterConfiguration) async throws {
        let directory = configuration.dataDirectory
        let isOfWorker = try BackupFile.isOfWorker(self.path, key: self.key)
        try await NodeOperation.run(isOfWorker ? .volumeRestore : .restore, in: directory) { operation in
            if let cluster = (try? InstalledNode.options(in: directory)).flatMap(LocalCluster.init(_:)) {
                let local = LocalRestore(cluster: cluster, request: self, operation: operation)
                return try await isOfWorker ? local.restoreWorker(configuration) : local.restoreCluster(configuration)
            }
            if isOfWorker { return try await WorkerRestore(self, as: operation).run(configuration) }
            guard configuration.settings[\.localNodes.$count] == nil else {
                let count = configuration.settings.setting(NodeSettings.descriptor(\.localNodes.$count))
                throw count.error("is only for `martlet up`: make that cluster first, and then restore into it")
            }
            try await self.run(configuration, as: operation)
        }
    }
}
