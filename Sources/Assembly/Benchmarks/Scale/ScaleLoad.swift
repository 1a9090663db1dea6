internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Synchronization

/// Builds the cluster of the scale benchmark, and then keeps it busy at its full size.
struct ScaleLoad: Sendable {
    private static let replicas = 15
    /// This gives a namespace 3,000 pods, which is Kubernetes' published limit.
    private static let applicationsPerNamespace = 200
    /// The most pods that are wanted but not Running. A slow machine thus lowers the rate instead of piling up work.
    private static let startingMax = 300

    let options: ScaleBenchCommand
    /// The administrator's client.
    let client: KubernetesClient
    /// The API servers, over which the nodes are spread.
    let servers: [ClientConfiguration]
    let record: ScaleRecord
    let logger: Logger

    /// The number of Deployments, each of which has a Service.
    private var applications: Int { self.options.nodes * 2 }

    /// - Parameter startControllers: starts the scheduler and the controllers, and is called once.
    func run(startControllers: () throws -> Void) async throws {
        let stored = self.applications * self.options.storedPercent / 100
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("progress") { try await Self.every(.seconds(10)) { self.record.printProgress() } }
            group.addPart("nodes") { try await self.runNodes() }
            group.addTask {
                try await Self.wait(for: "all nodes", within: .seconds(300 + self.options.nodes)) {
                    self.record.nodeCount == self.options.nodes
                }
                try await self.createNamespaces()
                try await APILoad.spread(over: 8, count: stored) { number, _ in try await self.store(number) }
                self.record.endPhase("Storing the objects")
            }
            try await group.next()
            try startControllers()
            group.addTask {
                try await self.waitUntilAvailable(stored)
                self.record.endPhase("Starting the scheduler and the controllers")
                try await self.rollOut(stored..<self.applications)
                self.record.endPhase("Rolling out the rest")
                try await self.keepBusy()
                self.record.endPhase("At full size")
            }
            try await group.next()
            group.cancelAll()
        }
    }

    /// Runs `body` at fixed times until it throws. It leaves out the times that it has missed.
    static func every(_ period: Duration, _ body: () async throws -> Void) async throws {
        // Nodes must not fall into step.
        var next = ContinuousClock.now + period * Double.random(in: 0..<1)
        while true {
            try await Task.sleep(until: next)
            try await body()
            next = max(next + period, .now)
        }
    }

    private static func wait(
        for what: String,
        within limit: Duration = .seconds(300),
        checkingEvery period: Duration = .milliseconds(20),
        _ isDone: () async throws -> Bool
    ) async throws {
        let late = BenchError(message: "waited \(limit) for \(what)")
        try await SystemWallClock().wait(every: period, timeout: limit, throwing: late, until: isDone)
    }

    private func runNodes() async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for number in 0..<self.options.nodes {
                // A node's failure cancels the group, and is the error to report.
                while number - self.record.nodeCount >= 4, !group.isCancelled {
                    try await Task.sleep(for: .milliseconds(10))
                }
                guard group.addTaskUnlessCancelled(operation: { try await HollowKubelet(number, of: self).run() })
                else { return }
            }
        }
    }

    private static func namespace(of application: Int) -> String {
        "scale-\(application / Self.applicationsPerNamespace)"
    }

    private var namespaces: [String] {
        stride(from: 0, to: self.applications, by: Self.applicationsPerNamespace).map(Self.namespace(of:))
    }

    private func createNamespaces() async throws {
        for name in self.namespaces.map(JSONValue.string) {
            try await self.create(CoreV1.Namespace.self, ["metadata": ["name": name]])
            try await self.create(CoreV1.ServiceAccount.self, ["metadata": ["name": "default", "namespace": name]])
        }
    }

    /// Creates an application with the ReplicaSet and the bound pods that the control plane would give it, at a
    /// fraction of the cost.
    private func store(_ number: Int) async throws {
        let deployment = try await self.createApplication(number)
        var set = AppsV1.ReplicaSet()
        set.spec.replicas = deployment.spec.replicas
        set.spec.template = deployment.spec.template
        set.spec.template.metadata.labels["pod-template-hash"] = "stored"
        let template = set.spec.template
        func metadata(under owner: MetaV1.ObjectMeta, kind: String) -> MetaV1.ObjectMeta {
            var metadata = template.metadata
            metadata.namespace = owner.namespace
            metadata.generateName = owner.name + "-"
            metadata.ownerReferences = [
                MetaV1.OwnerReference {
                    $0.apiVersion = "apps/v1"
                    $0.kind = kind
                    $0.name = owner.name
                    $0.uid = owner.uid
                    $0.controller = true
                    $0.blockOwnerDeletion = true
                }
            ]
            return metadata
        }
        set.spec.selector = MetaV1.LabelSelector { $0.matchLabels = template.metadata.labels }
        set.metadata = metadata(under: deployment.metadata, kind: "Deployment")
        set = try await self.record.measure(.create) { try await self.client.create(set) }
        var pod = CoreV1.Pod()
        pod.metadata = metadata(under: set.metadata, kind: "ReplicaSet")
        pod.spec = template.spec
        for replica in 0..<Self.replicas {
            pod.spec.nodeName = HollowCluster.nodeName((number * Self.replicas + replica) % self.options.nodes)
            try await self.record.measure(.create) { try await self.client.create(pod) }
        }
    }

    private func rollOut(_ numbers: Range<Int>) async throws {
        let start = ContinuousClock.now
        for (index, number) in numbers.enumerated() {
            try await Task.sleep(until: start + .seconds(index * Self.replicas) / self.options.podRate)
            try await self.createApplication(number)
        }
        try await self.waitUntilAvailable(numbers.upperBound)
    }

    private func waitUntilAvailable(_ applications: Int) async throws {
        try await Self.wait(for: "the last pods") { self.record.podCount >= applications * Self.replicas }
        for namespace in self.namespaces {
            let what = "the controllers in \(namespace)"
            try await Self.wait(for: what, within: .seconds(1800), checkingEvery: .seconds(2)) {
                let deployments = try await self.client.list(AppsV1.Deployment.self, namespace: namespace).items
                let slices = try await self.client.list(DiscoveryV1.EndpointSlice.self, namespace: namespace).items
                return deployments.allSatisfy { Int($0.status.availableReplicas) == Self.replicas }
                    && slices.flatMap(\.endpoints).count == deployments.count * Self.replicas
            }
        }
    }

    @discardableResult
    private func createApplication(_ number: Int) async throws -> AppsV1.Deployment {
        try await Self.wait(for: "pods to start") { number * Self.replicas - self.record.podCount < Self.startingMax }
        let name = JSONValue.string("app-\(number)")
        let labels: JSONValue = ["app": name]
        let metadata: JSONValue = ["name": name, "namespace": .string(Self.namespace(of: number))]
        let service: JSONValue = ["selector": labels, "ports": [["port": 80]]]
        let deployment: JSONValue = [
            "replicas": .integer(Int64(Self.replicas)), "selector": ["matchLabels": labels],
            "template": ["metadata": ["labels": labels], "spec": HollowCluster.podSpec()],
        ]
        try await self.create(CoreV1.Service.self, ["metadata": metadata, "spec": service])
        return try await self.create(AppsV1.Deployment.self, ["metadata": metadata, "spec": deployment])
    }

    @discardableResult
    private func create<Object: BuiltInObject>(_ type: Object.Type, _ json: JSONValue) async throws -> Object {
        try await self.record.measure(.create) { try await self.client.create(Object(json: json.encoded)) }
    }

    private func keepBusy() async throws {
        let client = self.client
        let record = self.record
        try await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 0..<self.options.churn {
                group.addPart("churn") { try await Self.every(.seconds(1)) { try await self.deletePod() } }
            }
            group.addPart("lists") {
                try await Self.every(.seconds(10)) {
                    try await record.measure(.listPods) { try await client.list(CoreV1.Pod.self, namespace: "scale-0") }
                    try await record.measure(.listNodes) { try await client.list(CoreV1.Node.self) }
                }
            }
            group.addTask { try await Task.sleep(for: .seconds(self.options.seconds)) }
            try await group.next()
            group.cancelAll()
        }
    }

    private func deletePod() async throws {
        let key = self.record.pods.withLock { pods in
            if let place = pods.indices.randomElement() { pods.swapAt(place, pods.count - 1) }
            return pods.popLast()
        }
        guard let key else { return }
        try await self.record.measure(.get) {
            try await self.client.get(CoreV1.Pod.self, namespace: key.namespace, name: key.name)
        }
        try await self.record.measure(.delete) {
            try await self.client.delete(CoreV1.Pod.self, namespace: key.namespace, name: key.name)
        }
    }
}
