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

    /// The endpoints of one slice.
    private struct Part {
        /// The slice that is to hold them; nil if none of the present ones has their ports and room for them.
        var slice: DiscoveryV1.EndpointSlice?
        var endpoints: [PodEndpoint]
        var ports: [PodEndpoint.Port]
    }

    /// The writes that turn the present slices into ones that say what `endpoints` says.
    func writes(for endpoints: [PodEndpoint], present: [DiscoveryV1.EndpointSlice]) -> [Write] {
        var groups = Dictionary(grouping: endpoints, by: { $0.ports })
        // A service without any endpoint shows that by one empty slice.
        if groups.isEmpty { groups[[]] = [] }
        let parts = groups.sorted { $0.key.lexicographicallyPrecedes($1.key) }.flatMap { ports, members in
            Self.distribute(members, over: present.filter { $0.ports.map(\.asPort).sorted() == ports }, ports: ports)
        }
        let used = Set(parts.compactMap { $0.slice?.metadata.name })
        var surplus = present.filter { !used.contains($0.metadata.name) }
        var writes: [Write] = []
        for part in parts {
            // Rewriting a surplus slice takes one write, so that no reader sees both the old slice and the new one.
            let slice = part.slice ?? surplus.firstIndex(where: self.isOwn).map { surplus.remove(at: $0) }
            let wanted = self.slice(slice, endpoints: part.endpoints, ports: part.ports)
            guard wanted != slice else { continue }
            writes.append(slice == nil ? .create(wanted) : .update(wanted).tolerating(.notFound))
        }
        return writes + surplus.map { .delete($0) }
    }

    /// False for a slice of an earlier Service of this name, which the garbage collector is about to delete.
    private func isOwn(_ slice: DiscoveryV1.EndpointSlice) -> Bool {
        slice.metadata.controllerReference?.uid == self.service.metadata.uid
    }

    /// Distributes endpoints over the slices that have their ports. Only an empty list of them gives an empty part.
    private static func distribute(
        _ members: [PodEndpoint],
        over slices: [DiscoveryV1.EndpointSlice],
        ports: [PodEndpoint.Port]
    ) -> [Part] {
        guard !members.isEmpty else { return [Part(slice: slices.first, endpoints: [], ports: ports)] }
        var unplaced = Dictionary(members.map { ($0.target.uid, $0) }, uniquingKeysWith: { first, _ in first })
        var parts = slices.map { slice -> Part in
            let staying = slice.endpoints.compactMap { unplaced.removeValue(forKey: $0.targetRef?.uid ?? "") }
            return Part(slice: slice, endpoints: staying, ports: ports)
        }
        var rest = unplaced.values.sorted { ($0.address, $0.target.uid) < ($1.address, $1.target.uid) }[...]
        for place in parts.indices {
            let room = max(0, Self.endpointsMax - parts[place].endpoints.count)
            parts[place].endpoints += rest.prefix(room)
            rest = rest.dropFirst(room)
        }
        while !rest.isEmpty {
            parts.append(Part(slice: nil, endpoints: Array(rest.prefix(Self.endpointsMax)), ports: ports))
            rest = rest.dropFirst(Self.endpointsMax)
        }
        return parts.filter { !$0.endpoints.isEmpty }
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
