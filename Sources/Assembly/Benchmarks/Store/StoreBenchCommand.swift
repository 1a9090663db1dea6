internal import ArgumentParser
internal import Core
internal import Supervision
internal import Transport

/// `martlet-bench store`: how fast a server of etcd's API is and what it costs.
struct StoreBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "store",
        abstract: "Measure a server of etcd's API; without endpoints, this store beside Debian's etcd."
    )

    @OptionGroup var comparison: ComparisonOptions
    @Option(help: "The servers, as host:port separated by commas.") var endpoints: String?
    @Option(help: "Numbers of clients that put.") var clients = "1,100,1000"
    @Option(help: "Sizes of the values that are put, in bytes.") var valueSize = "256,4096"
    @Option(help: "PIDs of the servers, to report their resource usage.") var pid = ""
    @Option(help: "CA bundle for verifying the servers' certificates.") var cacert: String?
    @Option(help: "Client certificate file.") var cert: String?
    @Option(help: "Private key for --cert.") var key: String?
    @Option(help: "Seconds for each row.") var seconds = 5.0
    @Option(help: "Number of keys in the row restart; a tenth as many with large values, a quarter for restore.")
    var restartKeys = 1_000_000
    @Option(help: "Number of times the leader is killed.") var failovers = 3
    @Option(help: "Maximum requests per row; the time limit still applies.") var requests: Int?

    func validate() throws {
        guard !Self.numbers(self.clients).isEmpty, !Self.numbers(self.valueSize).isEmpty, self.seconds > 0,
            self.restartKeys >= 10, self.failovers > 0
        else {
            throw ValidationError("clients, value sizes, seconds, keys and failovers are positive numbers")
        }
        guard self.endpoints == nil || self.comparison.former == nil else {
            throw ValidationError("--endpoints and --former exclude each other")
        }
    }

    func run() async throws {
        let allRows = StoreRow.all(clients: Self.numbers(self.clients), valueBytes: Self.numbers(self.valueSize))
        let allScenarios: [StoreScenario] = [
            .failover(rounds: self.failovers),
            .restart(keys: self.restartKeys / 10, valueBytes: 4_096), .restart(keys: self.restartKeys, valueBytes: 64),
            // By default the snapshot has about 1 GiB.
            .restore(keys: self.restartKeys / 4, valueBytes: 3_800),
        ]
        let names = try self.comparison.choose(from: allRows.map(\.name) + allScenarios.map(\.name), name: \.self)
        let rows = allRows.filter { names.contains($0.name) }
        let scenarios = allScenarios.filter { names.contains($0.name) }
        let contenders = self.endpoints == nil ? [.etcd] + self.comparison.builds : [.other]
        try await self.comparison.record { recorder in
            for order in self.comparison.orders(of: contenders, defaultRounds: 1) {
                if let endpoints {
                    let target = try self.target(endpoints)
                    // The setup of external servers is given, so the single-server rows apply, and those of that setup.
                    let sensible = rows.filter { $0.setup == .single || $0.setup == target.setup }
                    try await self.measure(sensible, on: [(.other, target)], recorder)
                    await target.shutdown()
                } else {
                    try await self.round(of: order, rows: rows, scenarios: scenarios, recorder)
                }
            }
        }
    }

    /// Measures on new servers, since the writes of several rounds would exceed their quotas.
    private func round(of order: [Contender], rows: [StoreRow], scenarios: [StoreScenario], _ recorder: ResultRecorder)
        async throws
    {
        let servers = try StoreServers()
        try await withCleanup(servers.remove) {
            for setup in StoreSetup.allCases where rows.contains(where: { $0.setup == setup }) {
                var clusters: [StoreCluster] = []
                for contender in order {
                    clusters.append(try await servers.start(martlet: self.comparison.program(of: contender), setup))
                }
                let targets = Array(zip(order, clusters.map(\.target)))
                try await self.measure(rows.filter { $0.setup == setup }, on: targets, recorder)
                for cluster in clusters { await cluster.stop() }
            }
            // Only one contender runs at a time, so that they do not disturb each other.
            for scenario in scenarios {
                for contender in order {
                    let cluster = try await servers.start(
                        martlet: self.comparison.program(of: contender),
                        scenario.setup
                    )
                    try await recorder.record(scenario.title, of: contender) { try await scenario.run(cluster) }
                    await cluster.stop()
                }
            }
        }
    }

    /// Measures each row on all targets before the next, so that whatever slows the machine slows all of them.
    private func measure(_ rows: [StoreRow], on targets: [(Contender, StoreTarget)], _ recorder: ResultRecorder)
        async throws
    {
        let loads = targets.map {
            ($0, StoreLoad(target: $1, duration: .seconds(self.seconds), operationsMax: self.requests))
        }
        if rows.contains(where: \.readsStored) {
            for (_, load) in loads { try await load.prepare() }
        }
        for row in rows {
            for (contender, load) in loads {
                try await recorder.record(row.title, of: contender) { try await load.run(row) }
            }
        }
    }

    private func target(_ endpoints: String) throws -> StoreTarget {
        var tls: TLSClientConfiguration?
        if let cacert {
            tls = TLSClientConfiguration(
                trust: .authorities(pem: try RequiredFile.read(cacert, flag: "--cacert")),
                certificateChainPEM: try self.cert.map { try RequiredFile.read($0, flag: "--cert") },
                privateKeyPEM: try self.key.map { try RequiredFile.read($0, flag: "--key") }
            )
        }
        return try StoreTarget(
            endpoints: try Self.words(endpoints).map { try HTTPURL(flag: "http://" + $0).endpoint },
            pids: Self.words(self.pid).compactMap { Int32($0) },
            tls: tls
        )
    }

    private static func words(_ text: String) -> [String] {
        text.split { $0 == "," || $0.isWhitespace }.map(String.init)
    }

    private static func numbers(_ text: String) -> [Int] {
        self.words(text).compactMap { Int($0) }.filter { $0 > 0 }
    }
}
