internal import ArgumentParser
internal import Cluster
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Wire

/// `martlet-bench scale`: the time and memory that a whole control plane needs for a large cluster.
struct ScaleBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Roll Deployments out on hollow nodes, and measure API server, scheduler and controllers.",
        discussion: "Hollow nodes report their pods Running and Ready. They send no heartbeats, and none are expected."
    )

    @Option(help: "Number of hollow nodes.") var nodes = 5000
    @Option(help: "Number of Deployments, of 100 pods each.") var deployments = 500
    @Option(help: "Listen port of the API server, on 127.0.0.1.") var port = 26_443

    private static let replicas: Int32 = 100

    func validate() throws {
        guard self.deployments > 0, self.deployments <= self.nodes / 3 else {
            throw ValidationError("it takes a Deployment, and three nodes for each")
        }
    }

    func run() async throws {
        var logger = Logger(label: "bench")
        logger.logLevel = .error
        try await APIBenchServer.with(port: self.port, logger: logger) { server in
            try await HollowCluster.with(nodes: self.nodes, kubeconfig: server.kubeconfig, logger: logger) { cluster in
                let processes = [
                    ("API server and store", server.pid), ("scheduler", try server.startScheduler()),
                    ("controllers", try server.startControllers()),
                ]
                let time = try await ContinuousClock().measure { try await self.rollOut(on: cluster) }
                let pods = self.deployments * Int(Self.replicas)
                Console().line("\(pods) pods on \(self.nodes) nodes available after \(time.seconds, decimals: 0) s")
                for line in Self.costs(of: processes).lines { Console().line(line) }
            }
        }
    }

    private func rollOut(on cluster: HollowCluster) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("hollow kubelets") { try await Self.runPods(cluster.client) }
            group.addTask {
                for number in 0..<self.deployments {
                    try await cluster.create(AppsV1.Deployment.self, Self.deployment("app-\(number)"))
                }
                while try await !cluster.client.list(AppsV1.Deployment.self).items.allSatisfy({
                    $0.status.availableReplicas == Self.replicas
                }) {
                    try await Task.sleep(for: .seconds(1))
                }
            }
            try await group.next()
            group.cancelAll()
        }
    }

    private static func deployment(_ name: String) -> JSONValue {
        let labels: JSONValue = ["app": .string(name)]
        let spec: JSONValue = [
            "replicas": .integer(Int64(Self.replicas)), "selector": ["matchLabels": labels],
            "template": ["metadata": ["labels": labels], "spec": HollowCluster.podSpec()],
        ]
        return ["metadata": HollowCluster.metadata(name), "spec": spec]
    }

    /// Reports each pod Running and Ready as soon as it is bound.
    private static func runPods(_ client: KubernetesClient) async throws {
        while !Task.isCancelled {
            let pending = ListOptions(fieldSelector: "spec.nodeName!=,status.phase=Pending")
            let pods = try await client.list(CoreV1.Pod.self, pending).items
            try await APILoad.spread(over: HollowCluster.writers, count: pods.count) { number, _ in
                var pod = pods[number]
                pod.status.phase = .running
                pod.status.conditions += [.initialized, .containersReady, .ready].map { type in
                    CoreV1.PodCondition { ($0.type, $0.status) = (type, .true) }
                }
                // After a conflict, the pod is in the next list again.
                _ = try? await client.updateStatus(pod)
            }
            try await Task.sleep(for: .seconds(1))
        }
    }

    private static func costs(of processes: [(name: String, pid: Int32)]) -> TextColumns {
        var rows = processes.map { name, pid in
            let meter = ProcessMeter(pid: pid)
            return (name, meter.resident().anonymousBytes, meter.proportionalBytes(), meter.processorTime())
        }
        rows.append(rows.reduce(("all", 0, 0, .zero)) { ($0.0, $0.1 + $1.1, $0.2 + $1.2, $0.3 + $1.3) })
        let cells = rows.map { [$0, $1.mebibytesText, $2.mebibytesText, "\($3.seconds, decimals: 0) s"] }
        return TextColumns(rows: [["", "anonymous", "with mapped files", "CPU"]] + cells)
    }
}
