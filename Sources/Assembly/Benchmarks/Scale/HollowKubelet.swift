internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Supervision
internal import Synchronization

/// Makes a kubelet's regular requests, as its node's user and on a connection of its own, but runs nothing.
struct HollowKubelet: Sendable {
    private let number: Int
    private let name: String
    private let load: ScaleLoad
    private let client: KubernetesClient
    private let clock = SystemWallClock()

    init(_ number: Int, of load: ScaleLoad) throws {
        let name = HollowCluster.nodeName(number)
        var configuration = load.servers[number % load.servers.count]
        configuration.userAgent = "kubelet"
        configuration.headers = [("impersonate-user", "system:node:\(name)"), ("impersonate-group", "system:nodes")]
        self.number = number
        self.name = name
        self.load = load
        self.client = try KubernetesClient(configuration, logger: load.logger)
    }

    func run() async throws {
        try await self.client.shutdown {
            let node = try await self.load.record.measure(.create) {
                try await self.client.create(CoreV1.Node(json: HollowCluster.node(self.number).encoded))
            }
            try await self.reportStatus()
            let (bound, binding) = AsyncStream<ObjectKey>.makeStream()
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addPart("lease") { try await self.renewLease(ownedBy: node.metadata.uid) }
                group.addPart("status") {
                    try await ScaleLoad.every(.seconds(self.load.options.statusSeconds)) {
                        try await self.reportStatus()
                    }
                }
                group.addPart("watch") { try await self.watchPods { binding.yield($0) } }
                group.addPart("pods") {
                    var count = 0
                    for await key in bound {
                        try await self.start(key, address: self.address(2 + count % 250))
                        count += 1
                    }
                }
                try await group.next()
            }
        }
    }

    private func address(_ host: Int) -> JSONValue {
        .string("10.\(128 + self.number / 256).\(self.number % 256).\(host)")
    }

    private var now: JSONValue { .string(TimeText.encode(seconds: self.clock.now().secondsSinceEpoch)) }

    private func renewLease(ownedBy uid: String) async throws {
        var lease = CoordinationV1.Lease()
        lease.metadata.namespace = "kube-node-lease"
        lease.metadata.name = self.name
        lease.metadata.ownerReferences = [
            MetaV1.OwnerReference {
                $0.apiVersion = "v1"
                $0.kind = "Node"
                $0.name = self.name
                $0.uid = uid
            }
        ]
        lease.spec.holderIdentity = self.name
        lease.spec.leaseDurationSeconds = 40
        lease = try await self.load.record.measure(.create) { try await self.client.create(lease) }
        try await ScaleLoad.every(.seconds(self.load.options.leaseSeconds)) {
            lease.spec.renewTime = MetaV1.MicroTime(self.clock.now())
            lease = try await self.load.record.measure(.lease) { try await self.client.update(lease) }
        }
    }

    private func reportStatus() async throws {
        let conditions = ["MemoryPressure", "DiskPressure", "PIDPressure", "Ready"].map { type -> JSONValue in
            [
                "type": .string(type), "status": .string(type == "Ready" ? "True" : "False"),
                "lastHeartbeatTime": self.now,
            ]
        }
        // The node has no address, because the API server would ask it for metrics.
        let status: JSONValue = ["conditions": .array(conditions)]
        try await self.patch(CoreV1.Node.self, ObjectKey(name: self.name), status: status, as: .nodeStatus)
    }

    /// Calls `didBind` once for each pod of the node.
    private func watchPods(_ didBind: (ObjectKey) -> Void) async throws {
        let scope = InformerScope(CoreV1.Pod.resource, fieldSelector: "spec.nodeName=\(self.name)")
        let feed = ObjectFeed(scope, client: self.client) { ObjectKey(CoreV1.Pod(underlying: $0).metadata) }
        var known: Set<ObjectKey> = []
        var hasListed = false
        try await feed.run(clock: self.clock, seed: UInt64(self.number), logger: self.load.logger) { change in
            if !exchange(&hasListed, with: true) { self.load.record.nodes.add(1, ordering: .relaxed) }
            if case .remove(let key) = change { known.remove(key) }
            for key in change.present where known.insert(key).inserted { didBind(key) }
        }
    }

    private func start(_ pod: ObjectKey, address: JSONValue) async throws {
        let now = self.now
        let host = self.address(1)
        let conditions = ["PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady"].map {
            type -> JSONValue in
            ["type": .string(type), "status": "True", "lastTransitionTime": now]
        }
        let id = String(repeating: String(UInt64.random(in: (1 << 60) ... .max), radix: 16), count: 4)
        let container: JSONValue = [
            "name": "pause", "image": "pause:3.10", "containerID": .string("martlet://\(id)"), "ready": true,
            "imageID": .string("pause@sha256:\(String(repeating: "0", count: 64))"), "started": true,
            "state": ["running": ["startedAt": now]],
        ]
        let status: JSONValue = [
            "phase": "Running", "conditions": .array(conditions), "containerStatuses": [container], "startTime": now,
            "hostIP": host, "hostIPs": [["ip": host]], "podIP": address, "podIPs": [["ip": address]],
        ]
        try await self.patch(CoreV1.Pod.self, pod, status: status, as: .podStatus)
        self.load.record.pods.withLock { $0.append(pod) }
    }

    private func patch(
        _ type: (some BuiltInObject).Type,
        _ key: ObjectKey,
        status: JSONValue,
        as request: ScaleRecord.Request
    ) async throws {
        let patch: JSONValue = ["status": status]
        try await self.load.record.measure(request) {
            try await self.client.patch(
                type,
                namespace: key.namespace.nonEmpty,
                name: key.name,
                patchType: .strategicMerge,
                bytes: patch.encoded,
                subresource: "status"
            )
        }
    }
}
