internal import Core
internal import Linux
internal import Logging
internal import Wire

/// Recovery after a restart, a failed operation or a full disk: brings the records and the host together again.
struct RuntimeRecovery: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let images: ImageStore
    let shims: ShimTable
    let operations: SerialOperations
    let tasks: ContainerTasks
    let monitor: ExitMonitor
    let namespaces: SandboxNamespaces
    let sandboxes: SandboxManager

    /// The timeout for reconnecting to existing shims at startup.
    private static let recoveryTimeout = Duration.seconds(2)
    /// The interval for cleaning up the leftovers of failed operations.
    private static let cleaningInterval = Duration.seconds(3600)

    /// Brings the records and the host together after a start: what was half-made is undone, what runs is watched
    /// again, what has ended meanwhile is recorded.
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
            // The machine was started anew.
            self.records.sandboxes.note(record.id) { $0.isReady = false }
        }
        await self.takeUpAll()
        await self.removeOrphans()
    }

    // MARK: what ran before

    /// Goes on with all that ran before. Shims that are slow, on a busy machine or one that was suspended, may take any
    /// time: the start waits a moment for them, and goes on without them.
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
        await withTaskGroup(of: Void.self) { group in
            group.addTask { for await _ in answers {} }
            group.addTask { try? await self.context.clock.sleep(for: Self.recoveryTimeout) }
            await group.next()
            group.cancelAll()
        }
    }

    /// Goes on with a container from an earlier run, or records that it has not survived.
    private func takeUp(_ record: ContainerRecord) async {
        // In its turn: it may have been started without our having written it down, and must not be once more.
        let state = try? await self.operations.run(record.id) {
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

    /// Writes what has happened while the disk was full as soon as there is room again. Runs until cancelled.
    func keepRecords() async throws {
        var isFull = false
        while true {
            try await self.context.clock.tick(every: .seconds(5))
            do {
                if self.records.isBehind { try await BlockingWork.run { try self.records.catchUp() } }
                isFull = false
            } catch {
                if !isFull {
                    self.context.logger.error(
                        "failed to write sandbox and container records",
                        metadata: ["\(LogKey.error)": "\(error)"]
                    )
                }
                isFull = true
            }
        }
    }

    /// Takes back what could not be when it failed, such as the network of a pod whose plugin was missing. Runs until
    /// cancelled.
    func keepClean() async {
        while (try? await self.context.clock.sleep(for: Self.cleaningInterval)) != nil { await self.removeRemains() }
    }

    /// Removes sandboxes and containers that are half-made and nobody's, what those that have ended need no more, and
    /// what was left of images.
    private func removeRemains() async {
        // Until it is written how a container ended, its shim must be there to tell the next start.
        let isWritten = (try? await BlockingWork.run { try self.records.catchUp() }) != nil
        for id in self.records.containers.all.map(\.id) {
            try? await self.operations.run(id) {
                guard let record = self.records.containers[id] else { return }
                let isOrphan = self.records.sandboxes[record.sandboxID] == nil
                if isOrphan || record.state == .creating { return try await self.tasks.forget(container: id) }
                if isWritten, record.state == .exited { await self.tasks.discard(id) }
            }
        }
        for id in self.records.sandboxes.all.map(\.id) {
            try? await self.operations.run(id) {
                guard self.records.sandboxes[id]?.isComplete == false else { return }
                try await self.sandboxes.forget(sandbox: id)
            }
        }
        do {
            try await BlockingWork.run { _ = try self.images.sweep(layersInUse: self.records.layersInUse) }
        } catch {
            self.context.logger.warning("failed to clean up images", metadata: ["\(LogKey.error)": "\(error)"])
        }
    }

    /// Directories without a record are what a crash left between making the one and the other.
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
