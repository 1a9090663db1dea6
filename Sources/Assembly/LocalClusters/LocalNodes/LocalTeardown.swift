internal import Lifecycle

/// The end of a cluster of local nodes: they are powered off, and their host is then taken down as a node would be.
struct LocalTeardown: Teardown {
    let cluster: LocalCluster
    let host: ClusterTeardown

    /// The pods always end, since their machines do.
    func stop(includingPods: Bool) async throws {
        try await self.host.stopService()
        try await self.host.step("pods of the nodes") { try await self.cluster.stopPods() }
        try await self.powerOff()
        try await self.host.finishStop()
    }

    func shutDown() async throws {
        try await self.cluster.stopPods(asAtShutdown: true)
        try await self.stop(includingPods: true)
    }

    func leaveStore(force: Bool) async throws { try await self.host.leaveStore(force: force) }

    func reset(deletingVolumes: Bool, keepsProgram: Bool) async throws {
        try await self.host.disableService()
        try await self.powerOff()
        try await self.host.finishReset(deletingVolumes: deletingVolumes, keepsProgram: keepsProgram)
    }

    private func powerOff() async throws {
        try await self.host.endProcess()
        try await self.host.step("nodes") { try await self.cluster.stop() }
    }
}
