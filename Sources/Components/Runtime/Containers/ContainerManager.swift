internal import Core
internal import Linux
internal import RPC

/// The life cycle of created containers: start, stop, removal and the update of resources.
struct ContainerManager: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let shims: ShimTable
    let operations: KeyedLock
    let events: EventHub
    let tasks: ContainerTasks
    let monitor: ExitMonitor

    /// Starts a created container.
    func startContainer(_ id: String) async throws {
        guard let id = self.records.containers.id(id) else {
            throw RuntimeError(.notFound, "container \(id) not found")
        }
        try await self.operations.runToEnd(id) {
            guard let record = self.records.containers[id] else {
                throw RuntimeError(.notFound, "container \(id) not found")
            }
            // A repeated call succeeds.
            if record.state == .running { return }
            guard record.state == .created else {
                throw RuntimeError(.failedPrecondition, "container \(id) is in state \(record.state.rawValue)")
            }
            guard self.records.sandboxes[record.sandboxID]?.isReady == true else {
                throw RuntimeError(.failedPrecondition, "sandbox \(record.sandboxID) is not ready")
            }
            guard record.message.isEmpty else { throw await self.monitor.startFailed(record, message: record.message) }
            let shim = try await self.shims.find(record.sandboxID)
            // The time is taken before the call, so that a container that exits at once does not end before it starts.
            let startedAt = self.context.now
            do {
                _ = try await shim.call(ShimTask.TaskService.start, ShimTask.StartRequest { $0.id = id })
            } catch let error as GRPCStatus {
                let text = "failed to start containerd task \"\(id)\": \(error.message)"
                throw await self.monitor.startFailed(
                    record,
                    message: error.code == .unknown ? text + ": unknown" : text
                )
            }
            self.records.containers.note(id) {
                $0.state = .running
                $0.startedAt = startedAt
            }
            self.events.publish(.containerStartedEvent, of: id, sandbox: record.sandboxID)
            self.monitor.watch(id, through: shim)
        }
    }

    // MARK: stop and remove

    /// Sends the stop signal, and SIGKILL after the grace period. An unknown or exited container is not an error.
    func stopContainer(_ id: String, graceSeconds: Int64) async throws {
        guard let id = self.records.containers.id(id), let record = self.records.containers[id] else { return }
        guard record.state == .running || record.state == .created else { return }
        let shim = try await self.shims.find(record.sandboxID)
        if record.state == .created {
            // The container has not started, so no process of the image could handle the stop signal.
            try await self.send(Signal.kill, to: id, through: shim)
            self.monitor.watch(id, through: shim)
        } else if graceSeconds > 0 {
            try await self.send(record.stopSignal, to: id, through: shim)
            if await self.monitor.waitForExit(of: id, timeout: .wished(seconds: graceSeconds)) { return }
        }
        try await self.send(Signal.kill, to: id, through: shim)
        if await self.monitor.waitForExit(of: id, timeout: .seconds(30)) { return }
        throw RuntimeError(.deadlineExceeded, "container \(id) did not exit after SIGKILL")
    }

    private func send(_ signal: Int32, to id: String, through shim: TTRPCClient) async throws {
        let request = ShimTask.KillRequest {
            $0.id = id
            $0.signal = UInt32(signal)
        }
        do {
            _ = try await shim.call(ShimTask.TaskService.kill, request, timeout: .seconds(10))
        } catch let error as GRPCStatus where error.code == .notFound {
            // It has ended by itself.
            return
        } catch let error as GRPCStatus where error.code == .unavailable {
            guard await self.tasks.status(of: id) == nil else { throw error }
            // The shim is gone and nothing else can report the exit, so it is recorded now.
            await self.monitor.lost(id)
        }
    }

    /// Removes a container with its writable layer, by force if it runs. An unknown id is no error.
    func removeContainer(_ id: String) async throws {
        guard let id = self.records.containers.id(id) else { return }
        try await self.stopContainer(id, graceSeconds: 0)
        try await self.operations.runToEnd(id) {
            guard let record = self.records.containers[id] else { return }
            try await self.tasks.forget(container: id)
            self.events.publish(.containerDeletedEvent, of: id, sandbox: record.sandboxID)
        }
    }

    // MARK: update

    /// Changes the limits of a running or created container.
    func updateResources(_ id: String, _ resources: CRI.LinuxContainerResources) async throws {
        guard let id = self.records.containers.id(id) else {
            throw RuntimeError(.notFound, "container \(id) not found")
        }
        try await self.operations.runToEnd(id) {
            guard let record = self.records.containers[id] else {
                throw RuntimeError(.notFound, "container \(id) not found")
            }
            guard record.state == .running || record.state == .created else {
                throw RuntimeError(.failedPrecondition, "container \(id) is in state \(record.state.rawValue)")
            }
            var resources = resources
            // The swap limit includes memory, so the kernel refuses a memory limit above it.
            if resources.memorySwapLimitInBytes == 0, record.config.linux.resources.memorySwapLimitInBytes != 0 {
                resources.memorySwapLimitInBytes = resources.memoryLimitInBytes
            }
            try await self.apply(resources, to: record)
            self.records.containers.note(id) { record in
                var config = record.config
                config.linux.resources = Self.merged(config.linux.resources, with: resources)
                record.config = config
            }
        }
    }

    private func apply(_ resources: CRI.LinuxContainerResources, to record: ContainerRecord) async throws {
        let old = record.config.linux.resources
        let cgroups = self.context.host.cgroups
        // runc remembers the limits, and would restore them with its next update.
        if Crun.matches(self.tasks.ociRuntime(of: record.id)),
            let resize = CgroupResize(from: old, to: Self.merged(old, with: resources), isUnified: cgroups.isUnified),
            try await BlockingWork.run(.common, { resize.apply(to: record.cgroup, in: cgroups) })
        {
            return
        }
        let hasQuota = old.cpuQuota > 0
        let limits = OCISpecification.Resources(resources).applicable(on: self.context.host, hasQuota: hasQuota)
        let json = try JSONFile.encode(limits)
        _ = try await self.shims.find(record.sandboxID).call(
            ShimTask.TaskService.update,
            ShimTask.UpdateTaskRequest {
                $0.id = record.id
                $0.resources = Google.AnyValue {
                    $0.typeUrl = "types.containerd.io/opencontainers/runtime-spec/1/LinuxResources"
                    $0.value = json
                }
            },
            timeout: .seconds(30)
        )
    }

    /// The resources with every field replaced that the change sets.
    private static func merged(
        _ present: CRI.LinuxContainerResources,
        with change: CRI.LinuxContainerResources
    ) -> CRI.LinuxContainerResources {
        var result = present
        for field in change.underlying.setFields { result.underlying[Int(field.number)] = field.value }
        return result
    }

    /// Recreates the log file after the kubelet has renamed it. The shim notices the new file by itself.
    func reopenLog(_ id: String) async throws {
        let record = try self.records.runningContainer(id)
        guard !record.logPath.isEmpty, let sandbox = self.records.sandboxes[record.sandboxID] else { return }
        let name = record.config.logPath
        try await BlockingWork.perform("reopen a log", for: BlockingWork.Pod(sandbox)) {
            try await TenantDirectory.with(sandbox.config.logDirectory) {
                _ = try $0.create(name, flags: .append, mode: 0o640)
            }
        }
    }
}
