internal import Linux
internal import RPC

/// Fills a server with keys, replaces its data with a snapshot of them, and measures the time until it serves again.
struct RestoreBench {
    /// The command `snapshot restore` for one server.
    struct Tool {
        /// The program that has the command.
        var path: String
        /// The flags with which it makes the server's data directory.
        var arguments: [String]
        var dataDirectory: String
    }

    let cluster: StoreCluster
    let keys: Int
    let valueBytes: Int

    func run() async throws -> [Reading] {
        guard let tool = self.cluster.restoration else { throw BenchError(message: "this server cannot be restored") }
        let data = RestartBench(cluster: self.cluster, keys: self.keys, valueBytes: self.valueBytes)
        try await data.fill()
        let snapshot = tool.dataDirectory + ".db"
        defer { try? Files.remove(snapshot) }
        let bytes = try await self.save(to: snapshot)
        self.cluster.processes[0].stop()
        try Files.removeTree(tool.dataDirectory)
        let start = ContinuousClock.now
        try self.restore(snapshot, with: tool)
        let restoring = ContinuousClock.now - start
        try self.cluster.processes[0].start()
        let duration = try await self.cluster.waitUntilReady(0) - start
        try await data.checkKeys()
        return [
            .time("serving again", duration), .time("snapshot restore", restoring),
            .memory("snapshot", bytes: Int(bytes)),
        ]
    }

    /// Saves a snapshot durably, so that writing it does not slow the restore. Returns its size.
    private func save(to path: String) async throws -> Int64 {
        let file = try Descriptor(path: path, [.writeOnly, .create, .exclusive])
        let client = self.cluster.target.client(0)
        for try await chunk in client.serverStream(Etcd.MaintenanceService.snapshot, Etcd.SnapshotRequest()) {
            try file.writeAll(chunk.blob)
        }
        try file.sync()
        return try file.size()
    }

    private func restore(_ snapshot: String, with tool: Tool) throws {
        let child = Child(
            path: tool.path,
            arguments: ["snapshot", "restore", snapshot] + tool.arguments,
            environment: CurrentProcess.environment,
            standard: (nil, nil, nil)
        )
        let status = try Child.wait(pid: child.start())
        guard status == 0 else {
            throw BenchError(message: "\(tool.path) snapshot restore ended with status \(status)")
        }
    }
}
