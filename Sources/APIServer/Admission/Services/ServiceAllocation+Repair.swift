internal import Core
internal import KubernetesAPI
internal import Logging

extension ServiceAllocation {
    /// Interval of the repair loop that compares allocations with Services; the same as in Kubernetes.
    private static let repairInterval = Duration.seconds(180)

    /// Makes the ranges say exactly what services hold: before the first request is answered.
    func repair(from stored: StoredObjects) async throws {
        let held = try await self.held(stored)
        try await self.addressAllocator.repair(held.addresses)
        try await self.portAllocator.repair(held.ports)
    }

    /// Compares the ranges with the services again and again, until the task is cancelled.
    func keepRepaired(from stored: StoredObjects, logger: Logger) async {
        var leaked = (addresses: LeakedNumbers(), ports: LeakedNumbers())
        while (try? await stored.clock.sleep(for: Self.repairInterval)) != nil {
            do {
                let held = try await self.held(stored)
                try await self.addressAllocator.repair(held.addresses, &leaked.addresses)
                try await self.portAllocator.repair(held.ports, &leaked.ports)
            } catch {
                guard !Task.isCancelled else { return }
                logger.warning(
                    "failed to repair ClusterIP and NodePort allocations",
                    metadata: [LogKey.error: "\(error)"]
                )
            }
        }
    }

    private func held(_ stored: StoredObjects) async throws -> ServiceNumbers {
        try await stored.list(CoreV1.Service.self).map(self.numbers).reduce(into: ServiceNumbers()) { all, own in
            all.addresses.formUnion(own.addresses)
            all.ports.formUnion(own.ports)
        }
    }
}
