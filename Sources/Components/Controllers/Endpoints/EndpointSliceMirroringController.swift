package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Copies the Endpoints that somebody writes for a service without a selector into endpoint slices, which is where
/// proxies and name servers look.
package struct EndpointSliceMirroringController: Controller {
    package static let name = "endpoint-slice-mirroring-controller"
    private static let managedBy = "endpointslicemirroring-controller.k8s.io"
    /// The maximum number of addresses mirrored from one subset, so that each subset fits into one slice.
    private static let addressesMax = 1000
    /// The label of Endpoints whose writer manages the slices itself.
    private static let skipLabel = "endpointslice.kubernetes.io/skip-mirror"
    /// The annotation of Endpoints that serve only for leader election.
    private static let leaderAnnotation = "control-plane.alpha.kubernetes.io/leader"
    /// The annotations that describe the Endpoints object itself, and are not copied.
    private static let notMirrored = [
        DiscoveryV1.EndpointSlice.triggerTimeAnnotation, "kubectl.kubernetes.io/last-applied-configuration",
    ]

    /// The addresses of one slice: those of one IP family with the same ports.
    private struct Group {
        var addressType: DiscoveryV1.AddressType
        var ports: [PodEndpoint.Port]
        var endpoints: [DiscoveryV1.Endpoint] = []
    }

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.Endpoints.self),
            .objects(CoreV1.Service.self),
            .slices(managedBy: Self.managedBy),
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        var present = world.list(DiscoveryV1.EndpointSlice.self, by: .slicesByService, "\(key)")
            .filter { $0.manager == Self.managedBy }
        guard let endpoints = world.get(CoreV1.Endpoints.self, key), Self.isMirrored(endpoints),
            let service = world.get(CoreV1.Service.self, key), service.spec.selector.isEmpty
        else { return Reconciliation(present.map { .delete($0) }) }
        var result = Reconciliation()
        let groups = Self.groups(of: endpoints, &result)
        // Each group reuses the slice with its ports, or else a leftover slice of its IP family.
        var places = groups.map { group in
            Self.take(from: &present) { $0.addressType == group.addressType && $0.ports.map(\.asPort) == group.ports }
        }
        for (place, group) in groups.enumerated() where places[place] == nil {
            places[place] = Self.take(from: &present) { $0.addressType == group.addressType }
        }
        for (group, slice) in zip(groups, places) {
            let wanted = Self.slice(slice, of: endpoints, group)
            guard let slice else {
                if !endpoints.metadata.isDeleting { result.writes.append(.create(wanted)) }
                continue
            }
            if wanted != slice { result.writes.append(.update(wanted).tolerating(.notFound)) }
        }
        result.writes += present.map { .delete($0) }
        return result
    }

    private static func isMirrored(_ endpoints: CoreV1.Endpoints) -> Bool {
        endpoints.metadata.labels[Self.skipLabel] != "true"
            && endpoints.metadata.annotations[Self.leaderAnnotation] == nil
    }

    private static func take(
        from slices: inout [DiscoveryV1.EndpointSlice],
        where isFitting: (DiscoveryV1.EndpointSlice) -> Bool
    ) -> DiscoveryV1.EndpointSlice? {
        slices.firstIndex(where: isFitting).map { slices.remove(at: $0) }
    }

    /// Returns the groups of addresses, in their order in the Endpoints.
    private static func groups(of endpoints: CoreV1.Endpoints, _ result: inout Reconciliation) -> [Group] {
        var groups: [Group] = []
        var skipped = 0
        for subset in endpoints.subsets {
            let ports = subset.ports.map(\.asPort)
            let addresses = subset.addresses.map { ($0, true) } + subset.notReadyAddresses.map { ($0, false) }
            skipped += max(0, addresses.count - Self.addressesMax)
            for (address, isReady) in addresses.prefix(Self.addressesMax) {
                // Endpoints may spell an address in ways that slices may not.
                guard let ip = IPAddress(address.ip) else {
                    result.warning = "\(address.ip) is not mirrored: write it without leading zeros"
                    continue
                }
                let type = ip.family.addressType
                let endpoint = Self.endpoint(address, at: ip, isReady: isReady)
                guard let place = groups.firstIndex(where: { $0.addressType == type && $0.ports == ports }) else {
                    groups.append(Group(addressType: type, ports: ports, endpoints: [endpoint]))
                    continue
                }
                groups[place].endpoints.append(endpoint)
            }
        }
        if skipped > 0 {
            let message =
                "A max of \(Self.addressesMax) addresses can be mirrored to EndpointSlices per Endpoints subset. "
                + "\(skipped) addresses were skipped"
            result.events.append(
                EventNote(object: endpoints, type: .warning, reason: "TooManyAddressesToMirror", message: message)
            )
        }
        return groups
    }

    private static func endpoint(_ address: CoreV1.EndpointAddress, at ip: IPAddress, isReady: Bool)
        -> DiscoveryV1.Endpoint
    {
        DiscoveryV1.Endpoint {
            $0.addresses = [ip.description]
            $0.conditions.ready = isReady
            $0.hostname = address.hostname.nonEmpty
            $0.nodeName = address.nodeName
            $0.targetRef = address.targetRef
        }
    }

    private static func slice(
        _ present: DiscoveryV1.EndpointSlice?,
        of endpoints: CoreV1.Endpoints,
        _ group: Group
    ) -> DiscoveryV1.EndpointSlice {
        var slice = present ?? DiscoveryV1.EndpointSlice()
        slice.metadata.namespace = endpoints.metadata.namespace
        if present == nil { slice.metadata.generateName = "\(endpoints.metadata.name)-" }
        slice.metadata.labels = endpoints.metadata.labels
        slice.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] = endpoints.metadata.name
        slice.metadata.labels[DiscoveryV1.EndpointSlice.managedByLabel] = Self.managedBy
        slice.metadata.annotations = endpoints.metadata.annotations.filter { !Self.notMirrored.contains($0.key) }
        slice.metadata.ownerReferences = [MetaV1.OwnerReference(controller: endpoints)]
        slice.addressType = group.addressType
        slice.ports = group.ports.map(\.inSlice)
        slice.endpoints = group.endpoints
        return slice
    }
}
