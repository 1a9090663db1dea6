internal import Blocking
internal import Core
internal import Linux
internal import Logging
internal import Logs
internal import VolumeCopies

/// Erases the kept copies of deleted volumes when their time is up, and earlier while the disk is short of space.
///
/// It asks the API before each erasure, since a restored cluster may have the volume again. Without an answer, the copy
/// stays. One sweep runs at a time.
struct KeptVolumeSweeper: Sendable {
    private static let countMax = 1000
    /// The interval at which the free space is checked while copies are kept.
    private static let checkInterval = Duration.seconds(5)
    /// The number of those checks after which the retention is asked for again, and the copies' ages are read.
    private static let checksPerExpiry = 12

    let shelves: VolumeShelves
    let operations: VolumeOperations
    let configuration: LocalVolumeDriver.Configuration
    let turns: KeyedLock
    let logger: Logger

    private var path: String { self.shelves.directory(of: .kept) }
    private var clock: any WallClock { self.shelves.store.clock }

    /// Sweeps until cancelled. It sleeps while nothing is kept, and `deletions` wakes it.
    func run(wokenBy deletions: AsyncStream<Void>) async throws {
        for await _ in deletions {
            var retention: Duration?
            var swept: [String]?
            for round in 0... {
                let names = try await BlockingWork.run { try? Files.names(in: self.path) }
                guard let names else { break }
                let isDue = round % Self.checksPerExpiry == 0
                if isDue { retention = (try? await self.configuration.retention()) ?? retention }
                do {
                    // The names cost less to read than the records.
                    if isDue || names != swept { try await self.expire(retention: retention) }
                    swept = names
                    if try await !self.isLeftToKubelet() { try await self.makeRoom() }
                    self.logger.succeeded(to: "erase deleted volumes")
                } catch {
                    self.logger.failed(to: "erase deleted volumes", cause: error, logAfter: .seconds(60))
                }
                try await self.clock.sleep(for: Self.checkInterval)
            }
        }
    }

    /// Erases the copies that are too old or too many.
    /// - Parameter retention: nil while it is unknown.
    func expire(retention: Duration?) async throws {
        let oldest = retention.map { self.clock.now().secondsSinceEpoch.plus(-$0.components.seconds) } ?? .min
        try await self.turns.with("") {
            var remaining: [VolumeCopy] = []
            for copy in try await self.kept() {
                guard copy.changed <= oldest, try await self.erase(copy) else {
                    remaining.append(copy)
                    continue
                }
            }
            try await self.displace(remaining.map { ($0, 1) }) { $0 > Self.countMax }
            try await BlockingWork.run {
                try DisplacedVolumes.forget(before: oldest, in: self.path)
                self.shelves.removeIfEmpty(.kept)
            }
        }
    }

    /// Erases copies until the disk is no longer short of space.
    /// - Parameter needed: the bytes for which there must be room, too. If there cannot be, nothing is erased.
    func makeRoom(for needed: Int64 = 0) async throws {
        let keepsAny = try await BlockingWork.run { Files.exists(self.path) }
        guard keepsAny, try await self.isShort(needing: needed) else { return }
        try await self.turns.with("") {
            // Asking is quicker than weighing, and fails at once while the API is away.
            var erasable: [VolumeCopy] = []
            for copy in try await self.kept() where try await self.configuration.mayErase(copy.volume) {
                erasable.append(copy)
            }
            let weighed = try await BlockingWork.run { [erasable] in
                try erasable.map { ($0, try self.shelves.usedBytes(of: $0)) }
            }
            let free = try await BlockingWork.run { try self.shelves.store.usage(afterAdding: 0).availableBytes }
            guard weighed.reduce(Int64(clamping: free), { $0.plus($1.1) }) >= needed else { return }
            try await self.displace(weighed) { _ in try await self.isShort(needing: needed) }
        }
    }

    /// Makes room for a new volume, unless its copying has begun.
    func makeRoom(for item: VolumeStoreItem, copying source: VolumeStoreItem?) async throws {
        let needed = try await BlockingWork.run { () -> Int64? in
            guard Files.exists(self.path), !Files.exists(item.directory) else { return nil }
            return source.map { DirectoryUsage.of($0.data).bytes } ?? 0
        }
        if let needed { try await self.makeRoom(for: needed) }
    }

    /// The kubelet asks for room on its own disk, once it has removed unused images. A full disk cannot wait.
    private func isLeftToKubelet() async throws -> Bool {
        try await BlockingWork.run {
            let disks = [self.path, Files.parent(self.configuration.socket)].map { Files.identity(of: $0)?.device }
            return try disks[0] == disks[1] && !self.shelves.store.usage(afterAdding: 0).isFull
        }
    }

    private func isShort(needing bytes: Int64) async throws -> Bool {
        let disk = try await BlockingWork.run { try self.shelves.store.usage(afterAdding: bytes) }
        return disk.isFull || self.configuration.isDiskShort(disk)
    }

    /// Returns the kept copies, the oldest first. One whose record is damaged is left to a person.
    private func kept() async throws -> [VolumeCopy] {
        let copies = try await BlockingWork.run { try self.shelves.copies(at: .kept) }
        return copies.filter { $0.generation != VolumeCopy.unknownGeneration }
            .sorted { ($0.changed, $0.volume) < ($1.changed, $1.volume) }
    }

    /// Erases the oldest copy of the namespace that keeps the most, so that one tenant cannot displace the others'.
    /// - Parameter isNeeded: gets the number of copies, and returns true while another has to go.
    private func displace(_ copies: [(copy: VolumeCopy, weight: Int64)], while isNeeded: (Int) async throws -> Bool)
        async throws
    {
        var weighed = copies
        while try await isNeeded(weighed.count) {
            let totals = Dictionary(weighed.map { ($0.copy.owner.namespace, $0.weight) }) { $0.plus($1) }
            let most = totals.values.max()
            guard let index = weighed.firstIndex(where: { totals[$0.copy.owner.namespace] == most }) else { return }
            let copy = weighed.remove(at: index).copy
            guard try await self.erase(copy) else { continue }
            try await BlockingWork.run { self.noteDisplacement(of: copy) }
        }
    }

    /// Records that a copy was erased before its time, so that `status` and `undo` can say why it is gone. It blocks.
    func noteDisplacement(of copy: VolumeCopy) {
        self.logger.notice("erased a deleted volume to make room", metadata: ["claim": "\(copy.owner.claim)"])
        // The disk may still be too full for this note.
        try? DisplacedVolumes.add(copy, at: self.clock.now().secondsSinceEpoch, in: self.path)
    }

    /// Returns false if the API still wants the copy's data.
    private func erase(_ copy: VolumeCopy) async throws -> Bool {
        guard try await self.configuration.mayErase(copy.volume) else { return false }
        try await self.operations.run(writing: self.shelves.item(copy.volume, at: .live), isLengthy: true) {
            try self.shelves.carryOut(CopyOrder(.erase, for: copy))
        }
        return true
    }
}
