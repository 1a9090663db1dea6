internal import Controllers
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Node
internal import NodeConfiguration
internal import VolumeCopies

/// A command's wait for the volumes' reconciler.
struct VolumeWait {
    private static let timeout = Duration.seconds(40)
    private static let interval = Duration.milliseconds(200)

    let id: String
    let options: ClusterOptions
    let client: KubernetesClient
    /// The node to which the volume is to move; nil if there is none.
    var target: String?

    /// Returns a report in which nothing is under way for the volume, or else the last one before the timeout.
    func settled() async throws -> VolumeReport {
        let clock = SystemWallClock()
        let deadline = clock.steady() + Self.timeout
        while true {
            let report = try await VolumeReport(self.options, client: self.client)
            if try await self.isSettled(in: report) || clock.steady() > deadline { return report }
            try await clock.sleep(for: Self.interval)
        }
    }

    private func isSettled(in report: VolumeReport) async throws -> Bool {
        guard let state = report.state(of: self.id), let volume = report.volumes[self.id] else { return true }
        // A node that has just come back is Ready a moment before it can be reached.
        let failing = report.inventory.failures.keys
        guard !failing.contains(where: { $0 == state.binding.node || $0 == self.target }) else { return false }
        let decision = state.decide()
        guard decision.step == nil, decision.condition != .moving else { return false }
        guard let reference = volume.spec.claimRef, volume.status.phase != .released else { return true }
        let claim = try await self.client.get(
            CoreV1.PersistentVolumeClaim.self,
            namespace: reference.namespace,
            name: reference.name
        )
        let selected = claim.metadata.annotations[VolumeAnnotation.selectedNode]
        return claim.status.phase == .bound && [nil, state.binding.node].contains(selected)
    }
}
