internal import Core
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Synchronization

/// Stages a volume for its first pod, and unstages it in the background after its last one, so that no pod waits for
/// a driver that fails or hangs.
///
/// State: `Mutex`.
final class CSIStaging: Sendable {
    private struct State {
        /// The staging paths that a driver has confirmed to this kubelet. Any other is staged again for a new pod.
        var confirmed: Set<String> = []
        /// The staging paths that a task is unstaging, or will try again.
        var unstaging: Set<String> = []
    }

    private static let backoff = Backoff(first: .milliseconds(500), max: .seconds(122))
    private static let scanInterval = Duration.seconds(60)

    private let drivers: CSIDrivers
    private let system: any SystemCalls
    private let paths: CSIPaths
    /// The lock under which pods record and mount a volume.
    private let lock: KeyedLock
    private let state = Mutex(State())
    private let wakeup = WakeupSignal()

    init(drivers: CSIDrivers, system: any SystemCalls, paths: CSIPaths, lock: KeyedLock) {
        self.drivers = drivers
        self.system = system
        self.paths = paths
        self.lock = lock
    }

    /// Records a volume and has `call` stage it, unless it is known to be staged. The caller holds the volume's lock.
    func stage(_ volume: StagedVolume, call: () async throws -> Void) async throws {
        guard !self.state.withLock({ $0.confirmed.contains(volume.path) }) else { return }
        let isNew = try await FileThreads.run { try volume.save(in: self.paths) }
        do {
            try await FileThreads.run { try self.paths.makeSharedDirectory(volume.path) }
            try await call()
        } catch let error where isNew && (error as? CRIError)?.isUncertain != true {
            // If the driver has left something behind, the record stays, and the volume is unstaged later.
            try? await FileThreads.run { try volume.remove(self.system) }
            throw error
        }
        self.state.withLock { _ = $0.confirmed.insert(volume.path) }
    }

    /// Takes over a volume whose record a pod is about to remove. The caller holds the volume's lock.
    func release(_ volume: StagedVolume, removeRecord: () async throws -> Void) async throws {
        // Earlier versions recorded a staged volume only with its pods.
        try await FileThreads.run { if try volume.hasPath() { try volume.save(in: self.paths) } }
        try await removeRecord()
        self.wakeup.signal()
    }

    /// Unstages the volumes that no pod uses, also those of an earlier kubelet, until cancelled.
    /// - Parameter didUnstage: called when a volume can be detached.
    func run(clock: any WallClock, logger: Logger, didUnstage: @escaping @Sendable () -> Void) async {
        await withDiscardingTaskGroup { group in
            while !Task.isCancelled {
                for volume in await self.unused(logger)
                where self.state.withLock({ $0.unstaging.insert(volume.path).inserted }) {
                    group.addTask {
                        await self.unstageWithRetries(volume, clock: clock, logger: logger)
                        didUnstage()
                        self.state.withLock { _ = $0.unstaging.remove(volume.path) }
                        // A pod may have come and gone since the task last looked.
                        self.wakeup.signal()
                    }
                }
                await self.wakeup.wait(orTickEvery: Self.scanInterval, on: clock)
            }
        }
    }

    private func unused(_ logger: Logger) async -> [StagedVolume] {
        do {
            let volumes = try await FileThreads.run { () throws -> [StagedVolume] in
                // The node's status reports the records that cannot be read.
                let staged = try StagedVolume.all(in: self.paths).compactMap { try? $0.get() }
                guard !staged.isEmpty else { return [] }
                let used = Set(try CSIRecord.all(below: self.paths.root).map(\.staging))
                return staged.filter { !used.contains($0.path) }
            }
            logger.succeeded(to: "list staged volumes")
            return volumes
        } catch {
            logger.failed(to: "list staged volumes", cause: error)
            return []
        }
    }

    private func unstageWithRetries(_ volume: StagedVolume, clock: any WallClock, logger: Logger) async {
        var backoff = Self.backoff
        repeat {
            do {
                try await self.lock.with(CSIRecord.lockKey(driver: volume.driver, handle: volume.handle)) {
                    try await self.unstageUnlessUsed(volume)
                }
                return logger.succeeded(to: "unstage volume", volume.name)
            } catch {
                logger.failed(to: "unstage volume", volume.name, cause: error)
            }
        } while (try? await clock.sleep(for: backoff.next())) != nil
    }

    private func unstageUnlessUsed(_ volume: StagedVolume) async throws {
        let records = try await FileThreads.run { try CSIRecord.all(below: self.paths.root, requiring: volume.name) }
        guard !records.contains(where: { $0.staging == volume.path }) else { return }
        // Even a call that fails may undo a part of the staging.
        self.state.withLock { _ = $0.confirmed.remove(volume.path) }
        try await self.drivers.driver(volume.driver).client.unstage(volume: volume.handle, at: volume.path)
        try await FileThreads.run { try volume.remove(self.system) }
    }
}
