internal import Core
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import Store

extension ClusterIPAllocator {
    /// Records the addresses of stored Services before the first request is served. A store that comes from
    /// Kubernetes 1.32 or earlier has no IPAddresses.
    func repairAtStart() async throws {
        guard let services = self.stored.of(CoreV1.Service.self) else { return }
        do {
            _ = try await self.repair(from: services)
        } catch  where !(error is StoreError) {
            // A damaged object must not stop the server, without which nobody can delete it. The loop reports it.
        }
    }

    /// Repairs the IPAddresses after every interval in which they or the Services have changed, until cancelled.
    func keepRepaired(every interval: Duration, caches: WatchCaches, logger: Logger) async {
        guard let services = self.stored.of(CoreV1.Service.self) else { return }
        var settled: UInt64?
        var reported: Set<String> = []
        repeat {
            let generation = caches.generation(of: [services, self.records])
            if generation != nil, generation == settled { continue }
            do {
                let repair = try await self.repair(from: services)
                settled = repair.isSettled ? generation : nil
                for problem in repair.problems.subtracting(reported).sorted() {
                    logger.warning("a Service must be created again", metadata: [LogKey.error: "\(problem)"])
                }
                reported = repair.problems
                logger.succeeded(to: "repair IPAddresses")
            } catch {
                if Task.isCancelled { return }
                logger.failed(to: "repair IPAddresses", cause: error)
            }
        } while (try? await self.stored.clock.tick(every: interval)) != nil
    }

    /// Every write is conditional, so that one which a request has overtaken does nothing.
    private func repair(from services: ResourceStorage) async throws -> IPAddressRepair {
        let store = self.stored.store
        let now = self.stored.clock.now()
        var repair = IPAddressRepair(
            ranges: try await self.stored.list(NetworkingV1.ServiceCIDR.self).flatMap(\.ranges)
        )
        var keys = self.records.codec.keys.range(namespace: nil)
        _ = try await store.visit(start: keys.start, end: keys.end) {
            repair.add(NetworkingV1.IPAddress(underlying: try self.records.codec.decode($0)))
        }
        keys = services.codec.keys.range(namespace: nil)
        _ = try await store.visit(start: keys.start, end: keys.end) {
            repair.add(CoreV1.Service(underlying: try services.codec.decode($0)))
        }
        for (record, replaced) in repair.writes { _ = try await self.put(record, replacing: replaced) }
        for metadata in repair.leaked(now: now).map(\.metadata) {
            guard let revision = Int64(metadata.resourceVersion) else { continue }
            _ = try await store.delete(self.key(of: metadata.name), expectedModRevision: revision)
        }
        return repair
    }
}
