internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// VolumeRestrictions: rules out nodes where a disk is in use, and all nodes while a ReadWriteOncePod claim is.
struct VolumeRestrictionsFilter: Filter {
    private let disks: [PodDemand.Disk]
    private var exclusive: [ObjectKey] = []
    private let cluster: ClusterState

    init?(_ input: PluginInput) throws(Rejection) {
        self.disks = input.pod.demand.disks
        self.cluster = input.cluster
        for use in input.pod.claims where !use.isEphemeral {
            guard let claim = input.cluster.volumes.claims[use.key] else {
                throw Rejection("persistentvolumeclaim \"\(use.key.name)\" not found", isFinal: true)
            }
            if claim.spec.accessModes.contains(.readWriteOncePod) { self.exclusive.append(use.key) }
        }
        if self.disks.isEmpty, self.exclusive.isEmpty { return nil }
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        if self.exclusive.contains(where: self.cluster.claims.contains) { nodes = [] }
        if !self.disks.isEmpty { nodes.keep { !self.hasDiskInUse(self.cluster.nodes[$0]) } }
    }

    func rejection(of node: NodeState) -> Rejection {
        let exclusive =
            "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode "
            + "already in-use by another pod"
        return Rejection(self.hasDiskInUse(node) ? "node(s) had no available disk" : exclusive, isFinal: false)
    }

    private func hasDiskInUse(_ node: NodeState) -> Bool {
        node.disks.elements.contains { taken in self.disks.contains(where: taken.conflicts) }
    }
}

/// NodeVolumeLimits: rules out nodes that would have more volumes of a CSI driver than their CSINode allows, or that
/// lack a driver with `preventPodSchedulingIfMissing` (KEP-5030).
struct VolumeLimitsFilter: Filter {
    /// The limit of a node that does not have the driver.
    private static let missing = -1

    private let drivers: [(name: String, handles: Set<VolumeState.Handle>, limits: NodeMemo, isRequired: Bool)]
    private let cluster: ClusterState

    init?(_ input: PluginInput) {
        let cluster = input.cluster
        guard !input.pod.claims.isEmpty else { return nil }
        let handles = input.pod.claims.compactMap { cluster.volumes.handle(ofClaim: $0.key) }
        self.cluster = cluster
        self.drivers = Dictionary(grouping: handles, by: \.driver).sorted { $0.key < $1.key }.map { driver, handles in
            let limits = cluster.memo(.volumeLimit(driver: driver)) { [unowned cluster] in
                cluster.volumes.limits[$0.name]?[driver] ?? Int32(Self.missing)
            }
            let isRequired = cluster.volumes.drivers[driver]?.spec.preventPodSchedulingIfMissing == true
            return (driver, Set(handles), limits, isRequired)
        }
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        let states = self.cluster.nodes
        let volumes = self.cluster.volumes
        for (driver, handles, limits, isRequired) in self.drivers {
            nodes.keep { slot in
                let limit = limits[slot]
                guard limit != Self.missing else { return !isRequired }
                let node = states[slot]
                let attached = volumes.attachments[node.name] ?? [:]
                // Most nodes are within the limit even if all their volumes are different ones of this driver.
                if node.claims.counts.count + attached.count + handles.count <= limit { return true }
                let all =
                    node.claims.elements.compactMap(volumes.handle(ofClaim:))
                    + attached.values.compactMap(volumes.handle(ofVolume:))
                let present = Set(all.filter { $0.driver == driver })
                return handles.isSubset(of: present) || present.union(handles).count <= limit
            }
        }
    }

    func rejection(of node: NodeState) -> Rejection {
        let lacking = self.drivers.first { $0.isRequired && $0.limits[node.slot] == Self.missing }
        let reason = lacking.map { "\($0.name) CSI driver is not installed on the node" }
        return Rejection(reason ?? "node(s) exceed max volume count", isFinal: false)
    }
}

