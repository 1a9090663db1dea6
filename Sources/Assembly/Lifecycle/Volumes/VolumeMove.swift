internal import Controllers
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
package import Logging
internal import NIOCore
internal import Node
package import NodeConfiguration
internal import Reporting
internal import Transport
internal import VolumeCopies

/// Takes a claim of the built-in class to another node (`martlet volume move`). It only copies the data, and tells
/// their node that they have arrived. The volumes' reconciler does the rest, also if this is interrupted. The README of
/// `LocalVolumes` lists the steps.
package struct VolumeMove: Sendable {
    private static let progressInterval = Duration.seconds(10)
    private static let renewalInterval = Duration.seconds(2)

    private let options: ClusterOptions
    private let client: KubernetesClient
    private let nodes: MaintenanceClient
    private let console = Console()

    /// Moves a claim's volume.
    /// - Throws: `BootstrapError` if a pod uses the claim, or a node cannot do its part. No data are lost then.
    package static func run(
        claim name: String,
        in namespace: String,
        to target: String,
        options: ClusterOptions,
        logger: Logger
    ) async throws {
        try await MaintenanceClient.with(kubeconfig: options.kubeconfig, logger: logger) { client, nodes in
            let claims = try await client.list(CoreV1.PersistentVolumeClaim.self, namespace: namespace).items
            guard let claim = claims.first(where: { $0.metadata.name == name }) else {
                throw BootstrapError(.badOption, "the namespace \(namespace) has no claim \(name): -n names another")
            }
            try await VolumeMove(options: options, client: client, nodes: nodes).run(claim, to: target)
        }
    }

    private func run(_ claim: CoreV1.PersistentVolumeClaim, to target: String) async throws {
        let title = "\(ObjectKey(claim.metadata))"
        let name = claim.spec.volumeName
        let volume = name.isEmpty ? CoreV1.PersistentVolume() : try await self.client.get(name: name)
        guard volume.spec.claimRef?.uid == claim.metadata.uid, let id = LocalHandle(volume)?.id else {
            throw BootstrapError(.badOption, "the claim \(title) is not bound to a volume of \(LocalCSIDriver.name)")
        }
        guard try await self.client.get(CoreV1.Node.self, name: target).status.isReady else {
            throw BootstrapError(.notReady, "the node \(target) is not Ready")
        }
        let wait = VolumeWait(id: id, options: self.options, client: self.client, target: target)
        let source = try Self.source(of: id, in: await wait.settled(), target: target)
        guard source.node != target else { return self.console.line("The claim \(title) is on \(target).") }
        if let pod = try await self.users(of: claim).first {
            let remedy = "scale its workload to zero, or run `kubectl drain \(pod.spec.nodeName)`"
            throw BootstrapError(.badOption, "the pod \(pod.metadata.name) uses the claim: \(remedy)")
        }
        try await self.copy(source, to: target)
        try await self.depart(source, for: target, volume: name)
        let report = try await wait.settled()
        guard report.state(of: id)?.binding.node == target else {
            let text = "the data are on \(target), but their PersistentVolume does not say so yet"
            throw BootstrapError(.notReady, "\(text). The cluster goes on trying: see `kubectl describe pv \(name)`")
        }
        if let finding = report.finding(for: id) { throw BootstrapError(.notReady, finding) }
        self.console.line("Moved the claim \(title) from \(source.node) to \(target).")
        for pod in try await self.users(of: claim)
        where pod.spec.nodeName != target && pod.metadata.deletionTimestamp == nil {
            self.console.line(
                "Delete the pod \(pod.metadata.name): it came to \(pod.spec.nodeName) during the copy, and waits there."
            )
        }
    }

    /// Returns the copy to move.
    /// - Throws: `BootstrapError` unless it is the newest, and both nodes answer.
    private static func source(of id: String, in report: VolumeReport, target: String) throws -> PlacedCopy {
        if let finding = report.finding(for: id) {
            throw BootstrapError(.notReady, "\(finding.message). Nothing was changed")
        }
        guard let state = report.state(of: id) else { throw BootstrapError(.notReady, "the volume has been deleted") }
        guard state.mayMove, let live = state.live, !state.silentNodes.contains(target) else {
            let node = state.mayMove ? target : state.binding.node
            let reason = "it may be down, or run an earlier version"
            throw BootstrapError(
                .notReady,
                "the node \(node) does not list its volumes: \(reason). Nothing was changed"
            )
        }
        return PlacedCopy(live, on: state.binding.node)
    }

    /// Returns the pods that have a node and need the claim.
    private func users(of claim: CoreV1.PersistentVolumeClaim) async throws -> [CoreV1.Pod] {
        let pods = try await self.client.list(CoreV1.Pod.self, namespace: claim.metadata.namespace).items
        return pods.filter { pod in
            let hasClaim = pod.spec.volumes.contains { pod.claimName(of: $0) == claim.metadata.name }
            return hasClaim && !pod.status.hasTerminalPhase && !pod.spec.nodeName.isEmpty
        }
    }

    /// Seals the volume for as long as this runs, and copies it.
    private func copy(_ source: PlacedCopy, to target: String) async throws {
        let path = "volumes/\(source.copy.volume)"
        do {
            try await self.nodes.send("PUT", "\(path)/seal/\(source.copy.generation)", on: source.node)
            try await race {
                try await self.stream(path, from: source.node, to: target)
            } against: {
                while true {
                    try await SystemWallClock().sleep(for: Self.renewalInterval)
                    // If the volume goes back to its pods nevertheless, the departure is refused.
                    _ = try? await self.nodes.send("PUT", "\(path)/lease", on: source.node)
                }
            }
        } catch {
            // Otherwise the lease runs out.
            _ = try? await self.nodes.send("DELETE", "\(path)/lease", on: source.node)
            let state =
                "Nothing has changed on \(source.node), and \(command: .logs("local-volumes")) there may say more"
            throw BootstrapError(.notReady, "the volume was not copied: \(error). \(state)")
        }
    }

    private func stream(_ path: String, from source: String, to target: String) async throws {
        let clock = SystemWallClock()
        var lastReport = clock.steady()
        try await self.nodes.put(self.nodes.send("GET", path, on: source), at: path, on: target) { bytes in
            guard clock.steady() - lastReport >= Self.progressInterval else { return }
            lastReport = clock.steady()
            self.console.line("Copied \(bytes >> 20) MiB.")
        }
    }

    /// Has the source give its copy up, with which the move takes effect.
    private func depart(_ source: PlacedCopy, for target: String, volume name: String) async throws {
        do {
            let path = "volumes/\(source.copy.volume)/departure/\(source.copy.generation)/\(target)"
            try await self.nodes.send("PUT", path, on: source.node)
        } catch {
            let state = "No data are lost, and \(command: .listVolumes) shows where they are"
            throw BootstrapError(.notReady, "the move may not have taken effect: \(error). \(state)")
        }
        // The reconciler would find this out by itself, but only in its next round.
        guard let volume = try? await self.client.get(CoreV1.PersistentVolume.self, name: name),
            var binding = volume.localBinding
        else { return }
        binding.generation = max(binding.generation, source.copy.nextGeneration)
        _ = try? await self.client.update(volume.bound(as: binding, now: 0))
    }
}
