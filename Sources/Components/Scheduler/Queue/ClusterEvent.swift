internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A change of the cluster that may make unschedulable pods schedulable, with its queueing hints (KEP-4247).
enum ClusterEvent {
    /// A node was added, or its labels, taints, resources or declared features have changed.
    case node(NodeState)
    /// A topology domain, a namespace's labels or a workload's selector may be gone or new.
    case topology
    /// A pod that was bound, assumed or nominated is gone, or takes less than before.
    case podGone(ScheduledPod)
    /// A pod has been bound, or has other labels.
    case podPlaced(ScheduledPod)
    /// A claim, a volume or another storage object has changed.
    case storage
    /// Devices are new or free again.
    case devices
    /// A DeviceClass has changed.
    case deviceClass
    /// A ResourceClaim has changed. `owner` is the pod for whose extended resources it was made.
    case resourceClaim(ObjectKey, owner: ObjectKey? = nil)

    /// True if the plugin may now decide otherwise about some pod.
    func concerns(_ plugin: SchedulerPlugin) -> Bool {
        switch (self, plugin) {
        case (.node, _): true
        case (.storage, .volumeRestrictions), (.storage, .nodeVolumeLimits): true
        case (.storage, .volumeBinding), (.storage, .volumeZone): true
        case (.storage, _): false
        case (.deviceClass, _): plugin == .dynamicResources || plugin == .nodeResourcesFit
        case (.devices, _), (.resourceClaim, _): plugin == .dynamicResources
        case (_, .podTopologySpread), (_, .interPodAffinity), (.podGone, .nodeResourcesFit): true
        case (.podGone(let gone), .nodePorts): !gone.demand.hostPorts.isEmpty
        case (.podGone(let gone), .nodeVolumeLimits): !gone.claims.isEmpty
        case (.podGone(let gone), .volumeRestrictions): !gone.claims.isEmpty || !gone.demand.disks.isEmpty
        default: false
        }
    }

    /// True unless it is certain that a plugin which the event concerns still rejects this pod.
    /// - Parameter namespaces: the labels of all namespaces.
    func mayHelp(_ pod: ScheduledPod, past plugin: SchedulerPlugin, namespaces: [String: [String: String]]) -> Bool {
        switch (self, plugin) {
        case (.podGone(let other), .podTopologySpread), (.podPlaced(let other), .podTopologySpread):
            let constraints = pod.pod.spec.topologySpreadConstraints
            guard other.key.namespace == pod.key.namespace else { return false }
            // If the pod has no constraints of its own, the profile's default constraints rejected it.
            return constraints.isEmpty
                || constraints.contains { $0.selector(forLabels: pod.traits.labels).matches(other.traits.labels) }
        case (.podPlaced(let other), .interPodAffinity):
            return pod.traits.terms.contains {
                $0.kind == .affinity && $0.matches(other.traits, namespaces: namespaces)
            }
        case (.podGone(let other), .interPodAffinity):
            return pod.traits.terms.contains { $0.matches(other.traits, namespaces: namespaces) }
                || other.traits.terms.contains { $0.matches(pod.traits, namespaces: namespaces) }
        case (.node(let node), .nodeAffinity): return NodeSelection(pod.pod.spec)?.selects(node) != false
        case (.node(let node), .taintToleration): return node.untoleratedTaint(pod.pod.spec.tolerations) == nil
        case (.node(let node), .nodeUnschedulable): return !node.isUnschedulable
        case (.deviceClass, .nodeResourcesFit): return !pod.demand.requests.extended.isEmpty
        case (.resourceClaim(let claim, let owner), _):
            if owner == pod.key { return true }
            return claim.namespace == pod.key.namespace && ResourceClaims.names(of: pod.pod).contains(claim.name)
        default: return true
        }
    }
}
