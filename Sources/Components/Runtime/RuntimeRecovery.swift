internal import Core
internal import Linux
internal import Logging
internal import Logs

/// Reconciles the records with the host after a restart, a failed operation or a full disk.
struct RuntimeRecovery: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let images: ImageStore
    let shims: ShimTable
    let operations: KeyedLock
    let tasks: ContainerTasks
    let monitor: ExitMonitor
    let namespaces: SandboxNamespaces
    let sandboxes: SandboxManager

    /// The timeout for reconnecting to existing shims at startup.
    private static let recoveryTimeout = Duration.seconds(2)
    /// The interval for cleaning up the leftovers of failed operations.
    private static let cleaningInterval = Duration.seconds(3600)

    /// Recovers at startup: removes what is incomplete, watches running containers again, and records the exits that
    /// happened in the meantime.
    func recover() async {
        do {
            if self.context.host.hasAppArmor { try await BlockingWork.run { try AppArmorDefault.load() } }
        } catch {
            self.context.logger.warning(
                "failed to load default AppArmor profile",
                metadata: ["\(LogKey.error)": "\(error)"]
            )
        }
        await self.removeRemains()
        for record in self.records.sandboxes.all where record.isReady && !self.namespaces.isPinned(record) {
            // The machine was rebooted.
            self.records.sandboxes.note(record.id) { $0.isReady = false }
        }
        await self.takeUpAll()
        await self.removeOrphans()
    }

    // MARK: what ran before

    /// Resumes watching the shims and containers of an earlier run. On a busy or suspended machine a shim may take any
    /// time to answer, so startup waits only for `recoveryTimeout`.
    private func takeUpAll() async {
        let (answers, door) = AsyncStream<Void>.makeStream()
        // Unstructured on purpose: it outlives the wait.
        Task {
            await withDiscardingTaskGroup { group in
                for record in self.records.sandboxes.all where record.isReady {
                    group.addTask { await self.monitor.watchShim(record.id) }
                }
                for record in self.records.containers.all where record.state != .exited {
                    group.addTask { await self.takeUp(record) }
                }
            }
            door.finish()
        }
        _ = try? await self.context.clock.withTimeout(Self.recoveryTimeout) { for await _ in answers {} }
    }

    /// Resumes watching a container of an earlier run, or records that it was lost.
    private func takeUp(_ record: ContainerRecord) async {
        // This is serialized with other operations: the container may have started without that being recorded, and
        // must not be started again.
        let state = try? await self.operations.runToEnd(record.id) {
            let state = await self.tasks.status(of: record.id)
            if record.state == .created, state == .running {
                self.records.containers.note(record.id) {
                    $0.state = .running
                    $0.startedAt = self.context.now
                }
            }
            return state
        }
        guard let state, let shim = try? await self.shims.find(record.sandboxID) else {
            self.context.logger.debug("failed to recover container task", metadata: ["container.id": "\(record.id)"])
            return await self.monitor.lost(record.id)
        }
        if state != .created { self.monitor.watch(record.id, through: shim) }
    }

    // MARK: what failures have left

    /// Writes the records that a full disk kept from being written, as soon as there is space. Runs until cancelled.
    func keepRecords() async throws {
        while true {
            try await self.context.clock.tick(every: .seconds(5))
            do {
                if self.records.isBehind { try await BlockingWork.run { try self.records.catchUp() } }
                self.context.logger.succeeded(to: "write sandbox and container records")
            } catch {
                self.context.logger.failed(
                    to: "write sandbox and container records",
                    cause: error,
                    level: .error,
                    logAfter: .zero
                )
            }
        }
    }

    /// Periodically retries failed rollbacks, such as that of a pod's network whose CNI plugin was missing. Runs until
    /// cancelled.
    func keepClean() async {
        while (try? await self.context.clock.sleep(for: Self.cleaningInterval)) != nil { await self.removeRemains() }
    }

    /// Removes incomplete sandboxes, incomplete and orphaned containers, the tasks of exited containers, and the
    /// leftovers of image pulls. Repairs damaged images.
    private func removeRemains() async {
        // Until an exit is written to disk, the shim must keep the task so that a restarted runtime can learn of it.
        let isWritten = (try? await BlockingWork.run { try self.records.catchUp() }) != nil
        for id in self.records.containers.all.map(\.id) {
            try? await self.operations.runToEnd(id) {
                guard let record = self.records.containers[id] else { return }
                let isOrphan = self.records.sandboxes[record.sandboxID] == nil
                if isOrphan || record.state == .creating { return try await self.tasks.forget(container: id) }
                if isWritten, record.state == .exited { await self.tasks.discard(id) }
            }
        }
        for id in self.records.sandboxes.all.map(\.id) {
            try? await self.operations.runToEnd(id) {
                guard self.records.sandboxes[id]?.isComplete == false else { return }
                try await self.sandboxes.forget(sandbox: id)
            }
        }
        do {
            try await BlockingWork.run { try self.images.repair() }
        } catch {
            self.context.logger.warning("failed to repair images", metadata: ["\(LogKey.error)": "\(error)"])
        }
        do {
            try await BlockingWork.run { _ = try self.images.sweep(layersInUse: self.records.layersInUse) }
        } catch {
            self.context.logger.warning("failed to clean up images", metadata: ["\(LogKey.error)": "\(error)"])
        }
    }

    /// Removes directories that have no record. A crash between creating the two leaves them behind.
    private func removeOrphans() async {
        for id in (try? Files.names(in: self.context.paths.bundles)) ?? [] where self.records.containers[id] == nil {
            try? self.tasks.removeBundle(id)
        }
        for id in (try? Files.names(in: self.context.paths.sandboxes)) ?? [] where self.records.sandboxes[id] == nil {
            try? await self.sandboxes.unmake(id)
        }
        for id in (try? Files.names(in: self.context.paths.containerRecords)) ?? []
        where self.records.containers[id] == nil {
            try? Files.removeTree(self.context.paths.containerFiles(id))
        }
        for id in (try? Files.names(in: self.context.paths.sandboxRecords)) ?? []
        where self.records.sandboxes[id] == nil {
            try? Files.removeTree("\(self.context.paths.sandboxRecords)/\(id)")
        }
    }
}
