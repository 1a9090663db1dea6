internal import Linux
internal import Logging

/// The life cycle of pod sandboxes: RunPodSandbox, StopPodSandbox and RemovePodSandbox.
struct SandboxManager: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let shims: ShimTable
    let handlers: RuntimeHandlers
    let operations: KeyedLock
    let events: EventHub
    let tasks: ContainerTasks
    let monitor: ExitMonitor
    let namespaces: SandboxNamespaces
    let networks: PodNetworks
    let containers: ContainerManager

    /// Creates a pod's sandbox. A repeated call with the same metadata returns the existing sandbox.
    func runSandbox(_ config: CRI.PodSandboxConfig, handler: String) async throws -> String {
        guard self.handlers.names.contains(handler) else {
            throw RuntimeError(.notFound, "no runtime handler \(handler)")
        }
        try Self.check(config)
        let name = config.metadata
        // Identical requests are serialized, so that the second sees the result of the first.
        let turn = "sandbox \(name.namespace)/\(name.name)/\(name.uid)/\(name.attempt)"
        return try await self.operations.runToEnd(turn) {
            if let present = try await self.presentSandbox(name) { return present }
            return try await self.makeSandbox(config, handler: handler)
        }
    }

    /// Returns the ID of the sandbox that an earlier request with the same metadata created, if any.
    private func presentSandbox(_ name: CRI.PodSandboxMetadata) async throws -> String? {
        guard let found = self.records.sandboxes.first(where: { $0.config.metadata == name }) else { return nil }
        return try await self.operations.runToEnd(found.id) {
            // It may have been removed meanwhile.
            guard let present = self.records.sandboxes[found.id] else { return nil }
            guard present.isComplete else {
                // An earlier creation failed half-way, and could not be rolled back at the time.
                try await self.forget(sandbox: present.id)
                return nil
            }
            guard present.isReady else {
                throw RuntimeError(.alreadyExists, "sandbox \(name.name) exists and is not ready")
            }
            return present.id
        }
    }

    private func makeSandbox(_ config: CRI.PodSandboxConfig, handler: String) async throws -> String {
        let parent = config.linux.cgroupParent
        let id = RandomID.make()
        let record = SandboxRecord(
            id: id,
            configuration: config,
            runtimeHandler: handler,
            createdAt: self.context.now,
            cgroupParent: parent.isEmpty ? "\(self.context.configuration.cgroupParent)/\(id)" : parent
        )
        return try await self.operations.runToEnd(id) {
            try self.records.sandboxes.insert(record)
            do {
                try await self.make(record)
            } catch {
                // Whatever cannot be undone now is undone by the next request for the name, or by `removeRemains`.
                try? await self.forget(sandbox: id)
                throw error
            }
            return id
        }
    }

    private static func check(_ config: CRI.PodSandboxConfig) throws {
        let metadata = config.metadata
        guard !metadata.name.isEmpty, !metadata.namespace.isEmpty, !metadata.uid.isEmpty else {
            throw RuntimeError(.invalidArgument, "sandbox metadata lacks a name, namespace or uid")
        }
        _ = (try PodParameters.make(config), try NetworkCapabilities.make(config))
    }

    private func make(_ record: SandboxRecord) async throws {
        let id = record.id
        try Files.makeDirectories(self.context.paths.sandbox(id), mode: 0o700)
        // The shim and the scopes are made while the network is.
        async let shim: Void = self.startShim(of: record)
        async let scope: Void? = SandboxScopes(self.context)?.make(for: record)
        try await BlockingWork.run {
            try self.namespaces.make(for: record)
            guard record.slice == nil || self.context.units == nil else { return }
            let missing = self.context.host.cgroups.directories(record.cgroupParent).filter { !Files.exists($0) }
            if !missing.isEmpty { try self.records.sandboxes.update(record.id) { $0.madeGroups = missing } }
        }
        let network = try await self.networks.attach(record)
        try await self.networks.admit(record, to: network)
        _ = try await (shim, scope)
        try self.records.sandboxes.update(id) {
            $0.network = network
            $0.isComplete = true
            $0.isReady = true
        }
        self.events.publish(.containerCreatedEvent, of: id, sandbox: id)
        self.events.publish(.containerStartedEvent, of: id, sandbox: id)
        await self.monitor.watchShim(id)
    }

    private func startShim(of record: SandboxRecord) async throws {
        _ = try await self.shims.start(record.id)
        // Outside of a scope of its own, the shim would stall a shutdown under systemd, because it ignores SIGTERM.
        guard let scopes = SandboxScopes(self.context), let pid = self.shims.pid(record.id) else { return }
        try await scopes.adopt(shim: pid, of: record)
    }

    /// True if pods belong in systemd slices. The cgroups of running pods cannot move, so their driver stays in use
    /// until none is left, as after a reboot.
    var usesSystemdCgroups: Bool {
        let preference = self.context.configuration.prefersSystemdCgroups
        let running = self.records.sandboxes.all.filter { $0.isReady && !$0.config.linux.cgroupParent.isEmpty }
        guard !running.isEmpty, running.allSatisfy({ ($0.slice != nil) != preference }) else { return preference }
        self.context.logger.notice(
            "keeping the cgroup driver of the running pods until the next boot, or until all of them are stopped",
            metadata: ["driver": preference ? "cgroupfs" : "systemd"]
        )
        return !preference
    }

    // MARK: stop and remove

    /// Kills the pod's containers and releases what only running containers need: the network, shim, namespaces and
    /// mounts. The sandbox can no longer be used. An unknown ID is not an error.
    func stopSandbox(_ id: String) async throws {
        guard let id = self.records.sandboxes.id(id) else { return }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for container in self.records.containers(ofSandbox: id) {
                group.addTask {
                    try await self.containers.stopContainer(container.id, graceSeconds: 0)
                    // The shim takes down what it made for the container before it goes itself.
                    try await self.operations.runToEnd(container.id) { await self.tasks.discard(container.id) }
                }
            }
            try await group.waitForAll()
        }
        try await self.operations.runToEnd(id) {
            guard let record = self.records.sandboxes[id] else { return }
            try await BlockingWork.run(.plugins) { try self.networks.release(record) }
            self.records.sandboxes.note(id) {
                $0.isReady = false
                $0.network = nil
            }
            await self.shims.stop(id)
            try await BlockingWork.run { self.namespaces.release(id) }
            try await SandboxScopes(self.context)?.release(record)
            if record.isReady { self.events.publish(.containerStoppedEvent, of: id, sandbox: id) }
        }
    }

    /// Removes all of a sandbox: its containers, its shim, its mounts and its record. An unknown id is no error.
    func removeSandbox(_ id: String) async throws {
        guard let id = self.records.sandboxes.id(id) else { return }
        try await self.stopSandbox(id)
        for container in self.records.containers(ofSandbox: id) {
            try await self.containers.removeContainer(container.id)
        }
        try await self.operations.runToEnd(id) {
            let record = self.records.sandboxes[id]
            try await self.forget(sandbox: id)
            self.events.publish(.containerDeletedEvent, of: id, sandbox: id, record: record)
        }
    }

    /// Tears down whatever exists of a sandbox, and removes its record.
    func forget(sandbox id: String) async throws {
        try await self.unmake(id)
        try self.records.sandboxes.remove(id)
    }

    /// Tears down whatever exists of a sandbox. A failed step does not stop the others; the first failure is thrown
    /// after all steps were tried.
    func unmake(_ id: String) async throws {
        await self.shims.stop(id)
        let record = self.records.sandboxes[id]
        let network = await Self.outcome {
            guard let record else { return }
            // The scope of a complete sandbox was released when that was stopped.
            if !record.isComplete || record.isReady { try? await SandboxScopes(self.context)?.release(record) }
            try await BlockingWork.run(.plugins) { try self.networks.release(record) }
        }
        let rest = await Self.outcome {
            try await BlockingWork.run {
                self.namespaces.release(id)
                try? self.context.system.unmount(self.context.paths.networkNamespace(id))
                try? Files.remove(self.context.paths.networkNamespace(id))
                for group in record?.madeGroups ?? [] { try? self.context.system.removeCgroup(group) }
                try Files.removeTree(self.context.paths.sandbox(id))
            }
        }
        try network.get()
        try rest.get()
    }

    private static func outcome(_ step: () async throws -> Void) async -> Result<Void, any Error> {
        do {
            return .success(try await step())
        } catch {
            return .failure(error)
        }
    }
}
