internal import Core
internal import Linux
internal import Logging
internal import NodeConfiguration
internal import NodeState
internal import Proxy
internal import Reporting
internal import Runtime
internal import Supervision

extension NodeContext {
    /// Takes the usual paths, before any component starts. The node does without one that it cannot have.
    func takeHostPaths() async {
        guard let paths = self.options.hostPaths else { return }
        let hasPods = (try? paths.hasRunningPods()) ?? true
        await self.logger.attempt { try paths.takeKubelet(hasRunningPods: hasPods) }
        await self.logger.attempt { try await paths.takeLogs(hasRunningPods: hasPods) }
        await self.logger.attempt { try paths.takeNetworkNamespaces() }
        await self.logger.attempt { try paths.takeNetworkConfiguration() }
        guard hasPods, !paths.hasKubelet, !paths.isKubeletTaken else { return }
        self.logger.notice(
            "keeping volumes and logs in the data directory until the next boot or \(command: .stop(.all))"
        )
    }

    /// Keeps the files at the usual paths, and records an event for each new conflict, until the task is cancelled.
    func keep(_ paths: HostPaths) async throws {
        var announced: Set<HostPathConflict> = []
        while true {
            await self.logger.attempt { try await BlockingWork.run { try paths.installFiles() } }
            let conflicts = try await BlockingWork.run { paths.conflicts }
            announced.formIntersection(conflicts)
            for conflict in conflicts where !announced.contains(conflict) {
                await self.logger.attempt {
                    let message = conflict.finding.message
                    try await self.recordWarning(message, reason: conflict.reason)
                    self.logger.warning("conflict at a usual path", metadata: [LogKey.error: "\(message)"])
                    announced.insert(conflict)
                }
            }
            try await self.clock.tick(every: Self.reconcileInterval)
        }
    }

    /// Takes the built-in pod network down if it has been switched off since the last start. Its pods are stopped, so
    /// that they start again on the CNI provider's network.
    func handOverPodNetwork() async throws {
        let options = self.options
        let paths = self.options.hostPaths
        guard options.hasExternalNetwork,
            try paths?.hasNetworkConfiguration == true || HostLinks().links[options.bridgeName] != nil
        else { return }
        try await self.console.step("pods of the built-in network") {
            try await options.stopPods(logger: self.logger)
            try await PodRouter.remove(podRanges: options.podRanges, tunnel: options.tunnelName)
            try await NftClient().remove(table: options.policyTableName, family: .inet)
            try await PodBridge(options: options).remove()
            try Files.remove(self.layout.networkList)
            try paths?.releaseNetworkConfiguration()
        }
    }
}
