internal import Core
internal import Glibc
internal import Linux
internal import Logging

/// Runs a cluster in this process until it is told to end.
struct ForegroundCluster {
    let options: ClusterOptions
    let console: Console
    let logger: Logger
    /// The file descriptor for reporting readiness, if anybody waits for it.
    let report: Descriptor?

    func run() async throws {
        let layout = ClusterLayout(self.options)
        guard let lock = try ProcessLock(path: layout.pidFile) else {
            throw BootstrapError(.process, "another process has begun to run this cluster")
        }
        OOMProtection.apply()
        SystemCgroup.join(self.options.systemCgroupName)
        self.console.line("Starting a cluster on \(self.options.nodeName) (\(self.options.nodeAddress))")
        let cluster = try await Cluster(self.options, console: self.console, logger: self.logger)
        try await ComponentRun.untilSignalled {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addPart("log rotation") { try await LogRotation(path: layout.logFile).run() }
                group.addPart("cluster") {
                    try await cluster.run {
                        self.console.line(
                            "Ready after \(self.console.elapsed): export KUBECONFIG=\(self.options.kubeconfigPath)"
                        )
                        if let report = self.report { ReadyReport.send(to: report) }
                    }
                }
                try await group.next()
            }
        }
        self.console.line("Stopped. Containers go on running; `martlet stop --all` stops them.")
        withExtendedLifetime(lock) {}
    }
}
