internal import ArgumentParser
internal import Cluster
internal import Identity
internal import KubernetesClient
internal import Logging

/// `martlet-bench api`: measures an API server's speed and resource usage.
struct APIBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "api",
        abstract: "Measure this API server, on a store of its own, and beside it any other that a kubeconfig names."
    )

    @Option(help: "Kubeconfig of the API server to compare with; a namespace `bench` is left behind.") var kubeconfig:
        String?
    @Option(help: "PID of the other API server, to report its resource usage.") var pid: Int32?
    @Option(help: "The rows to measure, by name: create,get,list,watch,…; all by default.") var rows = ""
    @Option(help: "Seconds for each row.") var seconds = 5.0
    @Option(help: "Number of 4 KiB pods in each list.") var pods = 10_000
    @Option(help: "Number of events that watchers receive.") var events = 500
    @Option(help: "Listen port of this API server, on 127.0.0.1.") var port = 26_443

    func validate() throws {
        guard self.seconds > 0, self.pods > 0, self.events > 0 else {
            throw ValidationError("seconds, pods and events are positive numbers")
        }
    }

    func run() async throws {
        let names = Set(self.rows.split(separator: ",").map(String.init))
        let unknown = names.subtracting(APIRow.all.map(\.name)).sorted()
        guard unknown.isEmpty else { throw ValidationError("no such row: \(unknown.joined(separator: ", "))") }
        let rows = APIRow.all.filter { names.isEmpty || names.contains($0.name) }
        var logger = Logger(label: "bench")
        logger.logLevel = .error
        try await APIBenchServer.with(port: self.port, logger: logger) { server in
            let own = try Self.target(named: "martlet", kubeconfig: server.kubeconfig, pid: server.pid, logger: logger)
            let other = try self.kubeconfig.map { try Self.target(kubeconfig: $0, pid: self.pid, logger: logger) }
            try await self.measure(rows, [own, other].compactMap(\.self))
        }
    }

    private static func target(named name: String? = nil, kubeconfig: String, pid: Int32?, logger: Logger) throws
        -> APITarget
    {
        let connection = try Kubeconfig(path: kubeconfig).connection()
        let configuration = try ClientConfiguration(connection, userAgent: "martlet-bench")
        return try APITarget(name: name ?? connection.server, configuration, pid: pid, logger: logger)
    }

    private func measure(_ rows: [APIRow], _ targets: [APITarget]) async throws {
        let console = Console()
        for target in targets {
            let load = APILoad(
                target: target,
                duration: .seconds(self.seconds),
                podCount: self.pods,
                eventCount: self.events
            )
            try await load.prepare()
            for row in rows {
                do {
                    console.line("\(row.title): \(target.name): \(try await load.run(row).summary)")
                } catch {
                    console.line("\(row.title): \(target.name): failed: \(error)")
                }
            }
            await target.shutdown()
        }
    }
}
