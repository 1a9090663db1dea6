internal import Core
internal import Linux
internal import Logging
internal import NIOCore
internal import RPC
internal import Synchronization

/// Watches for the exits of containers and of shims, records them and publishes their events.
///
/// State: `ExitWaiters` and an atomic flag.
final class ExitMonitor: Sendable {
    private let context: RuntimeContext
    private let records: RecordStore
    private let shims: ShimTable
    private let operations: KeyedLock
    private let events: EventHub
    private let tasks: ContainerTasks
    private let exits = ExitWaiters()
    private let isRetired = Atomic(false)

    init(
        context: RuntimeContext,
        records: RecordStore,
        shims: ShimTable,
        operations: KeyedLock,
        events: EventHub,
        tasks: ContainerTasks
    ) {
        self.context = context
        self.records = records
        self.shims = shims
        self.operations = operations
        self.events = events
        self.tasks = tasks
    }

    /// Stops recording exits: the service has ended, and another in the same process may own the containers by now.
    func retire() { self.isRetired.store(true, ordering: .releasing) }

    // MARK: containers

    /// - Returns: whether the container has exited within the time.
    func waitForExit(of id: String, timeout: Duration) async -> Bool {
        await self.exits.wait(id, for: timeout) { self.records.containers[id]?.state == .exited }
    }

    /// Waits for a container's end and records it. Unstructured on purpose: it lives as long as the container, not as
    /// the request that started it.
    func watch(_ id: String, through shim: TTRPCClient) {
        Task { await self.recordExit(id, shim) }
    }

    private func recordExit(_ id: String, _ shim: TTRPCClient) async {
        repeat {
            do {
                let response = try await shim.call(ShimTask.TaskService.wait, ShimTask.WaitRequest { $0.id = id })
                let status = Int32(bitPattern: response.exitStatus)
                return await self.ended(id, status: status, time: response.exitedAt.nanoseconds)
            } catch {
                self.context.logger.debug(
                    "shim disconnected",
                    metadata: ["container.id": "\(id)", "\(LogKey.error)": "\(error)"]
                )
                try? await self.context.clock.sleep(for: .milliseconds(100))
            }
        } while await self.tasks.status(of: id) != nil
        await self.lost(id)
    }

    /// Records a container whose shim is gone as exited, with an unknown reason. Its remaining processes are killed.
    func lost(_ id: String) async {
        await self.ended(id, status: 255, time: self.context.now, reason: "Unknown")
    }

    private func ended(_ id: String, status: Int32, time: Int64, reason: String? = nil) async {
        guard !self.isRetired.load(ordering: .acquiring) else { return }
        guard let record = self.records.containers[id], record.state != .exited else { return }
        // As with containerd, the kill of any of the container's processes counts, whatever the first one exits with.
        let wasKilledForMemory =
            CgroupUsage.outOfMemoryKills(group: record.cgroup, layout: self.context.host.cgroups) > 0
        let why = reason ?? (wasKilledForMemory ? "OOMKilled" : status == 0 ? "Completed" : "Error")
        let isWritten = self.records.containers.note(id) { record in
            guard record.state != .exited else { return }
            record.state = .exited
            record.finishedAt = time
            record.exitCode = status
            record.reason = why
        }
        self.exits.report(id)
        self.events.publish(.containerStoppedEvent, of: id, sandbox: record.sandboxID)
        // Until the exit is written to disk, the shim must keep the task so that a restarted runtime can learn of it.
        guard isWritten else { return }
        // The mount, the cgroup and the OCI runtime's state are of no use any more; the writable layer stays.
        try? await self.operations.runToEnd(id) { await self.tasks.discard(id) }
    }

    /// Records a container whose program could not be executed as exited.
    /// - Returns: the error for the client, with the same message as the container's status.
    func startFailed(_ record: ContainerRecord, message: String) async -> GRPCStatus {
        let moment = self.context.now
        self.records.containers.note(record.id) {
            $0.state = .exited
            $0.finishedAt = moment
            $0.exitCode = 128
            $0.reason = "StartError"
            $0.message = message
        }
        await self.tasks.discard(record.id)
        self.exits.report(record.id)
        self.events.publish(.containerStoppedEvent, of: record.id, sandbox: record.sandboxID)
        return GRPCStatus(.unknown, message)
    }

    // MARK: sandboxes

    /// Marks a sandbox as not ready when its shim exits. A shim cannot be replaced, so the kubelet creates a new
    /// sandbox. The task is unstructured on purpose: it lives as long as the shim, not as long as the request.
    func watchShim(_ id: String) async {
        do {
            guard let contact = try await self.shims.contact(id) else { return self.becameUseless(id) }
            Task { [weak self] in
                try? await contact.closeFuture.get()
                // The connection may have broken although the shim is alive, so the shim is contacted again.
                await self?.watchShim(id)
            }
        } catch {
            // The caller was cancelled.
        }
    }

    /// Marks a sandbox as not ready, because it has lost a part that cannot be recreated.
    func becameUseless(_ id: String) {
        guard !self.isRetired.load(ordering: .acquiring), self.records.sandboxes[id]?.isReady == true else { return }
        self.records.sandboxes.note(id) { $0.isReady = false }
        self.events.publish(.containerStoppedEvent, of: id, sandbox: id)
    }
}
