internal import Documents
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Supervision

/// Nodes that exist only in an API server, in ten zones, and a namespace for pods on them.
struct HollowCluster: Sendable {
    static let namespace = "bench-scheduler"
    static let zoneKey = "topology.kubernetes.io/zone"
    static let hostKey = "kubernetes.io/hostname"
    static let priorityClass = "bench-high"
    /// The number of concurrent requests.
    static let writers = 32

    let client: KubernetesClient
    let nodeCount: Int

    /// Creates the missing nodes and other objects on the kubeconfig's API server, and runs `body` with the cluster.
    static func with<Value>(
        nodes: Int,
        kubeconfig: String,
        _ body: (HollowCluster) async throws -> Value
    ) async throws -> Value {
        let configuration = try ClientConfiguration(Kubeconfig.connection(at: kubeconfig), userAgent: "martlet-bench")
        let client = try KubernetesClient(configuration, logger: BenchCluster.logger)
        let cluster = HollowCluster(client: client, nodeCount: nodes)
        return try await client.shutdown {
            try await cluster.prepare()
            return try await body(cluster)
        }
    }

    static func nodeName(_ number: Int) -> String { "hollow-\(number)" }

    private func prepare() async throws {
        try await self.create(CoreV1.Namespace.self, ["metadata": ["name": .string(Self.namespace)]])
        try await self.create(CoreV1.ServiceAccount.self, ["metadata": Self.metadata("default")])
        try await self.create(
            SchedulingV1.PriorityClass.self,
            ["metadata": ["name": .string(Self.priorityClass)], "value": 10]
        )
        try await self.forEach(self.nodeCount) { number in
            guard var node = try await self.create(CoreV1.Node.self, Self.node(number)) else { return }
            // Admission has tainted it as not ready.
            node.spec.taints = []
            try await self.client.update(node)
        }
    }

    func forEach(_ count: Int, _ body: @escaping @Sendable (_ number: Int) async throws -> Void) async throws {
        try await APILoad.spread(over: Self.writers, count: count) { number, _ in try await body(number) }
    }

    /// - Returns: nil if it exists already.
    @discardableResult
    func create<Object: BuiltInObject>(_ type: Object.Type, _ json: JSONValue) async throws -> Object? {
        do {
            return try await self.client.create(Object(json: json.encoded))
        } catch let error as StatusError where error.isAlreadyExists {
            return nil
        }
    }

    func deletePods() async throws {
        // The pods are deleted concurrently, which a single request for the collection would not do.
        let names = try await self.client.list(CoreV1.Pod.self, namespace: Self.namespace).items.map(\.metadata.name)
        try await self.forEach(names.count) { number in
            let now = DeleteOptions(gracePeriodSeconds: 0)
            try await self.client.delete(CoreV1.Pod.self, namespace: Self.namespace, name: names[number], now)
        }
    }

    static func metadata(_ name: String, _ more: JSONObject = [:]) -> JSONValue {
        var metadata = more
        metadata["name"] = .string(name)
        metadata["namespace"] = .string(Self.namespace)
        return .object(metadata)
    }

    /// The spec of a pod with one container, of which a node holds 40 unless it asks for more CPU.
    static func podSpec(cpu: String = "100m", _ more: JSONObject = [:]) -> JSONValue {
        let resources: JSONValue = ["requests": ["cpu": .string(cpu), "memory": "500Mi"]]
        var spec = more
        spec["containers"] = [["name": "pause", "image": "pause:3.10", "resources": resources]]
        spec["terminationGracePeriodSeconds"] = 0
        return .object(spec)
    }

    static func node(_ number: Int) -> JSONValue {
        let name = JSONValue.string(Self.nodeName(number))
        let labels = JSONObject([(Self.hostKey, name), (Self.zoneKey, .string("zone-\(number % 10)"))])
        let amounts: JSONValue = ["cpu": "4", "memory": "32Gi", "pods": "110"]
        return [
            "metadata": ["name": name, "labels": .object(labels)],
            "status": [
                "capacity": amounts, "allocatable": amounts, "conditions": [["type": "Ready", "status": "True"]],
            ],
        ]
    }
}
