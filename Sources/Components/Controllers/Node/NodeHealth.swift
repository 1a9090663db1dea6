internal import Core
internal import KubernetesAPI

/// A node's health, from its heartbeats and conditions: the conditions that have gone stale, and the resulting taints.
struct NodeHealth {
    /// The node conditions that the kubelet maintains.
    private static let vouched: [CoreV1.NodeConditionType] = [.ready, .memoryPressure, .diskPressure, .pidPressure]
    /// The taints that this controller manages.
    private static let managed: Set<String> = [
        "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable", "node.kubernetes.io/unschedulable",
        "node.kubernetes.io/memory-pressure", "node.kubernetes.io/disk-pressure", "node.kubernetes.io/pid-pressure",
        "node.kubernetes.io/network-unavailable",
    ]

    let node: CoreV1.Node

    init(_ node: CoreV1.Node) {
        self.node = node
    }

    var ready: CoreV1.NodeCondition? { self.node.status.conditions.first { $0.type == .ready } }

    /// Returns the node with the kubelet's conditions set to `Unknown`; nil if they all are already.
    func silenced(now: Instant) -> CoreV1.Node? {
        var silenced = self.node
        for type in Self.vouched {
            let place = silenced.status.conditions.firstIndex { $0.type == type }
            guard let place else {
                silenced.status.conditions.append(
                    CoreV1.NodeCondition {
                        $0.type = type
                        $0.status = .unknown
                        $0.reason = "NodeStatusNeverUpdated"
                        $0.message = "Kubelet never posted node status."
                        $0.lastHeartbeatTime = self.node.metadata.creationTimestamp
                        $0.lastTransitionTime = MetaV1.Time(now)
                    }
                )
                continue
            }
            guard silenced.status.conditions[place].status != .unknown else { continue }
            silenced.status.conditions[place].status = .unknown
            silenced.status.conditions[place].reason = "NodeStatusUnknown"
            silenced.status.conditions[place].message = "Kubelet stopped posting node status."
            silenced.status.conditions[place].lastTransitionTime = MetaV1.Time(now)
        }
        return silenced == self.node ? nil : silenced
    }

    /// The keys of the taints that evict pods from a node that is not ready or unreachable.
    static let evicting: Set<String> = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"]

    /// True if the node has an evicting `NoExecute` taint. Pods that tolerate it for a while are evicted later.
    var isEvicting: Bool {
        self.node.spec.taints.contains { $0.effect == .noExecute && Self.evicting.contains($0.key) }
    }

    /// Returns the taints that the node's conditions call for. Other controllers' taints, and the timestamps of
    /// unchanged ones, are kept.
    /// - Parameter evicts: true if a node that is not ready also gets the `NoExecute` taint.
    func taints(evicts: Bool, now: Instant) -> [CoreV1.Taint] {
        var wanted: [(key: String, effect: CoreV1.TaintEffect)] = []
        if self.ready?.status != .true {
            // No condition at all: the node has just been registered, and is not ready before it says so.
            let isSilent = self.ready.map { $0.status != .false } ?? false
            let key = "node.kubernetes.io/\(isSilent ? "unreachable" : "not-ready")"
            wanted.append((key, .noSchedule))
            if evicts { wanted.append((key, .noExecute)) }
        }
        let pressures: [(CoreV1.NodeConditionType, String)] = [
            (.memoryPressure, "memory-pressure"), (.diskPressure, "disk-pressure"), (.pidPressure, "pid-pressure"),
            (.networkUnavailable, "network-unavailable"),
        ]
        for (type, name) in pressures
        where self.node.status.conditions.contains(where: { $0.type == type && $0.status == .true }) {
            wanted.append(("node.kubernetes.io/\(name)", .noSchedule))
        }
        if self.node.spec.unschedulable { wanted.append(("node.kubernetes.io/unschedulable", .noSchedule)) }
        let present = self.node.spec.taints
        let kept = present.filter { taint in
            !Self.managed.contains(taint.key) || wanted.contains { $0.key == taint.key && $0.effect == taint.effect }
        }
        let added = wanted.filter { want in !kept.contains { $0.key == want.key && $0.effect == want.effect } }
        return kept
            + added.map { want in
                CoreV1.Taint {
                    $0.key = want.key
                    $0.effect = want.effect
                    $0.timeAdded = MetaV1.Time(now)
                }
            }
    }
}
