internal import Blocking
internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import VolumeCopies

/// Brings the copies of local volumes on the nodes in line with their PersistentVolumes, by the steps that
/// `LocalVolumeState` decides. It runs on the control plane, where the copies of all nodes can be compared.
///
/// It has one key, since one round of questions to the nodes serves all volumes.
struct LocalVolumeReconciler: Controller {
    static let name = "local-volume-reconciler"
    static let eventSource = LocalCSIDriver.name

    private static let key = ObjectKey(name: "all")
    /// The disks change without the API, as in a restore on a worker.
    private static let interval = Duration.seconds(10)
    /// In a large cluster the rounds are further apart, so that no more nodes than this are asked each second.
    private static let nodesPerSecondMax = 5
    /// The pause after a round in which a Ready node did not answer, as while it starts, or that left work.
    private static let retryInterval = Duration.seconds(2)
    /// The pause after a round that has taken a step.
    private static let stepInterval = Duration.milliseconds(100)

    var watches: [Watch<ObjectKey>] {
        [
            Watch(CoreV1.PersistentVolume.resource) { change, _ in
                let volumes = [change.old, change.new].map { $0.map(CoreV1.PersistentVolume.init(underlying:)) }
                let bindings = volumes.map { $0?.localBinding }
                guard var binding = bindings[1] else { return [] }
                // Making and deleting a volume need no round of their own.
                binding.isReclaimed = bindings[0]?.isReclaimed ?? false
                return binding == bindings[0] ?? VolumeBinding(node: binding.node) ? [] : [Self.key]
            },
            DriverNode.watch { _, _ in [Self.key] },
            .reading(CoreV1.PersistentVolumeClaim.self),
            .reading(CoreV1.Pod.self),
            .reading(CoreV1.Namespace.self),
        ]
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        let volumes = world.list(CoreV1.PersistentVolume.self).filter { LocalHandle($0) != nil }
        guard !volumes.isEmpty else { return Self.again(at: now + Self.interval) }
        let nodes = world.list(CoreV1.Node.self)
        let ready = Set(nodes.filter { DriverNode($0) == .ready }.map(\.metadata.name))
        let world = copy world
        return .performing { client in
            let inventory = await VolumeInventory(of: nodes, client: client)
            let outcomes = await volumes.mapAtOnce { volume in
                await VolumeUpkeep(volume: volume, world: world, client: client).run(inventory)
            }
            let isUnsettled = outcomes.contains(where: \.isUnsettled) || !ready.isDisjoint(with: inventory.silentNodes)
            let spread = Duration.seconds(ready.count / Self.nodesPerSecondMax)
            let hasAdvanced = outcomes.contains(where: \.hasAdvanced)
            let pause = hasAdvanced ? Self.stepInterval : isUnsettled ? Self.retryInterval : Self.interval
            var result = Self.again(at: now + max(pause, spread))
            result.events = outcomes.flatMap(\.failures)
            return result
        }
    }

    private static func again(at moment: Instant) -> Reconciliation {
        var result = Reconciliation()
        result.requeueAt = moment
        return result
    }
}
