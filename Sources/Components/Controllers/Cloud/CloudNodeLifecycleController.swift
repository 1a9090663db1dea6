package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Asks the cloud provider about nodes that are not ready: taints those whose instance is shut down, and deletes those
/// whose instance is gone. Only that answer deletes a node; no failure does.
package struct CloudNodeLifecycleController: Controller {
    package static let name = "cloud-node-lifecycle-controller"

    private let period: Duration

    /// - Parameter period: the interval at which the provider is asked about a node that is not ready.
    package init(period: Duration) { self.period = period }

    package var watches: [Watch<ObjectKey>] {
        [.nodes(by: { [NodeHealth($0).ready?.status == .true, $0.hasTaint(CloudNames.shutdownTaint)] })]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let node = world.get(CoreV1.Node.self, key), !node.metadata.isDeleting else { return Reconciliation() }
        guard NodeHealth(node).ready?.status != .true else {
            guard node.hasTaint(CloudNames.shutdownTaint) else { return Reconciliation() }
            var updated = node
            updated.spec.taints.removeAll { $0.key == CloudNames.shutdownTaint }
            return Reconciliation([.update(updated).tolerating(.notFound)])
        }
        return Reconciliation(inquiringAfter: node) { answer in
            var result = Reconciliation()
            result.requeue(at: now + self.period)
            do {
                result.writes = Self.writes(for: node, try CloudInstance(answer, of: node))
            } catch {
                result.warning = "Error checking if node \(key.name) exists: \(error)"
            }
            return result
        }
    }

    private static func writes(for node: CoreV1.Node, _ instance: CloudInstance) -> [Write] {
        if instance.isGone { return Self.deletion(of: node) }
        guard instance.isShutDown, !node.hasTaint(CloudNames.shutdownTaint) else { return [] }
        var updated = node
        updated.spec.taints.append(
            CoreV1.Taint {
                $0.key = CloudNames.shutdownTaint
                $0.effect = .noSchedule
            }
        )
        return [.update(updated).tolerating(.notFound)]
    }

    private static func deletion(of node: CoreV1.Node) -> [Write] {
        let name = node.metadata.name
        let deleting = EventNote(
            object: node,
            type: .normal,
            reason: "DeletingNode",
            message: "Deleting node \(name) because it does not exist in the cloud provider"
        )
        let failed = EventNote(
            object: node,
            type: .warning,
            reason: "DeletingNodeFailed",
            message: "Failed deleting node \(name): ",
            suffix: .error
        )
        // The node may have become ready while the provider was asked.
        let isUnchanged = Write(
            .requireVersion(CoreV1.Node.resource, ObjectKey(node.metadata), node.metadata.resourceVersion)
        )
        return [isUnchanged, .delete(node, onSuccess: deleting, onFailure: failed)]
    }
}
