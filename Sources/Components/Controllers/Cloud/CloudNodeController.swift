package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Initializes the nodes of kubelets with `--cloud-provider external`: providerID, addresses and topology labels, and
/// then takes their taint off. After that it keeps their addresses.
package struct CloudNodeController: Controller {
    package static let name = "cloud-node-controller"
    /// The pause after a failure, while pods wait for the node.
    private static let retryPeriod = Duration.seconds(5)

    /// The parts of a node whose change triggers a reconciliation.
    private struct Aspect: Equatable {
        var node: CloudV1.Node
        var providedIP: String?
        var isUninitialized: Bool
        var uid: String

        init(_ node: CoreV1.Node) {
            self.node = CloudV1.Node(describing: node)
            self.providedIP = node.metadata.annotations[CloudNames.providedNodeIP]
            self.isUninitialized = node.hasTaint(CloudNames.uninitializedTaint)
            self.uid = node.metadata.uid
        }
    }

    private let period: Duration

    /// - Parameter period: the interval at which addresses are updated.
    package init(period: Duration) { self.period = period }

    package var watches: [Watch<ObjectKey>] { [.nodes(by: { Aspect($0) })] }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let node = world.get(CoreV1.Node.self, key), !node.metadata.isDeleting else { return Reconciliation() }
        let isNew = node.hasTaint(CloudNames.uninitializedTaint)
        return Reconciliation(inquiringAfter: node) { answer in
            var result = Reconciliation()
            result.requeue(at: now + self.period)
            do throws(ProviderCall.Failure) {
                let instance = try CloudInstance(answer, of: node)
                result.writes = try Self.write(for: node, instance, isNew: isNew).map { [$0] } ?? []
            } catch {
                let task = isNew ? "Failed to initialize node" : "Failed to update the addresses of node"
                result.warning = "\(task) \(key.name): \(error)"
                guard isNew else { return result }
                result.requeue(at: now + Self.retryPeriod)
                let message = result.warning ?? ""
                result.events = [EventNote(object: node, type: .warning, reason: "SyncFailed", message: message)]
            }
            return result
        }
    }

    private static func write(
        for node: CoreV1.Node,
        _ instance: CloudInstance,
        isNew: Bool
    ) throws(ProviderCall.Failure) -> Write? {
        guard !instance.isGone else { throw .init("instance not found") }
        var updated = node
        updated.status.addresses = try instance.addresses(of: node)
        // No pod may start before the addresses are right, so the taint is removed only after they are written.
        if updated.status.addresses != node.status.addresses { return .updateStatus(updated).tolerating(.notFound) }
        guard isNew else { return nil }
        updated.metadata.labels = try instance.labels(of: node)
        updated.spec.providerID = instance.providerID
        updated.spec.taints.removeAll { $0.key == CloudNames.uninitializedTaint }
        let event = EventNote(object: node, type: .normal, reason: "Synced", message: "Node synced successfully")
        return Write(.update(updated.underlying), onSuccess: event).tolerating(.notFound)
    }
}

extension Reconciliation {
    /// A decision that waits for the cloud provider's answer about a node's instance.
    init(
        inquiringAfter node: CoreV1.Node,
        then decide: @escaping @Sendable (Result<CloudV1.GetInstanceResponse, ProviderCall.Failure>) -> Reconciliation
    ) {
        let request = CloudV1.GetInstanceRequest { $0.node = CloudV1.Node(describing: node) }
        self.init(calling: CloudV1.InstancesService.getInstance, request, then: decide)
    }
}
