internal import ArgumentParser
internal import Core
internal import Identity
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Supervision
internal import Transport

/// `martlet-bench scale`: the costs and latencies of a whole control plane at Kubernetes' published limits.
struct ScaleBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Build a large cluster of hollow nodes, and measure the control plane's memory, CPU and latency.",
        discussion: """
            Each node brings 2 Services, 2 Deployments and 30 pods. It has a connection of its own, renews its Lease, \
            reports its status, watches its pods and reports them Running.
            """
    )

    @Option(help: "Number of hollow nodes.") var nodes = 5000
    @Option(help: "Number of API servers on one of Debian's etcd; by default one with the built-in store.")
    var apiServers: Int?
    @Option(help: "Percentage of the pods that are stored before the scheduler and the controllers start.")
    var storedPercent = 98
    @Option(help: "Most pods that are created in a second while the rest is rolled out.") var podRate = 100
    @Option(help: "Pods that are deleted, and so replaced, in a second at full size.") var churn = 10
    @Option(help: "Seconds between two renewals of a node's Lease.") var leaseSeconds = 10
    @Option(help: "Seconds between two reports of a node's status.") var statusSeconds = 300
    @Option(help: "Seconds for which the cluster is measured at full size.") var seconds = 120
    @Option(help: "First of the servers' listen ports, on 127.0.0.1.") var port = 26_443

    func validate() throws {
        let numbers = [self.nodes, self.podRate, self.leaseSeconds, self.statusSeconds, self.seconds]
        guard numbers.allSatisfy((1...30_000).contains), (0...30_000).contains(self.churn) else {
            throw ValidationError("nodes, rates and seconds are numbers from 1 to 30,000; only --churn may be 0")
        }
        guard (0...100).contains(self.storedPercent) else { throw ValidationError("--stored-percent is from 0 to 100") }
        guard (1...9).contains(self.apiServers ?? 1) else { throw ValidationError("--api-servers is from 1 to 9") }
    }

    func run() async throws {
        let logger = BenchCluster.logger
        DescriptorLimit.raise()
        guard DescriptorLimit.current > self.nodes * 3 else {
            throw BenchError(message: "the nodes need over \(self.nodes * 3) file descriptors: raise `ulimit -Hn`")
        }
        let store: APIBenchServer.Storage = self.apiServers.map { .etcd(apiServers: $0) } ?? .large
        try await APIBenchServer.with(port: self.port, store: store) { server in
            let first = try ClientConfiguration(
                Kubeconfig.connection(at: server.kubeconfig),
                userAgent: "martlet-bench"
            )
            let servers = (0..<(self.apiServers ?? 1)).map { number in
                var configuration = first
                configuration.endpoint = .tcp(host: "127.0.0.1", port: self.port + number)
                return configuration
            }
            let client = try KubernetesClient(first, logger: logger)
            let load = ScaleLoad(options: self, client: client, servers: servers, record: ScaleRecord(), logger: logger)
            load.record.begin(with: server.processes)
            try await client.shutdown {
                try await load.run {
                    _ = (try server.startScheduler(), try server.startControllers())
                    load.record.begin(with: server.processes)
                }
            }
            for process in server.processes { try process.check() }
        }
    }
}
