internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import VolumeCopies

/// A command's wait for the volumes' reconciler.
struct VolumeWait {
    private static let timeout = Duration.seconds(40)
    private static let interval = Duration.milliseconds(200)

    let id: String
    let options: ClusterOptions
    let client: KubernetesClient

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
