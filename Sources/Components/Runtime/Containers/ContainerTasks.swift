internal import Core
internal import Linux
internal import RPC

/// The shims' tasks that stand for containers: created from a bundle, asked for their state, and taken down.
struct ContainerTasks: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let shims: ShimTable
    let handlers: RuntimeHandlers

    /// Creates the task of a container whose bundle is ready.
    /// - Returns: the message with which its start is to fail; empty when it can start.
    func create(
        _ id: String,
        in sandbox: SandboxRecord,
        ociRuntime: String,
        root: ContainerdTypes.Mount,
        streams: AddedProcess.Streams
    )
        async throws -> String
    {
        let shim = try await self.shims.start(sandbox.id)
        let task = ShimTask.CreateTaskRequest {
            $0.id = id
            $0.bundle = self.context.paths.bundle(id)
            $0.rootfs = [root]
            $0.terminal = streams.terminal
            $0.stdin = streams.input
            $0.stdout = streams.output
            $0.stderr = streams.error
            $0.options = self.shimOptions(ociRuntime)
        }
        do {
            _ = try await shim.call(ShimTask.TaskService.create, task)
            return ""
        } catch let error as GRPCStatus where error.code == .unknown {
            // An example is a command that does not exist. As with containerd, the container is created and its start
            // fails, because restart policies and Jobs count exits, not failed creations.
            return "failed to create containerd task: failed to create shim task: \(error.message): unknown"
        }
    }

    private func shimOptions(_ ociRuntime: String) -> Google.AnyValue {
        Google.AnyValue {
            $0.typeUrl = "containerd.runc.v1.Options"
            $0.value =
                RuncOptions.Options {
                    $0.binaryName = ociRuntime
                    $0.root = self.context.paths.ociState
                }.protobuf()
        }
    }

    /// The OCI runtime that made a container, which shims note in the bundle.
    func ociRuntime(of id: String) -> String {
        let noted = Files.line(self.context.paths.bundle(id) + "/runtime")?.split(separator: "\n").first
        return noted.map(String.init) ?? self.handlers.choice.fallback
    }

    /// Has the OCI runtime delete a container. Blocks.
    private func deleteWithoutShim(_ id: String) {
        let child = Child(
            path: self.ociRuntime(of: id),
            arguments: ["--root", Files.parent(self.context.paths.ociState(of: id)), "delete", "--force", id],
            environment: ["PATH=/usr/sbin:/usr/bin:/sbin:/bin"]
        )
        _ = try? child.run(silenceMilliseconds: 30_000)
    }

    /// Returns a container's state from its shim; nil if the shim is gone or does not know the container. The call is
    /// retried if the shim is slow (on a busy or suspended machine) or unreachable for lack of descriptors, because
    /// that is no reason to kill the container.
    func status(of id: String) async -> ContainerdTask.Status? {
        while let record = self.records.containers[id], record.state != .exited {
            do {
                return try await self.shims.state(of: record).status
            } catch let error as GRPCStatus where error.code == .deadlineExceeded {
                continue
            } catch let error as GRPCStatus where error.code == .unavailable {
                if await self.shims.isGone(record.sandboxID) { return nil }
            } catch is CancellationError {
                // The caller was cancelled, which says nothing about the container.
                return .unknown
            } catch {
                return nil
            }
        }
        return nil
    }

    /// Tears down whatever exists of a container, and removes its record and its files.
    func forget(container id: String) async throws {
        await self.discard(id)
        try await BlockingWork.run { try self.records.containers.remove(id) }
    }

    /// Tears down a container's task, mount, cgroup and bundle, but keeps its record. A failed step does not stop the
    /// others, because after a crash some of these may be incomplete.
    func discard(_ id: String) async {
        guard let record = self.records.containers[id] else { return }
        let bundle = self.context.paths.bundle(id)
        guard Files.exists(bundle) else { return }
        try? await self.deleteTask(record)
        await BlockingWork.perform("remove a container", for: BlockingWork.Pod(record)) {
            _ = try? await BlockingWork.run { try self.removeRemains(of: record) }
        }
    }

    /// Removes what is left of a container whose task was deleted. Blocks.
    private func removeRemains(of record: ContainerRecord) throws {
        let id = record.id
        ContainerIO(context: self.context).releaseLog(id)
        // The container's state is still there if the shim was gone or failed to delete it.
        if Files.exists(self.context.paths.ociState(of: id)) { self.deleteWithoutShim(id) }
        // A shim that was killed leaves its sockets.
        try? Files.remove(self.context.paths.attachSocket(id))
        for directory in self.context.host.cgroups.directories(record.cgroup) {
            try? self.context.system.removeCgroup(directory)
        }
        try self.removeBundle(id)
    }

    /// Unmounts everything in a container's bundle, and removes the bundle. Blocks.
    func removeBundle(_ id: String) throws {
        let bundle = self.context.paths.bundle(id)
        for path in [bundle + "/rootfs"] + HostMounts.present(in: bundle) { try? self.context.system.unmount(path) }
        try Files.removeTree(bundle)
    }

    /// Kills a task's remaining processes, then deletes the task from its shim.
    private func deleteTask(_ record: ContainerRecord) async throws {
        let shim = try await self.shims.find(record.sandboxID)
        if record.state != .exited { try await self.endTask(record, shim) }
        let request = ShimTask.DeleteRequest { $0.id = record.id }
        _ = try await shim.call(ShimTask.TaskService.delete, request, timeout: .seconds(30))
    }

    private func endTask(_ record: ContainerRecord, _ shim: TTRPCClient) async throws {
        var status = try await self.shims.state(of: record).status
        // If the runtime was killed, the shim may still be creating the task.
        for _ in 0..<200 where status == .unknown {
            try await self.context.clock.sleep(for: .milliseconds(50))
            status = try await self.shims.state(of: record).status
        }
        guard status == .created || status == .running else { return }
        let kill = ShimTask.KillRequest {
            $0.id = record.id
            $0.signal = UInt32(Signal.kill)
        }
        _ = try? await shim.call(ShimTask.TaskService.kill, kill, timeout: .seconds(10))
        let wait = ShimTask.WaitRequest { $0.id = record.id }
        _ = try await shim.call(ShimTask.TaskService.wait, wait, timeout: .seconds(30))
    }
}

extension ShimTable {
    /// The state of a container's task.
    nonisolated func state(of record: ContainerRecord, timeout: Duration = .seconds(10)) async throws
        -> ShimTask.StateResponse
    {
        let request = ShimTask.StateRequest { $0.id = record.id }
        return try await self.find(record.sandboxID).call(ShimTask.TaskService.state, request, timeout: timeout)
    }
}
