internal import Core
internal import KubernetesAPI
internal import Logging

extension ServiceAllocation {
    /// Interval of the repair loop that compares allocations with Services; the same as in Kubernetes.
    private static let repairInterval = Duration.seconds(180)

    /// Records what stored Services hold. It runs before the first request is served.
    func repair() async throws {
        try await self.addresses.repairAtStart()
        try await self.portAllocator.repair(try await self.heldPorts())
    }

    /// Periodically repairs the bitmap of node ports from the Services, until the task is cancelled.
    func keepPortsRepaired(logger: Logger) async {
        var leaked = LeakedNumbers()
        while (try? await self.addresses.stored.clock.sleep(for: Self.repairInterval)) != nil {
            do {
                try await self.portAllocator.repair(leaked: &leaked) { try await self.heldPorts() }
            } catch {
                guard !Task.isCancelled else { return }
                logger.warning("failed to repair NodePort allocations", metadata: [LogKey.error: "\(error)"])
            }
        }
    }

    private func heldPorts() async throws -> Set<Int> {
        Set(try await self.addresses.stored.list(CoreV1.Service.self).flatMap { self.numbers(of: $0).ports })
    }
}
