internal import Core
internal import KubernetesAPI
internal import Logging

extension ServiceAllocation {
    /// Interval of the repair loop that compares allocations with Services; the same as in Kubernetes.
    private static let repairInterval = Duration.seconds(180)

    /// Sets the bitmaps to what Services hold. It runs before the first request is served.
    func repair(from stored: StoredObjects) async throws {
        let held = try await self.held(stored)
        for pool in self.pools {
            let indices = pool.range.indices(of: held.addresses)
            if self.sharesStore {
                // Another server may be about to store the holder of any other address than the API's own.
                try await pool.allocator.repair(indices, releasing: [0])
            } else {
                try await pool.allocator.repair(indices)
            }
        }
        try await self.portAllocator.repair(held.ports)
    }

    /// Periodically repairs the bitmaps from the Services, until the task is cancelled.
    func keepRepaired(from stored: StoredObjects, logger: Logger) async {
        let allocators = self.pools.map(\.allocator) + [self.portAllocator]
        var leaked = allocators.map { _ in LeakedNumbers() }
        while (try? await stored.clock.sleep(for: Self.repairInterval)) != nil {
            do {
                try await NumberAllocator.repair(allocators, leaked: &leaked) {
                    let held = try await self.held(stored)
                    return self.pools.map { $0.range.indices(of: held.addresses) } + [held.ports]
                }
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