/// VolumeBinding: rules out nodes that cannot reach the pod's volumes, or where its waiting claims would find none.
struct VolumeBindingFilter: Filter {
    private let volumes: PodClaims
    private let reachable: [NodeMemo]
    private let cluster: ClusterState

    init?(_ input: PluginInput) throws(Rejection) {
        guard !input.pod.claims.isEmpty else { return nil }
        self.volumes = try PodClaims(input.pod, input.cluster.volumes)
        self.reachable = self.volumes.bound.compactMap { NodeSelection(affinity: $0?.spec.nodeAffinity?.required) }
            .map(input.cluster.memo(of:))
        self.cluster = input.cluster
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        if self.volumes.bound.contains(nil) { nodes = [] }
        for memo in self.reachable { memo.removeRefusing(from: &nodes) }
        guard !self.volumes.waiting.allSatisfy(\.fitsAnywhere) else { return }
        nodes.keep { (try? self.volumes.bindings(on: self.cluster.nodes[$0]).get()) != nil }
    }

    func rejection(of node: NodeState) -> Rejection {
        var reasons: [String] = []
        if self.reachable.contains(where: { $0[node.slot] == 0 }) {
            reasons.append("node(s) didn't match PersistentVolume's node affinity")
        }
        if case .failure(let rejection) = self.volumes.bindings(on: node) { reasons += rejection.reasons }
        if self.volumes.bound.contains(nil) {
            reasons.append("node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)")
        }
        return Rejection(reasons, isFinal: true)
    }
}

/// VolumeBinding: scores nodes by how much of their storage the pod's waiting claims would take (KEP-4049).
enum StorageCapacityScore: Score {
    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]? {
        guard !input.pod.claims.isEmpty, let claims = try? PodClaims(input.pod, input.cluster.volumes),
            claims.waiting.contains(where: \.hasKnownCapacity)
        else { return nil }
        return nodes.map { slot in
            let scores = claims.utilizations(on: input.cluster.nodes[slot]).map { input.profile.storageShape[$0] }
            return scores.isEmpty ? 0 : Int((Double(scores.reduce(0, +)) / Double(scores.count)).rounded())
        }
    }
}

/// VolumeZone: rules out nodes outside of the zones and regions that the labels of the pod's volumes name.
struct VolumeZoneFilter: Filter {
    /// Maps each label to its successor, which a node may have instead.
    private static let labels = [
        "topology.kubernetes.io/zone": "topology.kubernetes.io/zone",
        "topology.kubernetes.io/region": "topology.kubernetes.io/region",
        "failure-domain.beta.kubernetes.io/zone": "topology.kubernetes.io/zone",
        "failure-domain.beta.kubernetes.io/region": "topology.kubernetes.io/region",
    ]

    private let inZones: NodeMemo

    init?(_ input: PluginInput) throws(Rejection) {
        var allowed: [String: Set<String>] = [:]
        for use in input.pod.claims {
            guard let name = input.cluster.volumes.claims[use.key]?.spec.volumeName, !name.isEmpty else { continue }
            guard let volume = input.cluster.volumes.volumes[name] else {
                throw Rejection("persistentvolume \"\(name)\" not found", isFinal: true)
            }
            for (key, value) in volume.metadata.labels where Self.labels[key] != nil {
                let zones = Set(value.split(separator: "__").map(String.init))
                allowed[key] = allowed[key]?.intersection(zones) ?? zones
            }
        }
        guard !allowed.isEmpty else { return nil }
        self.inZones = input.cluster.memo(.inZones(allowed)) { [allowed] node in
            // A node without any of the labels is in a cluster of one zone.
            guard Self.labels.keys.contains(where: { node.labels[$0] != nil }) else { return 1 }
            let isInside = allowed.allSatisfy { key, zones in
                (node.labels[key] ?? Self.labels[key].flatMap { node.labels[$0] }).map(zones.contains) ?? false
            }
            return isInside ? 1 : 0
        }
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) { self.inZones.removeRefusing(from: &nodes) }

    func rejection(of node: NodeState) -> Rejection { Rejection("node(s) had no available volume zone", isFinal: true) }
}
