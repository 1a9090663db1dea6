package import ControllerRuntime
package import Core
internal import Documents
internal import KubernetesAPI
package import KubernetesClient

/// Has the cloud provider route every node's pod CIDRs to it, and reports that in the condition `NetworkUnavailable`.
/// Routes that lead out of the cluster's CIDRs are left alone.
package struct NodeRouteController: Controller {
    package static let name = "node-route-controller"
    package static let eventSource = "route_controller"
    /// All nodes share one key: the provider lists all routes at once, and a CIDR may pass from one node to another.
    private static let key = ObjectKey(name: "routes")

    /// A route that a node needs.
    private struct Need: Sendable {
        var destination: CIDR
        var node: CoreV1.Node

        var route: CloudV1.Route {
            CloudV1.Route {
                $0.destinationCidr = self.destination.description
                $0.target = CloudV1.Node(describing: self.node)
            }
        }

        func isMet(by target: CloudV1.Node) -> Bool {
            let isNode =
                target.name == self.node.metadata.name
                || (!target.providerId.isEmpty && target.providerId == self.node.spec.providerID)
            let own = Set(self.node.status.addresses.map(\.address))
            return isNode && target.addresses.allSatisfy { own.contains($0.address) }
        }
    }

    private let clusterName: String
    private let clusterCIDRs: [CIDR]
    private let period: Duration

    /// - Parameter period: the interval at which the routes are listed.
    package init(clusterName: String, clusterCIDRs: [CIDR], period: Duration) {
        self.clusterName = clusterName
        self.clusterCIDRs = clusterCIDRs
        self.period = period
    }

    package var watches: [Watch<ObjectKey>] {
        [.nodes(by: { $0.spec.podCIDRs + $0.status.addresses.map(\.address) }, keys: { _, _ in [Self.key] })]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        let needs = world.list(CoreV1.Node.self).flatMap { node in
            node.spec.podCIDRs.compactMap { self.destination($0) }.map { Need(destination: $0, node: node) }
        }
        let request = CloudV1.ListRoutesRequest { $0.clusterName = self.clusterName }
        return Reconciliation(calling: CloudV1.RoutesService.listRoutes, request) { answer in
            do {
                return self.change(try answer.get().routes, toMeet: needs, now: now)
            } catch {
                var result = Reconciliation()
                result.requeue(at: now + self.period)
                result.warning = "Couldn't reconcile node routes: error listing routes: \(error)"
                return result
            }
        }
    }

    /// Parses a route's destination; returns nil if it is outside the cluster's CIDRs.
    private func destination(_ text: String) -> CIDR? {
        CIDR(text).flatMap { range in self.clusterCIDRs.contains { $0.contains(range) } ? range.masked : nil }
    }

    /// Deletes the routes that no node needs, and then creates the missing ones, which may have the same destinations.
    private func change(_ routes: [CloudV1.Route], toMeet needs: [Need], now: Instant) -> Reconciliation {
        let byDestination = Dictionary(grouping: needs, by: \.destination)
        var met: [CIDR: Set<String>] = [:]
        var stale: [CloudV1.DeleteRouteRequest] = []
        for route in routes {
            guard let destination = self.destination(route.destinationCidr) else { continue }
            if let need = byDestination[destination]?.first(where: { $0.isMet(by: route.target) }) {
                met[destination, default: []].insert(need.node.metadata.name)
            } else {
                stale.append(
                    CloudV1.DeleteRouteRequest {
                        $0.clusterName = self.clusterName
                        $0.route = route
                    }
                )
            }
        }
        let missing = needs.filter { met[$0.destination]?.contains($0.node.metadata.name) != true }
        let creations = missing.map { need in
            CloudV1.CreateRouteRequest {
                $0.clusterName = self.clusterName
                $0.route = need.route
            }
        }
        return Reconciliation(calling: CloudV1.RoutesService.deleteRoute, each: stale) { [stale] deletions in
            var next = Reconciliation(calling: CloudV1.RoutesService.createRoute, each: creations) { answers in
                var failures: [(Need, ProviderCall.Failure)] = []
                for case (let need, .failure(let failure)) in zip(missing, answers) { failures.append((need, failure)) }
                return self.report(needs, failures: failures, now: now)
            }
            for case (let request, .failure(let failure)) in zip(stale, deletions) {
                next.warning = "Could not delete route \(request.route.destinationCidr): \(failure)"
            }
            return next
        }
    }

    private func report(_ needs: [Need], failures: [(Need, ProviderCall.Failure)], now: Instant) -> Reconciliation {
        var result = Reconciliation()
        result.requeue(at: now + self.period)
        result.events = failures.map { need, failure in
            let metadata = need.node.metadata
            return EventNote(
                object: need.node,
                type: .warning,
                reason: "FailedToCreateRoute",
                message:
                    "Could not create route \(metadata.uid) \(need.destination) for node \(metadata.name): \(failure)"
            )
        }
        let unrouted = Set(failures.map(\.0.node.metadata.name))
        var seen: Set<String> = []
        result.writes = needs.map(\.node).filter { seen.insert($0.metadata.name).inserted }.compactMap { node in
            Self.conditionPatch(of: node, isRouted: !unrouted.contains(node.metadata.name), now: now)
        }
        return result
    }

    private static func conditionPatch(of node: CoreV1.Node, isRouted: Bool, now: Instant) -> Write? {
        let condition = CoreV1.NodeCondition {
            $0.type = .networkUnavailable
            $0.status = isRouted ? .false : .true
            $0.reason = isRouted ? "RouteCreated" : "NoRouteCreated"
            $0.message = isRouted ? "RouteController created a route" : "RouteController failed to create a route"
            $0.lastHeartbeatTime = MetaV1.Time(now)
            $0.lastTransitionTime = MetaV1.Time(now)
        }
        let isSet = node.status.conditions.contains { $0.type == condition.type && $0.status == condition.status }
        guard !isSet else { return nil }
        let patch: JSONValue = ["status": ["conditions": [condition.underlying.jsonValue]]]
        return Write(.patchStatus(CoreV1.Node.resource, ObjectKey(node.metadata), patch)).tolerating(.notFound)
    }
}
