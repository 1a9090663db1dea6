internal import Core
internal import KubernetesAPI
internal import Logging

/// Keeps the `Available` condition and the discovery results of every APIService up to date.
struct AvailabilityLoop: Sendable {
    typealias APIService = APIRegistrationV1.APIService

    /// Interval between availability checks while all servers are healthy.
    private static let interval = Duration.seconds(30)

    let service: ResourceService
    let services: APIServices
    let check: AvailabilityCheck
    let reader: OfferReader
    /// The changes from available to unavailable, by the APIService's name and the reason.
    let outages: Metric<Int>

    /// Checks the APIServices repeatedly until the task is cancelled.
    func run() async {
        var backoff = Backoff(first: .milliseconds(100), max: .seconds(30))
        while !Task.isCancelled {
            do {
                let watchCache = self.service.watchCaches.watchCache(for: self.services.objects)
                let own = CacheChange(
                    watchCache: watchCache,
                    interest: .everything,
                    cursor: try await watchCache.currentRevision()
                )
                let all = try await self.services.objects.list().map { APIService(underlying: $0) }
                let references = all.compactMap(\.spec.service)
                let watched = try await [own] + self.changes(of: references)
                let isWell = await self.look(all)
                let wait = isWell ? (references.isEmpty ? nil : Self.interval) : backoff.next()
                let isChanged = await self.change(of: watched, upTo: wait)
                if isWell || isChanged { backoff.reset() }
            } catch {
                if Task.isCancelled { return }
                self.warn("APIService availability controller failed", error)
                try? await self.service.clock.sleep(for: .seconds(1))
            }
        }
    }

    /// The changes of services and of their endpoints from now on.
    private func changes(of references: [APIRegistrationV1.ServiceReference]) async throws -> [CacheChange] {
        guard !references.isEmpty else { return [] }
        let stored = self.service.stored
        var watched: [CacheChange] = []
        for objects in [stored.of(CoreV1.Service.self), stored.of(CoreV1.Endpoints.self)].compactMap(\.self) {
            let watchCache = self.service.watchCaches.watchCache(for: objects)
            let cursor = try await watchCache.currentRevision()
            for reference in references {
                let key = objects.codec.keys.key(namespace: reference.namespace, name: reference.name)
                watched.append(CacheChange(watchCache: watchCache, interest: .key(key), cursor: cursor))
            }
        }
        guard let slices = stored.of(DiscoveryV1.EndpointSlice.self) else { return watched }
        let watchCache = self.service.watchCaches.watchCache(for: slices)
        let cursor = try await watchCache.currentRevision()
        // A change of any slice of the namespace causes a check, so only Services without Endpoints are followed so.
        for reference in references {
            let namespace = reference.namespace
            let name = reference.name
            guard try await stored.find(CoreV1.Endpoints.self, namespace: namespace, name: name) == nil else {
                continue
            }
            let prefix = slices.codec.keys.range(namespace: namespace).start
            watched.append(CacheChange(watchCache: watchCache, interest: .keys(prefix: prefix), cursor: cursor))
        }
        return watched
    }

    /// Waits for a change, but no longer than `wait`; returns whether there was one.
    private func change(of watched: [CacheChange], upTo wait: Duration?) async -> Bool {
        await withTaskGroup(of: Bool.self) { group in
            if let wait {
                group.addTask {
                    try? await self.service.clock.sleep(for: wait)
                    return false
                }
            }
            for change in watched {
                group.addTask {
                    await change.wait()
                    return true
                }
            }
            let isChanged = await group.next() ?? false
            group.cancelAll()
            return isChanged
        }
    }

    /// Checks every APIService once; returns true if all servers responded.
    private func look(_ all: [APIService]) async -> Bool {
        await withTaskGroup(of: Bool.self) { group in
            for service in all { group.addTask { await self.look(at: service) } }
            return await group.reduce(true) { $0 && $1 }
        }
    }

    /// Checks one version. The condition is written last: a client that reads it may at once use routing and discovery.
    private func look(at service: APIService) async -> Bool {
        let outcome = await self.check.outcome(of: service)
        var isWell = true
        if service.isAggregated {
            guard self.services.routes(by: service) else { return false }
            isWell = outcome == .passed ? await self.readOffer(of: service) : false
            if !isWell { self.markStale(service) }
        }
        do {
            try await self.note(outcome, of: service)
            return isWell
        } catch let error as StatusError where error.reason == .notFound {
            return true
        } catch {
            self.warn("failed to sync APIService", error, name: service.metadata.name)
            return false
        }
    }

    /// Fetches and records a server's discovery information; returns true on success.
    private func readOffer(of service: APIService) async -> Bool {
        do {
            self.services.note(try await self.reader.offer(of: service), of: service.metadata.name)
            return true
        } catch {
            self.warn("failed to read the discovery document of APIService", error, name: service.metadata.name)
            return false
        }
    }

    private func markStale(_ service: APIService) {
        let name = service.metadata.name
        var offer = self.services.remote.first { $0.service.metadata.name == name }?.offer ?? RemoteVersion.Offer()
        offer.isStale = true
        self.services.note(offer, of: name)
    }

    /// Writes the `Available` condition if it has changed.
    private func note(_ outcome: AvailabilityCheck.Outcome, of service: APIService) async throws {
        guard service.availability.map(AvailabilityCheck.Outcome.init) != outcome else { return }
        let call = try self.service.internalCall(
            APIService.self,
            namespace: "",
            name: service.metadata.name,
            subresource: "status"
        )
        let now = MetaV1.Time(self.service.clock.now())
        _ = try await self.service.change(call) { old in
            var object = APIService(underlying: old)
            // The spec has changed since the check, so the outcome no longer applies.
            guard object.spec == service.spec else { return old }
            object.set(outcome, now)
            return object.underlying
        }
        if service.isAvailable, outcome.status != .true {
            self.outages.add(to: [service.metadata.name, outcome.reason])
        }
    }

    private func warn(_ text: Logger.Message, _ error: any Error, name: String = "") {
        self.service.logger.warning(text, metadata: ["name": "\(name)", LogKey.error: "\(error)"])
    }
}

extension AvailabilityCheck.Outcome {
    /// Creates the outcome recorded in an APIService condition.
    init(_ condition: APIRegistrationV1.APIServiceCondition) {
        self.init(status: condition.status, reason: condition.reason, message: condition.message)
    }
}

extension APIRegistrationV1.APIService {
    /// Sets the `Available` condition to the outcome of a check.
    mutating func set(_ outcome: AvailabilityCheck.Outcome, _ now: MetaV1.Time) {
        let place = self.status.conditions.firstIndex { $0.type == .available }
        let known = place.map { self.status.conditions[$0] }
        let condition = APIRegistrationV1.APIServiceCondition {
            $0.type = .available
            $0.status = outcome.status
            $0.reason = outcome.reason
            $0.message = outcome.message
            $0.lastTransitionTime = now
            if let known, known.status == outcome.status { $0.lastTransitionTime = known.lastTransitionTime }
        }
        if let place { self.status.conditions[place] = condition } else { self.status.conditions.append(condition) }
    }
}
