package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Detects nodes whose heartbeats have stopped, and taints nodes by their conditions. Taints that evict pods are
/// rate-limited, and are not set at all while no node of the cluster is ready.
package struct NodeLifecycleController: Controller {
    package static let name = "node-controller"
    static let leaseNamespace = "kube-node-lease"

    private let monitor: NodeMonitor

    /// Makes the controller that judges by what `monitor` has seen.
    package init(monitor: NodeMonitor) {
        self.monitor = monitor
    }

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.Node.self, indexes: [NodeZone.byReadiness]),
            // Renewals are noticed when the node is looked at.
            .reading(CoordinationV1.Lease.self),
            .reading(CoreV1.Pod.self, indexes: [.nodeName]),
        ]
    }

    package func withTurn(_ decide: () -> Reconciliation) -> Reconciliation { self.monitor.withTurn(decide) }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let node = world.get(CoreV1.Node.self, key) else {
            self.monitor.forget(key.name)
            return Reconciliation()
        }
        guard !node.metadata.isDeleting else { return Reconciliation() }
        let options = self.monitor.options
        let health = NodeHealth(node)
        let leaseKey = ObjectKey(namespace: Self.leaseNamespace, name: key.name)
        let lease = world.get(CoordinationV1.Lease.self, leaseKey)
        let zone = NodeZone(of: node, world)
        self.monitor.note(isClusterDisrupted: zone.isClusterDisrupted, now: now)
        // A kubelet renews its Lease after a quarter of its duration. One with a long Lease keeps the usual margin.
        let allowance = Duration.seconds(min(max(lease?.spec.leaseDurationSeconds ?? 0, 40), 120) - 40) / 4
        let silence = now - self.monitor.silentSince(node, lease, now: now) - allowance
        let isSilent = silence >= (health.ready == nil ? options.startupGracePeriod : options.monitorGracePeriod)
        var result = Reconciliation()
        result.requeue(at: now + options.monitorPeriod)
        if isSilent, let silenced = health.silenced(now: now) {
            let event = EventNote(
                object: node,
                type: .normal,
                reason: "NodeNotReady",
                message: "Node \(key.name) status is now: NodeNotReady"
            )
            // The silence may be the watch's rather than the node's, so the server is asked once more.
            let version = lease?.metadata.resourceVersion ?? ""
            result.writes.append(Write(.requireVersion(CoordinationV1.Lease.resource, leaseKey, version)))
            // The taints follow from the conditions when these have been written.
            result.writes.append(Write(.updateStatus(silenced.underlying), onSuccess: event).tolerating(.notFound))
            return result
        }
        let taints = health.taints(evicts: self.evicts(health, in: zone, now: now), now: now)
        if taints != node.spec.taints {
            // The pods are handled once the taints have been written.
            var updated = node
            updated.spec.taints = taints
            result.writes = [.update(updated).tolerating(.notFound)]
        } else if health.ready?.status == .unknown {
            result.writes = Self.markPodsNotReady(node, world, now: now)
        }
        return result
    }

    /// True if pods must be evicted from the node.
    private func evicts(_ health: NodeHealth, in zone: NodeZone, now: Instant) -> Bool {
        guard let ready = health.ready, ready.status != .true else { return false }
        return self.monitor.admitEviction(in: zone, isUnderWay: health.isEvicting, now: now)
    }

    /// Marks the pods of an unreachable node as not ready, so that they get no traffic. The kubelet corrects that when
    /// it is back.
    private static func markPodsNotReady(_ node: CoreV1.Node, _ world: borrowing World, now: Instant) -> [Write] {
        let key = ObjectKey(node.metadata)
        let marks = world.list(CoreV1.Pod.self, by: .nodeName, key.name).filter(\.isReady).map { pod in
            var updated = pod
            updated.status.conditions.updateEach { condition in
                guard condition.type == .ready else { return }
                condition.status = .false
                condition.lastTransitionTime = MetaV1.Time(now)
            }
            let event = EventNote(object: pod, type: .warning, reason: "NodeNotReady", message: "Node is not ready")
            return Write(.updateStatus(updated.underlying), onSuccess: event).tolerating(.notFound)
        }
        // The kubelet may have reported since, starting with its pods.
        let isStillSilent = Write(.requireVersion(CoreV1.Node.resource, key, node.metadata.resourceVersion))
        return marks.isEmpty ? [] : [isStillSilent] + marks
    }
}
