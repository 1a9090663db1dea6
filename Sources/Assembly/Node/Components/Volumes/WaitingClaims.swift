internal import Controllers
internal import KubernetesAPI
internal import KubernetesClient
internal import LocalVolumes
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision
internal import VolumeCopies

/// A worker's search for the local volumes that its pods cannot get. Only a control plane can compare the copies of all
/// nodes, so its `VolumeReport` says more.
enum WaitingClaims {
    /// The most claims that are looked at. Each takes two requests.
    private static let claimsMax = 20

    /// Returns the findings about the claims for which this node's pods wait in vain.
    static func findings(_ options: ClusterOptions, client: KubernetesClient) async throws -> [Finding] {
        let wanted = try await Self.volumes(of: options, client: client) { pod in
            !pod.status.conditions.contains { $0.type == .ready && $0.status == .true }
        }
        guard !wanted.isEmpty else { return [] }
        // An earlier listing would lack a volume that has been made meanwhile.
        let copies = try await abandonable { try VolumeDirectory(root: ClusterLayout(options).volumes).copies() }
        var missing: [String] = []
        var waiting: [String] = []
        for (claim, id, generation) in wanted {
            let own = copies.filter { $0.volume == id }
            guard !own.contains(where: { VolumeBinding.mayMount($0, generation: generation) }) else { continue }
            if own.isEmpty { missing.append(claim) } else { waiting.append(claim) }
        }
        let advice = RemedyStep.wait(
            "see \(command: .status) on a control plane, which compares the copies of all nodes"
        )
        return (missing.isEmpty ? [] : [Finding(missing: missing, on: options.nodeName, seenFrom: options)])
            + waiting.map { Finding(.volumeWaiting, "pods wait for the volume of the claim \($0)", steps: [advice]) }
    }

    /// Returns the findings of a node that does not run the driver, although it has volumes.
    static func findingsWithoutDriver(_ options: ClusterOptions, client: KubernetesClient) async throws -> [Finding] {
        guard try await abandonable({ VolumeDirectory(root: ClusterLayout(options).volumes).holdsData }) else {
            return []
        }
        // A pod that has its sandbox keeps its mount.
        let wanted = try await Self.volumes(of: options, client: client) { pod in
            let hasSandbox = pod.status.conditions.contains {
                $0.type == .podReadyToStartContainers && $0.status == .true
            }
            return !pod.status.hasTerminalPhase && !hasSandbox
        }
        return wanted.map { volume in
            Finding(
                .volumeWaiting,
                "pods wait for the volume of the claim \(volume.claim)",
                cause: "--local-volumes is false",
                remedy: "start the control planes with --local-volumes true"
            )
        }
    }

    /// Returns the local volumes of this node's waiting pods, with their claims as `NAMESPACE/NAME`. It starts at the
    /// pods, since a worker may read only their claims.
    private static func volumes(of options: ClusterOptions, client: KubernetesClient, isWaiting: (CoreV1.Pod) -> Bool)
        async throws -> [(claim: String, id: String, generation: Int64)]
    {
        let own = ListOptions(fieldSelector: "spec.nodeName=\(options.nodeName)")
        let waiting = try await client.list(CoreV1.Pod.self, own).items.filter(isWaiting)
        let keys = waiting.flatMap { pod in
            pod.spec.volumes.compactMap(pod.claimName).map { ObjectKey(namespace: pod.metadata.namespace, name: $0) }
        }
        var local: [(claim: String, id: String, generation: Int64)] = []
        for key in Set(keys).sorted().prefix(Self.claimsMax) {
            // A claim that is not there or not bound is the trouble of its pod, and not of the node.
            guard
                let claim = try? await client.get(
                    CoreV1.PersistentVolumeClaim.self,
                    namespace: key.namespace,
                    name: key.name
                ),
                !claim.spec.volumeName.isEmpty,
                let volume = try? await client.get(CoreV1.PersistentVolume.self, name: claim.spec.volumeName),
                let handle = LocalHandle(volume), handle.node == options.nodeName
            else { continue }
            local.append(("\(key)", handle.id, VolumeBinding.generation(in: volume.metadata.annotations)))
        }
        return local
    }
}
