internal import Controllers
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
package import Logging
internal import NIOCore
internal import Transport

/// Takes a claim of the built-in class to another node (`martlet volume move`). It can be interrupted at any point, and
/// run again. The README of `LocalVolumes` lists its steps.
package struct VolumeMove {
    /// The annotation by which a run claims a volume. Any later run changes it, and this one then gives up.
    private static let movingAnnotation = "local.martlet.io/moving"
    /// The annotation that names the node whose copy is still to be deleted.
    private static let formerAnnotation = "local.martlet.io/moved-from"
    private static let progressInterval = Duration.seconds(10)

    private let client: KubernetesClient
    private let nodes: MaintenanceClient
    private let console: Console

    /// Moves a claim's volume. If it is on that node already, an interrupted move is cancelled or finished.
    /// - Throws: `BootstrapError` if a pod uses the claim, or a node cannot do its part. No data are lost then.
    package static func run(
        claim name: String,
        in namespace: String,
        to target: String,
        kubeconfig: String,
        logger: Logger
    )
        async throws
    {
        try await MaintenanceClient.with(kubeconfig: kubeconfig, logger: logger) { client, nodes in
            let claim = try await client.get(CoreV1.PersistentVolumeClaim.self, namespace: namespace, name: name)
            try await VolumeMove(client: client, nodes: nodes, console: Console()).run(claim, to: target)
        }
    }

    private func run(_ claim: CoreV1.PersistentVolumeClaim, to target: String) async throws {
        let title = "\(ObjectKey(claim.metadata))"
        let name = claim.spec.volumeName
        let volume = name.isEmpty ? CoreV1.PersistentVolume() : try await self.client.get(name: name)
        guard volume.spec.claimRef?.uid == claim.metadata.uid, let handle = LocalHandle(volume)
        else {
            throw BootstrapError(.badOption, "the claim \(title) is not bound to a volume of \(LocalCSIDriver.name)")
        }
        guard try await self.client.get(CoreV1.Node.self, name: target).status.isReady else {
            throw BootstrapError(.notReady, "the node \(target) is not Ready")
        }
        if handle.node != target, let pod = try await self.users(of: claim).first {
            let remedy = "scale its workload to zero, or run `kubectl drain \(pod.spec.nodeName)`"
            throw BootstrapError(.badOption, "the pod \(pod.metadata.name) uses the claim: \(remedy)")
        }
        var claimed = try await self.deletingFormerCopy(of: volume, handle)
        claimed.metadata.annotations[Self.movingAnnotation] = handle.node == target ? nil : RandomText.token(length: 8)
        claimed = try await self.client.update(claimed)
        guard handle.node != target else {
            try await self.nodes.send("DELETE", "volumes/\(handle.id)/seal", on: target)
            return self.console.line("The claim \(title) is on \(target).")
        }
        do {
            try await self.copy(handle, to: target)
        } catch {
            throw await self.cancelling(claimed, handle, after: error)
        }
        let moved = try await self.client.update(Self.moving(self.current(claimed), from: handle.node, to: target))
        _ = try await self.deletingFormerCopy(of: moved, handle)
        self.console.line("Moved the claim \(title) from \(handle.node) to \(target).")
        for pod in try await self.users(of: claim) where pod.spec.nodeName != target {
            self.console.line(
                "Delete the pod \(pod.metadata.name): it came to \(pod.spec.nodeName) during the copy, and waits there."
            )
        }
    }

    /// Returns the pods that have a node and need the claim.
    private func users(of claim: CoreV1.PersistentVolumeClaim) async throws -> [CoreV1.Pod] {
        let pods = try await self.client.list(CoreV1.Pod.self, namespace: claim.metadata.namespace).items
        return pods.filter { pod in
            let hasClaim = pod.spec.volumes.contains { pod.claimName(of: $0) == claim.metadata.name }
            return hasClaim && !pod.status.hasTerminalPhase && !pod.spec.nodeName.isEmpty
        }
    }

    /// Returns the volume with what others have written during the copy.
    /// - Throws: `BootstrapError` if another run has taken it over.
    private func current(_ claimed: CoreV1.PersistentVolume) async throws -> CoreV1.PersistentVolume {
        let volume = try await self.client.get(CoreV1.PersistentVolume.self, name: claimed.metadata.name)
        let claims = [volume, claimed].map { $0.metadata.annotations[Self.movingAnnotation] }
        guard claims[0] == claims[1] else {
            throw BootstrapError(.notReady, "another run of this command has taken the volume over")
        }
        return volume
    }

    private func copy(_ handle: LocalHandle, to target: String) async throws {
        let path = "volumes/\(handle.id)"
        // After a restore, the PersistentVolume may name a node that the data have left since the backup.
        if try await !self.isPresent(path, on: handle.node), try await self.isPresent(path, on: target) {
            try await self.nodes.send("DELETE", "\(path)/seal", on: target)
            return self.console.line("The data are on \(target) already.")
        }
        let clock = SystemWallClock()
        var lastReport = clock.steady()
        try await self.nodes.send("PUT", "\(path)/seal", on: handle.node)
        try await self.nodes.put(self.nodes.send("GET", path, on: handle.node), at: path, on: target) { bytes in
            guard clock.steady() - lastReport >= Self.progressInterval else { return }
            lastReport = clock.steady()
            self.console.line("Copied \(bytes >> 20) MiB.")
        }
    }

    private func isPresent(_ path: String, on node: String) async throws -> Bool {
        try await String(buffer: self.nodes.send("GET", "\(path)/presence", on: node).collect(upTo: 16)) == "true"
    }

    /// Gives the volume back to its pods, unless another run has taken it over. Returns the error to report.
    private func cancelling(_ claimed: CoreV1.PersistentVolume, _ handle: LocalHandle, after failure: any Error) async
        -> BootstrapError
    {
        var state = "Nothing has changed on \(handle.node), and `martlet logs local-volumes` there may say more"
        do {
            var released = try await self.current(claimed)
            released.metadata.annotations[Self.movingAnnotation] = nil
            try await self.client.update(released)
            try await self.nodes.send("DELETE", "volumes/\(handle.id)/seal", on: handle.node)
        } catch {
            state = "No data are lost, but pods may not get them until this command has run again, with either node"
        }
        return BootstrapError(.notReady, "the volume was not copied: \(failure). \(state)")
    }

    private static func moving(_ volume: CoreV1.PersistentVolume, from source: String, to target: String)
        -> CoreV1.PersistentVolume
    {
        var volume = volume
        volume.metadata.annotations[Self.movingAnnotation] = nil
        volume.metadata.annotations[Self.formerAnnotation] = source
        volume.spec.nodeAffinity = LocalHandle.affinity(to: target)
        return volume
    }

    /// Returns the volume once the node from which it has last moved has no copy, or is gone.
    private func deletingFormerCopy(of volume: CoreV1.PersistentVolume, _ handle: LocalHandle) async throws
        -> CoreV1.PersistentVolume
    {
        guard let former = volume.metadata.annotations[Self.formerAnnotation] else { return volume }
        let exists = try await self.client.list(CoreV1.Node.self).items.contains { $0.metadata.name == former }
        do {
            if exists, former != LocalHandle(volume)?.node {
                try await self.nodes.send("DELETE", "volumes/\(handle.id)", on: former)
            }
        } catch {
            throw BootstrapError(.notReady, "the volume has moved, but its former copy stays: \(error). Run this again")
        }
        var cleaned = volume
        cleaned.metadata.annotations[Self.formerAnnotation] = nil
        return try await self.client.update(cleaned)
    }
}
