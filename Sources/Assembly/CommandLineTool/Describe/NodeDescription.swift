internal import Core
internal import KubernetesAPI

/// `kubectl describe node`.
struct NodeDescription {
    var node: CoreV1.Node
    /// The pods that are bound to the node.
    var pods: [CoreV1.Pod]
    /// The node's Lease, which the kubelet renews as its heartbeat.
    var lease: CoordinationV1.Lease?
    var now: Instant
    /// The ResourceSlices of the node's own devices.
    var slices: [ResourceV1.ResourceSlice] = []

    private static let poolsMax = 10
    private static let rolePrefix = "node-role.kubernetes.io/"

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let metadata = self.node.metadata
        out.line(0, "Name:", metadata.name)
        let roles = metadata.labels.keys.filter { $0.hasPrefix(Self.rolePrefix) }.map {
            String($0.dropFirst(Self.rolePrefix.count))
        }.sorted()
        out.line(0, "Roles:", Describing.list(roles))
        out.pairs("Labels:", metadata.labels)
        out.annotations(metadata.annotations)
        out.line(0, "CreationTimestamp:", Describing.date(metadata.creationTimestamp))
        out.values("Taints:", self.node.spec.taints.map(Describing.taint))
        out.line(0, "Unschedulable:", String(self.node.spec.unschedulable))
        self.lease(&out)
        let conditions = self.node.status.conditions.map { condition in
            let times = [condition.lastHeartbeatTime, condition.lastTransitionTime].map(Describing.date)
            let cells = [condition.type.rawValue, condition.status.rawValue] + times + [condition.reason]
            return cells.map { $0 + " " } + [condition.message]
        }
        let header = ["Type", "Status", "LastHeartbeatTime", "LastTransitionTime", "Reason", "Message"]
        out.table("Conditions:", header: header, rows: conditions)
        out.line(0, "Addresses:")
        for address in self.node.status.addresses { out.line(1, "\(address.type):", address.address) }
        self.resources("Capacity:", quantities: self.node.status.capacity, into: &out)
        self.resources("Allocatable:", quantities: self.node.status.allocatable, into: &out)
        self.pools(&out)
        self.system(&out)
        if !self.node.spec.podCIDR.isEmpty {
            out.line(0, "PodCIDR:", self.node.spec.podCIDR)
            out.line(0, "PodCIDRs:", self.node.spec.podCIDRs.joined(separator: ","))
        }
        AllocatedResources(pods: self.pods, allocatable: self.node.status.allocatable).write(&out, now: self.now)
        out.events(events)
        return out.formatted
    }

    private func lease(_ out: inout Description) {
        guard let lease = self.lease else { return out.line(0, "Lease:", "Failed to get lease") }
        let unset = "<unset>"
        out.line(0, "Lease:")
        out.line(1, "HolderIdentity:", lease.spec.holderIdentity ?? unset)
        out.line(1, "AcquireTime:", lease.spec.acquireTime.map { Describing.date(seconds: $0.seconds) } ?? unset)
        out.line(1, "RenewTime:", lease.spec.renewTime.map { Describing.date(seconds: $0.seconds) } ?? unset)
    }

    private func resources(_ title: String, quantities: [String: Resource.Quantity], into out: inout Description) {
        out.line(0, title)
        for (name, quantity) in quantities.sorted(by: { $0.key < $1.key }) {
            out.line(1, "\(name):", quantity.string)
        }
    }

    private func pools(_ out: inout Description) {
        let pools = Dictionary(grouping: self.slices.map(\.spec)) { "\($0.driver)/\($0.pool.name)" }
        guard !pools.isEmpty else { return }
        let rows = pools.sorted { $0.key < $1.key }.prefix(Self.poolsMax).map { _, slices in
            [slices[0].driver, slices[0].pool.name, "\(slices.count)", "\(slices.flatMap(\.devices).count)"]
        }
        out.table("Node-Local ResourceSlices:", header: ["Driver", "Pool", "Slices", "Devices"], rows: rows)
        if pools.count > rows.count { out.line(1, "...and \(pools.count - rows.count) more pools") }
    }

    private func system(_ out: inout Description) {
        let info = self.node.status.nodeInfo
        out.line(0, "System Info:")
        let rows = [
            ("Machine ID:", info.machineID), ("System UUID:", info.systemUUID), ("Boot ID:", info.bootID),
            ("Kernel Version:", info.kernelVersion), ("OS Image:", info.osImage),
            ("Operating System:", info.operatingSystem), ("Architecture:", info.architecture),
            ("Container Runtime Version:", info.containerRuntimeVersion), ("Kubelet Version:", info.kubeletVersion),
        ]
        for (title, value) in rows { out.line(1, title, value) }
    }
}
