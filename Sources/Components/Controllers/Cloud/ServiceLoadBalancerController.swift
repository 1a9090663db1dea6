package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient
internal import Synchronization

/// Has the cloud provider keep a load balancer for every Service of type LoadBalancer that names no
/// `loadBalancerClass`. A finalizer holds the Service until its load balancer is deleted.
///
/// State: `Mutex`; the record of a key is touched only by the work on that key.
package final class ServiceLoadBalancerController: Controller {
    package static let name = "service-lb-controller"
    package static let eventSource = "service-controller"
    private static let finalizer = "service.kubernetes.io/load-balancer-cleanup"
    private static let byType = ObjectIndex("type") { [CoreV1.Service(underlying: $0).spec.type.rawValue] }

    private let clusterName: String
    private let records = Mutex<[ObjectKey: LoadBalancerRecord]>([:])

    /// The controller of the cluster that the provider knows by this name.
    package init(clusterName: String) { self.clusterName = clusterName }

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.Service.self, indexes: [Self.byType]),
            .nodes(by: { Self.backend($0) }) { _, world in
                world.list(CoreV1.Service.self, by: Self.byType, "LoadBalancer").map { ObjectKey($0.metadata) }
            },
        ]
    }

    /// Returns the node as a backend; nil if it is excluded. Readiness is ignored, because health checks are faster.
    private static func backend(_ node: CoreV1.Node) -> CloudV1.Node? {
        node.isExcludedFromLoadBalancers ? nil : CloudV1.Node(describing: node)
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        let record = self.records.withLock { $0[key] }
        let found = world.get(CoreV1.Service.self, key)
        guard var service = found, record == nil || record?.name == service.loadBalancerName else {
            // Somebody has removed the finalizer. A new Service of the same name is handled afterwards.
            return record.map { self.delete($0.name, of: nil, key: key, now: now) } ?? Reconciliation()
        }
        let isHeld = service.metadata.finalizers.contains(Self.finalizer)
        let isBalanced = service.spec.type == .loadBalancer && !service.metadata.isDeleting
        guard isBalanced, service.spec.loadBalancerClass == nil else {
            guard record != nil || (isHeld && !isBalanced) else { return Reconciliation() }
            return self.delete(service.loadBalancerName, of: service, key: key, now: now)
        }
        guard isHeld else {
            // The load balancer is created once the finalizer has been written.
            service.metadata.finalizers.append(Self.finalizer)
            return Reconciliation([.updateStatus(service).tolerating(.notFound)])
        }
        var request = CloudV1.EnsureLoadBalancerRequest()
        request.clusterName = self.clusterName
        request.loadBalancer = CloudV1.LoadBalancer(describing: service)
        request.nodes = world.list(CoreV1.Node.self).compactMap(Self.backend).sorted { $0.name < $1.name }
        if let record, record.covers(request, now: now) { return Self.status(of: service, by: record) }
        return self.ensure(request, of: service, after: record, now: now)
    }

    private static func status(of service: CoreV1.Service, by record: LoadBalancerRecord) -> Reconciliation {
        var result = Reconciliation()
        result.requeue(at: record.dueAt)
        guard let ingress = record.ingress, ingress != service.status.loadBalancer.ingress else { return result }
        var updated = service
        updated.status.loadBalancer.ingress = ingress
        result.writes = [.updateStatus(updated).tolerating(.notFound)]
        return result
    }

    // MARK: Calls

    /// The occasions to ensure a load balancer, which differ in their events.
    private enum Occasion {
        case service, nodes, resync
    }

    private func ensure(
        _ request: CloudV1.EnsureLoadBalancerRequest,
        of service: CoreV1.Service,
        after previous: LoadBalancerRecord?,
        now: Instant
    ) -> Reconciliation {
        let isSettled = previous?.ingress != nil && previous?.request?.loadBalancer == request.loadBalancer
        let occasion: Occasion = !isSettled ? .service : previous?.request == request ? .resync : .nodes
        var sent = request
        sent.loadBalancer.ingress = service.providerIngress
        var result = Reconciliation(calling: CloudV1.LoadBalancersService.ensureLoadBalancer, sent) { answer in
            let outcome = Result { try answer.get().checkedIngress() }
            let record = LoadBalancerRecord(
                name: service.loadBalancerName,
                request: request,
                ingress: try? outcome.get(),
                after: previous,
                now: now
            )
            self.records.withLock { $0[ObjectKey(service.metadata)] = record }
            var result = Self.status(of: service, by: record)
            switch (outcome, occasion) {
            case (.success, .resync): break
            case (.success, .service): result.tell(service, reason: "EnsuredLoadBalancer", "Ensured load balancer")
            case (.success, .nodes):
                result.tell(service, reason: "UpdatedLoadBalancer", "Updated load balancer with new hosts")
            case (.failure(let error), .nodes):
                let hosts = request.nodes.prefix(20).map(\.name).joined(separator: " ")
                let message = "Error updating load balancer with new hosts [\(hosts)], error: \(error)"
                result.warn(service, reason: "UpdateLoadBalancerFailed", message)
            case (.failure(let error), _):
                let message = "Error syncing load balancer: failed to ensure load balancer: \(error)"
                result.warn(service, reason: "SyncLoadBalancerFailed", message)
            }
            return result
        }
        if occasion == .service { result.tell(service, reason: "EnsuringLoadBalancer", "Ensuring load balancer") }
        if occasion != .resync, request.nodes.isEmpty {
            result.warn(service, reason: "UnAvailableLoadBalancer", "There are no available nodes for LoadBalancer")
        }
        return result
    }

    /// - Parameter service: nil if it is gone.
    private func delete(_ name: String, of service: CoreV1.Service?, key: ObjectKey, now: Instant) -> Reconciliation {
        let previous = self.records.withLock { $0[key] }
        if let previous, previous.covers(nil, now: now) {
            var result = Reconciliation()
            result.requeue(at: previous.dueAt)
            return result
        }
        let request = CloudV1.DeleteLoadBalancerRequest {
            $0.clusterName = self.clusterName
            $0.name = name
        }
        var result = Reconciliation(calling: CloudV1.LoadBalancersService.deleteLoadBalancer, request) { answer in
            guard case .failure(let error) = answer else {
                self.records.withLock { $0[key] = nil }
                var result = service.map(Self.release) ?? Reconciliation()
                if service == nil { result.requeue(at: now) }
                return result
            }
            let record = LoadBalancerRecord(name: name, request: nil, ingress: nil, after: previous, now: now)
            self.records.withLock { $0[key] = record }
            var result = Reconciliation()
            result.requeue(at: record.dueAt)
            let message = "Error syncing load balancer: failed to delete load balancer: \(error)"
            result.warning = message
            if let service { result.warn(service, reason: "SyncLoadBalancerFailed", message) }
            return result
        }
        if let service { result.tell(service, reason: "DeletingLoadBalancer", "Deleting load balancer") }
        return result
    }

    private static func release(_ service: CoreV1.Service) -> Reconciliation {
        var updated = service
        updated.metadata.finalizers.removeAll { $0 == Self.finalizer }
        if service.spec.loadBalancerClass == nil { updated.status.loadBalancer.ingress = [] }
        var result = Reconciliation([.updateStatus(updated).tolerating(.notFound)])
        result.tell(service, reason: "DeletedLoadBalancer", "Deleted load balancer")
        return result
    }
}

extension Reconciliation {
    fileprivate mutating func tell(_ service: CoreV1.Service, reason: String, _ message: String) {
        self.events.append(EventNote(object: service, type: .normal, reason: reason, message: message))
    }

    fileprivate mutating func warn(_ service: CoreV1.Service, reason: String, _ message: String) {
        self.events.append(EventNote(object: service, type: .warning, reason: reason, message: message))
        self.warning = message
    }
}
