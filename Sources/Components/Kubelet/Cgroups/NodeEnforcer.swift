internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Enforces node allocatable on pods, and the reservations of the system and the Kubernetes daemons, as configured.
struct NodeEnforcer: Sendable {
    private static let retryInterval = Duration.seconds(60)

    let configuration: Kubelet.Configuration
    let cgroups: PodCgroups
    let clock: any WallClock
    /// Records an event about the Node, given its type, reason and message.
    let report: @Sendable (EventType, String, String) -> Void

    /// Returns when all limits are applied.
    /// - Throws: if the system-reserved or kube-reserved limits cannot be applied.
    func run() async throws {
        try await self.holdOthers()
        // This is retried, because pods may use more than the limit until some of them are evicted.
        while !Task.isCancelled {
            do {
                try await self.cgroups.holdPods()
                return self.succeed("Updated Node Allocatable limit across pods")
            } catch {
                self.fail("\(error)")
                try await self.clock.sleep(for: Self.retryInterval)
            }
        }
    }

    private func holdOthers() async throws {
        let configuration = self.configuration
        let groups = [
            (
                "System Reserved", configuration.systemReservedCgroup, configuration.systemReserved,
                NodeEnforcement.systemReserved, NodeEnforcement.systemReservedCompressible
            ),
            (
                "Kube Reserved", configuration.kubeReservedCgroup, configuration.kubeReserved,
                .kubeReserved, .kubeReservedCompressible
            ),
        ]
        for (name, path, amounts, whole, compressible) in groups {
            let isWhole = configuration.nodeEnforcement.contains(whole)
            guard isWhole || configuration.nodeEnforcement.contains(compressible) else { continue }
            let settings = CgroupSettings.reserved(amounts, compressible: !isWhole, features: configuration.features)
            do {
                try await self.cgroups.hold(path, to: settings)
            } catch {
                let message = "Failed to enforce \(name) Cgroup Limits on \"\(path)\": \(error)"
                self.fail(message)
                throw OperationError(message)
            }
            self.succeed("Updated limits on \(name.lowercased()) cgroup \(path)")
        }
    }

    private func succeed(_ message: String) { self.report(.normal, "NodeAllocatableEnforced", message) }
    private func fail(_ message: String) { self.report(.warning, "FailedNodeAllocatableEnforcement", message) }
}
