internal import Core
internal import Linux
internal import RPC
internal import Wire

/// The shims' tasks that stand for containers: created from a bundle, asked for their state, and taken down.
struct ContainerTasks: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let shims: ShimTable
    let handlers: RuntimeHandlers

    /// Creates the task of a container whose bundle is ready.
    /// - Returns: the message with which its start is to fail; empty when it can start.
    func create(_ id: String, in sandbox: SandboxRecord, root: ContainerdTypes.Mount, streams: AddedProcess.Streams)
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
            $0.options = self.shimOptions(sandbox)
        }
        do {
            _ = try await shim.call(ShimTask.TaskService.create, task)
            return ""
        } catch let error as GRPCStatus where error.code == .unknown {
            // Such as a command that does not exist. As with containerd the container is there, and its start fails:
            // restart policies and Jobs count ends, not attempts to create.
            return "failed to create containerd task: failed to create shim task: \(error.message): unknown"
        }
    }

    private func shimOptions(_ sandbox: SandboxRecord) -> Google.AnyValue {
        Google.AnyValue {
            $0.typeUrl = "containerd.runc.v1.Options"
            $0.value =
                RuncOptions.Options {
                    $0.binaryName = self.ociRuntime(of: sandbox)
                    $0.root = self.context.paths.ociState
                }.protobuf()
        }
    }

    /// The OCI runtime's program for a sandbox's containers.
    private func ociRuntime(of sandbox: SandboxRecord?) -> String {
        self.handlers.program(sandbox?.runtimeHandler ?? "")
    }

    /// A container's state as its shim knows it; nil when that is gone, or has never heard of it. A shim that is slow,
    /// on a busy machine or one that was suspended, or that cannot be reached for want of descriptors, is asked again:
    /// its container must not be ended for that.
    func status(of id: String) async -> ContainerdTask.Status? {
        while let record = self.records.containers[id], record.state != .exited {
            do {
                return try await self.shims.state(of: record).status
            } catch let error as GRPCStatus where error.code == .deadlineExceeded {
                continue
            } catch let error as GRPCStatus where error.code == .unavailable {
                if await self.shims.isGone(record.sandboxID) { return nil }
            } catch is CancellationError {
                // Whoever asks has given up: that says nothing about the container.
                return .unknown
            } catch {
                return nil
            }
        }
        return nil
    }

    /// Takes down a container, whatever of it is there, and removes its record with its files.
    func forget(container id: String) async throws {
        await self.discard(id)
        try await BlockingWork.run { try self.records.containers.remove(id) }
    }

    /// Takes down what of a container is outside its record: its task, mount, cgroup and bundle. Each step stands
    /// alone, so that one that fails keeps none from running; after a crash some of it may be half-made.
    func discard(_ id: String) async {
        guard let record = self.records.containers[id] else { return }
        let bundle = self.context.paths.bundle(id)
        guard Files.exists(bundle) else { return }
        try? await self.deleteTask(record)
        let root = "\(self.context.paths.ociState)/\(ShimTable.namespace)"
        let arguments = ["--root", root, "delete", "--force", id]
        let child = Child(
            path: self.ociRuntime(of: self.records.sandboxes[record.sandboxID]),
            arguments: arguments,
            environment: ["PATH=/usr/sbin:/usr/bin:/sbin:/bin"]
        )
        try? await BlockingWork.run {
            ContainerIO(context: self.context).releaseLog(id)
            // The shim was gone, or could not do it.
            if Files.exists("\(root)/\(id)") { _ = try? child.run(silenceMilliseconds: 30_000) }
            // A shim that was killed leaves its sockets.
            try? Files.remove(self.context.paths.attachSocket(id))
            for directory in self.context.host.cgroups.directories(record.cgroup) {
                try? self.context.system.removeCgroup(directory)
            }
            try self.removeBundle(id)
        }
    }

    /// Takes off what is mounted in a container's bundle, and removes it. Blocks.
    func removeBundle(_ id: String) throws {
        let bundle = self.context.paths.bundle(id)
        for path in [bundle + "/rootfs"] + HostMounts.present(in: bundle) { try? self.context.system.unmount(path) }
        try Files.removeTree(bundle)
    }

    /// Ends what may run of a task, then has its shim forget it.
    private func deleteTask(_ record: ContainerRecord) async throws {
        let shim = try await self.shims.find(record.sandboxID)
        if record.state != .exited { try await self.endTask(record, shim) }
        let request = ShimTask.DeleteRequest { $0.id = record.id }
        _ = try await shim.call(ShimTask.TaskService.delete, request, timeout: .seconds(30))
    }

    private func endTask(_ record: ContainerRecord, _ shim: TTRPCClient) async throws {
        var status = try await self.shims.state(of: record).status
        // A runtime that was killed may have left the shim at work on the creation.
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
