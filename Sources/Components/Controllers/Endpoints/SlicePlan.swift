internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

/// Distributes a Service's endpoints over slices so that few slices change: an endpoint stays in its slice.
struct SlicePlan {
    /// The maximum number of endpoints in one slice.
    static let endpointsMax = 100

    let service: CoreV1.Service
    /// The IP family of all its endpoints and slices.
    let addressType: DiscoveryV1.AddressType
    /// The zones of nodes by their names.
    let zones: [String: String]
    /// The zones that endpoints shall serve, by their pods' uids.
    let hints: [String: String]
    /// True if ready endpoints shall serve their own nodes.
    let hintsNodes: Bool
    /// The uids of the pods that the present slices show as serving.
    let shownAsServing: Set<String>

    /// The writes that turn the present slices into ones that say what `endpoints` says.
    func writes(for endpoints: [PodEndpoint], present: [DiscoveryV1.EndpointSlice]) -> [Write] {
        var groups = Dictionary(grouping: endpoints, by: { $0.ports })
        // A service without any endpoint shows that by one empty slice.
        if groups.isEmpty { groups[[]] = [] }
        var remaining = present
        var writes: [Write] = []
        for (ports, members) in groups.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
            let fitting = remaining.filter { $0.ports.map(\.asPort).sorted() == ports }
            remaining.removeAll { slice in fitting.contains { $0.metadata.uid == slice.metadata.uid } }
            writes += self.fill(fitting, members: members, ports: ports)
        }
        return writes + remaining.map { .delete($0) }
    }

    private func fill(
        _ slices: [DiscoveryV1.EndpointSlice],
        members: [PodEndpoint],
        ports: [PodEndpoint.Port]
    ) -> [Write] {
        var unplaced = Dictionary(members.map { ($0.target.uid, $0) }, uniquingKeysWith: { first, _ in first })
        var contents = slices.map { slice -> [PodEndpoint] in
            slice.endpoints.compactMap { unplaced.removeValue(forKey: $0.targetRef?.uid ?? "") }
        }
        var rest = unplaced.values.sorted { ($0.address, $0.target.uid) < ($1.address, $1.target.uid) }[...]
        for place in contents.indices {
            let room = max(0, Self.endpointsMax - contents[place].count)
            contents[place] += rest.prefix(room)
            rest = rest.dropFirst(room)
        }
        var writes: [Write] = []
        let keepsOne = members.isEmpty
        for (place, slice) in slices.enumerated() {
            if contents[place].isEmpty, !(keepsOne && place == 0) {
                writes.append(.delete(slice))
                continue
            }
            let updated = self.slice(slice, endpoints: contents[place], ports: ports)
            if updated != slice { writes.append(.update(updated).tolerating(.notFound)) }
        }
        while !rest.isEmpty || (slices.isEmpty && writes.isEmpty) {
            let made = self.slice(nil, endpoints: Array(rest.prefix(Self.endpointsMax)), ports: ports)
            writes.append(.create(made))
            rest = rest.dropFirst(Self.endpointsMax)
        }
        return writes
    }

    private func slice(
        _ present: DiscoveryV1.EndpointSlice?,
        endpoints: [PodEndpoint],
        ports: [PodEndpoint.Port]
    ) -> DiscoveryV1.EndpointSlice {
        var slice = present ?? DiscoveryV1.EndpointSlice()
        slice.metadata.namespace = self.service.metadata.namespace
        if present == nil { slice.metadata.generateName = "\(self.service.metadata.name)-" }
        slice.metadata.labels = self.service.metadata.labels
        slice.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] = self.service.metadata.name
        slice.metadata.labels[DiscoveryV1.EndpointSlice.managedByLabel] = DiscoveryV1.EndpointSlice.controllerName
        if self.service.isHeadless { slice.metadata.labels[CoreV1.Service.headlessLabel] = "" }
        slice.metadata.ownerReferences = [MetaV1.OwnerReference(controller: self.service)]
        slice.addressType = self.addressType
        slice.ports = ports.map(\.inSlice)
        slice.endpoints = endpoints.map(self.endpoint)
        if let time = self.triggerTime(of: endpoints) {
            slice.metadata.annotations[DiscoveryV1.EndpointSlice.triggerTimeAnnotation] =
                TimeText.encode(seconds: time.secondsSinceEpoch)
        }
        return slice
    }

    /// Returns the time of the earliest change of readiness that no slice shows yet, but none before the Service's
    /// creation.
    private func triggerTime(of endpoints: [PodEndpoint]) -> Instant? {
        let changed = endpoints.filter { $0.isServing != self.shownAsServing.contains($0.target.uid) }
        return changed.compactMap(\.servingChangedAt).min().map {
            max($0, self.service.metadata.creationTimestamp.instant)
        }
    }

    private func hints(of endpoint: PodEndpoint) -> DiscoveryV1.EndpointHints? {
        let zone = self.hints[endpoint.target.uid]
        let node = self.hintsNodes && endpoint.isReady ? endpoint.nodeName.nonEmpty : nil
        guard zone != nil || node != nil else { return nil }
        var hints = DiscoveryV1.EndpointHints()
        if let zone { hints.forZones = [DiscoveryV1.ForZone { $0.name = zone }] }
        if let node { hints.forNodes = [DiscoveryV1.ForNode { $0.name = node }] }
        return hints
    }

    private func endpoint(_ endpoint: PodEndpoint) -> DiscoveryV1.Endpoint {
        DiscoveryV1.Endpoint {
            $0.addresses = [endpoint.address]
            $0.conditions.ready = endpoint.isReady
            $0.conditions.serving = endpoint.isServing
            $0.conditions.terminating = endpoint.isTerminating
            $0.hostname = endpoint.hostname
            $0.nodeName = endpoint.nodeName.nonEmpty
            $0.zone = self.zones[endpoint.nodeName]
            $0.hints = self.hints(of: endpoint)
            $0.targetRef = endpoint.target
        }
    }
}
