package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Keeps the endpoint slices of every service that selects pods.
package struct EndpointSliceController: Controller {
    package static let name = "endpoint-slice-controller"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        ServiceWatches.all + [.slices(managedBy: DiscoveryV1.EndpointSlice.controllerName)] + TopologyHints.watches
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        // The garbage collector deletes the slices of a deleted Service.
        guard let service = world.get(CoreV1.Service.self, key), service.selectsPods, !service.metadata.isDeleting
        else {
            return Reconciliation()
        }
        let pods = LabelIndex.candidates(for: service.spec.selector, in: key.namespace, world)
        let present = world.list(DiscoveryV1.EndpointSlice.self, by: .slicesByService, "\(key)").filter { slice in
            slice.manager == DiscoveryV1.EndpointSlice.controllerName && !slice.metadata.isDeleting
        }
        let types = service.families.map(\.addressType)
        var writes: [Write] = []
        for family in service.families {
            let endpoints = PodEndpoint.all(of: service, pods, family: family)
            var zones: [String: String] = [:]
            for name in Set(endpoints.map(\.nodeName)) {
                let node = world.get(CoreV1.Node.self, ObjectKey(name: name))
                zones[name] = node?.metadata.labels[TopologyHints.zoneLabel]
            }
            let hints = TopologyHints.zones(of: endpoints, for: service, zones: zones, in: world)
            let slices = present.filter { $0.addressType == family.addressType }
            let serving = slices.flatMap(\.endpoints).filter { $0.conditions.serving == true }
            let plan = SlicePlan(
                service: service,
                addressType: family.addressType,
                zones: zones,
                hints: hints,
                hintsNodes: TopologyHints.nameNodes(for: service),
                shownAsServing: Set(serving.compactMap { $0.targetRef?.uid })
            )
            writes += plan.writes(for: endpoints, present: slices)
        }
        return Reconciliation(writes + present.filter { !types.contains($0.addressType) }.map { .delete($0) })
    }
}

extension Watch where Key == ObjectKey {
    /// Returns a watch of the slices that a controller manages, which queues their Services.
    static func slices(managedBy controller: String) -> Watch {
        Watch(DiscoveryV1.EndpointSlice.resource, indexes: [.slicesByService]) { change, _ in
            // The old version counts too, because somebody may have removed the labels that identify the slice.
            let services = [change.old, change.new].compactMap { object -> ObjectKey? in
                let slice = object.map(DiscoveryV1.EndpointSlice.init(underlying:))
                return slice?.manager == controller ? slice?.service : nil
            }
            return Set(services).sorted()
        }
    }
}
