internal import Linux

/// The pods and containers of a runtime that does not answer, read from its records. Nothing is written.
package struct RuntimeInventory: Sendable {
    /// The sandboxes. Those from before a reboot are not ready.
    package var sandboxes: [CRI.PodSandbox] = []
    /// The containers. Those whose processes have ended since the runtime last ran count as exited.
    package var containers: [CRI.Container] = []

    /// Takes the answers of a runtime that runs.
    package init(sandboxes: [CRI.PodSandbox], containers: [CRI.Container]) {
        self.sandboxes = sandboxes
        self.containers = containers
    }

    /// A node without root may have no cgroups to tell by.
    private static func isRunning(pidFile: String) -> Bool {
        Files.line(pidFile).flatMap { Int32($0) }.map { Files.exists("/proc/\($0)") } ?? false
    }

    /// Reads the records, and leaves out those that are damaged.
    package init(recordsOf configuration: RuntimeConfiguration) {
        let paths = RuntimePaths(configuration)
        let cgroups = try? CgroupLayout.current()
        for id in (try? Files.names(in: paths.sandboxRecords)) ?? [] {
            guard var record = try? JSONFile.read(SandboxRecord.self, at: paths.sandboxRecord(id)) else { continue }
            if !Files.exists(paths.sandbox(id)) { record.isReady = false }
            self.sandboxes.append(
                CRI.PodSandbox {
                    $0.id = id
                    $0.metadata = record.config.metadata
                    $0.state = record.state
                }
            )
        }
        for id in (try? Files.names(in: paths.containerRecords)) ?? [] {
            guard let record = try? JSONFile.read(ContainerRecord.self, at: paths.containerRecord(id)) else { continue }
            let groups = cgroups?.directories(record.cgroup) ?? []
            let isAlive =
                groups.isEmpty
                ? Self.isRunning(pidFile: paths.pidFile(id))
                : groups.contains { Files.line("\($0)/cgroup.procs")?.isEmpty == false }
            self.containers.append(
                CRI.Container {
                    $0.id = id
                    $0.podSandboxId = record.sandboxID
                    $0.metadata = record.config.metadata
                    $0.state = isAlive && record.state == .running ? .containerRunning : .containerExited
                }
            )
        }
    }
}
