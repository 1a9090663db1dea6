package import ControllerRuntime
package import Core
package import KubernetesAPI
package import KubernetesClient
internal import Synchronization

/// The pod garbage collector: deletes pods that have no kubelet left to do so, and the oldest terminated pods when
/// there are too many.
package struct PodGarbageController: Controller {
    package static let name = "pod-garbage-collector-controller"
    /// The quarantine time before a missing node's pods count as orphaned: the node may only be re-registering.
    static let quarantine = Duration.seconds(40)
    /// Interval for rechecking whether the node is back and pending deletions have completed.
    static let checkPeriod = Duration.seconds(10)

    private static let terminated = ObjectIndex("terminated") { message in
        CoreV1.Pod(underlying: message).status.hasTerminalPhase ? [""] : []
    }

    /// Tracks how long the missing nodes that pods are bound to have been gone, by node name.
    private final class Absences: Sendable {
        let vigils = Mutex<[String: Vigil]>([:])
    }

    private let terminatedPodThreshold: Int
    private let absences = Absences()

    /// Creates the controller.
    /// - Parameter terminatedPodThreshold: the number of terminated pods to keep (`--terminated-pod-gc-threshold`); 0
    ///   keeps all.
    package init(terminatedPodThreshold: Int) {
        self.terminatedPodThreshold = terminatedPodThreshold
    }

    package var watches: [Watch<Key>] {
        [
            Watch(CoreV1.Pod.resource, indexes: [.nodeName, Self.terminated]) { change, world in
                guard let pod = change.new.map(CoreV1.Pod.init(underlying:)) else { return [] }
                var keys: [Key] = []
                if pod.metadata.isDeleting { keys.append(.pod(ObjectKey(pod.metadata))) }
                let node = ObjectKey(name: pod.spec.nodeName)
                if !node.name.isEmpty, world.get(CoreV1.Node.self, node) == nil { keys.append(.node(node.name)) }
                let wasTerminated = change.old.map { CoreV1.Pod(underlying: $0).status.hasTerminalPhase } ?? false
                if pod.status.hasTerminalPhase, !wasTerminated { keys.append(.terminated) }
                return keys
            },
            Watch(CoreV1.Node.resource) { change, world in
                let name = change.metadata.name
                guard change.old != nil, let node = change.new.map(CoreV1.Node.init(underlying:)) else {
                    return [.node(name)]
                }
                guard node.isOutOfService else { return [] }
                return world.list(CoreV1.Pod.self, by: .nodeName, name).filter(\.metadata.isDeleting).map {
                    .pod(ObjectKey($0.metadata))
                }
            },
        ]
    }

    package func reconcile(_ key: Key, _ world: borrowing World, now: Instant) -> Reconciliation {
        switch key {
        case .pod(let key): self.collectTerminating(key, world)
        case .node(let name): self.collectOrphans(of: name, world, now: now)
        case .terminated: self.collectTerminated(world, now: now)
        }
    }

    // MARK: Pods that are being deleted

    /// Deletes a terminating pod that no kubelet will stop: it was never bound, or its node is marked out of service.
    private func collectTerminating(_ key: ObjectKey, _ world: borrowing World) -> Reconciliation {
        guard let pod = world.get(CoreV1.Pod.self, key), pod.metadata.isDeleting else { return Reconciliation() }
        if !pod.spec.nodeName.isEmpty {
            let node = world.get(CoreV1.Node.self, ObjectKey(name: pod.spec.nodeName))
            guard node?.isOutOfService == true else { return Reconciliation() }
        }
        return Reconciliation(Self.remove(pod))
    }

    // MARK: Pods of nodes that are gone

    private func collectOrphans(of name: String, _ world: borrowing World, now: Instant) -> Reconciliation {
        let node = ObjectKey(name: name)
        let pods = world.list(CoreV1.Pod.self, by: .nodeName, name)
        guard !pods.isEmpty, world.get(CoreV1.Node.self, node) == nil else {
            self.absences.vigils.withLock { $0[name] = nil }
            return Reconciliation()
        }
        let start = self.absences.vigils.withLock { vigils in
            var vigil = vigils[name] ?? Vigil(gapMax: Self.checkPeriod * 2, now: now)
            vigil.look(now: now)
            vigils[name] = vigil
            return vigil.start
        }
        var result = Reconciliation()
        result.requeue(at: now + Self.checkPeriod)
        guard now >= start + Self.quarantine else { return result }
        let condition = CoreV1.PodCondition(
            disruption: "DeletionByPodGC",
            "PodGC: node no longer exists",
            at: now
        )
        result.writes = [Write(.requireGone(CoreV1.Node.resource, node, uid: ""))]
        result.writes += pods.flatMap { Self.remove($0, condition) }
        return result
    }

    // MARK: Pods that have ended

    private func collectTerminated(_ world: borrowing World, now: Instant) -> Reconciliation {
        let count = world[CoreV1.Pod.resource].count(by: Self.terminated.name, "")
        guard self.terminatedPodThreshold > 0, count > self.terminatedPodThreshold else { return Reconciliation() }
        let pods = world.list(CoreV1.Pod.self, by: Self.terminated, "").sorted { left, right in
            // Evicted pods are the least informative, so they go first, and then the oldest.
            let isEvicted = (left.status.reason == "Evicted", right.status.reason == "Evicted")
            if isEvicted.0 != isEvicted.1 { return isEvicted.0 }
            let ages = (left.metadata.creationTimestamp.instant, right.metadata.creationTimestamp.instant)
            return ages.0 == ages.1 ? left.metadata.name < right.metadata.name : ages.0 < ages.1
        }
        var result = Reconciliation(pods.prefix(count - self.terminatedPodThreshold).flatMap { Self.remove($0) })
        result.requeue(at: now + Self.checkPeriod)
        return result
    }

    /// Force-deletes a pod, after marking it as failed if it has not ended. A rejected write does not block other pods.
    private static func remove(_ pod: CoreV1.Pod, _ condition: CoreV1.PodCondition? = nil) -> [Write] {
        var writes: [Write] = []
        if !pod.status.hasTerminalPhase {
            writes.append(.mark(pod, isFailed: true, condition).tolerating(.forbidden, .invalid, .internalError))
        }
        // A pod that is already force-deleted and only held by finalizers needs no second deletion.
        let isHeld = pod.metadata.deletionGracePeriodSeconds == 0 && !pod.metadata.finalizers.isEmpty
        if !isHeld {
            let deletion = Write.delete(pod, gracePeriodSeconds: 0)
            writes.append(deletion.tolerating(.forbidden, .conflict, .invalid, .internalError))
        }
        return writes
    }
}

extension PodGarbageController {
    /// A work item of the pod garbage collector.
    package enum Key: Hashable, Comparable, Sendable {
        /// A terminating pod that may have no kubelet to stop it.
        case pod(ObjectKey)
        /// The pods of a node that may be gone.
        case node(String)
        /// All pods that have ended.
        case terminated
    }
}

extension PodGarbageController.Key: ResourceKey {
    package var subject: (resource: GroupVersionResource, key: ObjectKey)? {
        if case .pod(let key) = self { (CoreV1.Pod.resource, key) } else { nil }
    }
}
