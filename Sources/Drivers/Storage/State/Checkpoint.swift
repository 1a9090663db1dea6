internal import CLinux
internal import Glibc
internal import MVCC
package import Raft

/// A durable version of the state file that survives a power cut.
///
/// LMDB records its newest state in one of the file's first two pages, and never overwrites a page that a reader may
/// still use. A checkpoint therefore opens a reader, copies the two pages and syncs the file. It stores the copy in two
/// separate files, because nothing else records what was durable. While the reader stays open, later unsynced writes
/// cannot change any page of that state, and restoring the two pages rolls back to it. The log before the checkpoint is
/// no longer needed.
package final class Checkpoint {
    /// The files that it is stored in.
    static let names = ["checkpoint", "checkpoint.copy"]
    private static let magic: UInt64 = 0x4D61_7274_4368_6B31
    private static let bootBytes = 36
    /// The bytes that go to the disk at a time, and thus the most that a sync of the log has to wait for.
    private static let stepBytes = 64 << 10

    /// The last log entry that it contains.
    package let applied: (index: LogIndex, term: Term)
    private let view: KeyspaceView
    private let environment: LMDBEnvironment
    private let pages: [UInt8]
    private let size: Int
    private let disk: PosixDisk
    private let order: CheckpointOrder
    private let place: UInt64

    init(
        of environment: LMDBEnvironment,
        view: KeyspaceView,
        disk: PosixDisk,
        order: CheckpointOrder
    ) throws(StorageError) {
        self.order = order
        self.place = order.draw()
        self.environment = environment
        self.view = view
        self.applied = view.numbers.applied
        self.disk = disk
        self.size = try environment.size()
        self.pages = try LMDBMeta.pages(of: try disk.open(StateFile.dataName), path: environment.path)
    }

    /// Makes the checkpoint durable, blocking on the disk. After it returns, the file can be rolled back to this state
    /// for as long as this object lives; release the previous checkpoint only then. Does nothing if a newer checkpoint
    /// is already durable.
    ///
    /// - Parameter hasTime: while it returns true, the file is written in small steps that leave the disk to others in
    ///   between. The rest is written at once.
    package func persist(inStepsWhile hasTime: () -> Bool = { false }) throws(StorageError) {
        try self.order.persist(self.place) { () throws(StorageError) in
            try self.writeBack(while: hasTime)
            try self.store()
        }
    }

    private func writeBack(while hasTime: () -> Bool) throws(StorageError) {
        let descriptor = try self.environment.descriptor()
        for offset in stride(from: 0, to: self.size, by: Self.stepBytes) {
            guard hasTime() else { return }
            switch -martlet_write_back(descriptor, offset, Self.stepBytes) {
            case 0: break
            // Some sandboxes do not offer the call.
            case ENOSYS, EPERM: return
            case let number: throw StorageError(.inputOutput, "sync \(self.environment.path)", errno: number)
            }
        }
    }

    private func store() throws(StorageError) {
        // The state's pages must be durable before the meta pages that point to them are stored.
        guard fdatasync(try self.environment.descriptor()) == 0 else {
            throw StorageError(.inputOutput, "sync \(self.environment.path)", errno: errno)
        }
        try Self.store(self.pages, in: self.disk)
    }

    private static func store(_ pages: [UInt8], in disk: PosixDisk) throws(StorageError) {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: Self.magic)
        bytes.append(contentsOf: Self.bootIdentifier())
        bytes.append(contentsOf: pages)
        bytes.append(bigEndian: Checksum.of(bytes[...]))
        for name in Self.names {
            // What a crash has left may be longer, if its pages were of another size.
            unlink("\(disk.path)/\(name).new")
            let file = try disk.open(name + ".new")
            try file.write(bytes, at: 0)
            try file.sync()
            try disk.rename(name + ".new", to: name)
        }
        try disk.sync()
    }

    /// Stores a checkpoint of a state file as it is. Nobody may have the file open.
    static func vouch(forStateIn disk: PosixDisk) throws(StorageError) {
        let path = "\(disk.path)/\(StateFile.dataName)"
        let pages = try LMDBMeta.pages(of: try disk.open(StateFile.dataName), path: path)
        try Self.store(pages, in: disk)
    }

    /// Prepares a state file to be opened. It rolls back to the checkpoint if the machine has rebooted since, if later
    /// writes are damaged, or if `trustsMemory` is false.
    ///
    /// With `trustsFile`, a file without a readable checkpoint is accepted as it is. Throws `.corrupt`, and changes
    /// nothing, if the checkpoint is damaged too.
    static func recover(in disk: PosixDisk, trustsMemory: Bool, trustsFile: Bool) throws(StorageError) {
        let names = try disk.names()
        guard names.contains(StateFile.dataName) else { return }
        guard trustsFile || Self.names.contains(where: names.contains) else {
            // The file's creation never finished: for a member that has run, `checkIsComplete` has ruled out a lost
            // checkpoint. Set it aside all the same, since nothing that may hold data is ever removed.
            try disk.rename(StateFile.dataName, to: StateFile.unfinishedName)
            return
        }
        if trustsFile, (try? Self.read(in: disk)) == nil { try Self.vouch(forStateIn: disk) }
        let checkpoint = try Self.read(in: disk)
        let file = try disk.open(StateFile.dataName)
        let path = "\(disk.path)/\(StateFile.dataName)"
        var damage: StorageError?
        // Without a reboot, the kernel still has every write that was not synced, so nothing has to be rolled back.
        if trustsMemory, checkpoint.boot == Self.bootIdentifier() {
            damage = try Self.damage(in: file, path)
            if damage == nil { return }
        }
        let newest = try file.read(at: 0, count: checkpoint.pages.count)
        guard newest.count == checkpoint.pages.count else { throw Self.cutOff(disk, at: newest.count) }
        try file.write(checkpoint.pages, at: 0)
        if let older = try Self.damage(in: file, path) {
            try file.write(newest, at: 0)
            throw damage ?? older
        }
        try file.sync()
    }

    private static func cutOff(_ disk: PosixDisk, at size: Int) -> StorageError {
        .corrupt("\(disk.path)/\(StateFile.dataName)", at: size, "the file is truncated")
    }

    private static func damage(in file: any DiskFile, _ path: String) throws(StorageError) -> StorageError? {
        do throws(StorageError) {
            try LMDBInspection.check(file, path: path)
            return nil
        } catch {
            guard error.isDamage else { throw error }
            return error
        }
    }

    /// Reads the stored checkpoint: the boot ID at the time of writing, and the two meta pages.
    private static func read(in disk: PosixDisk) throws(StorageError) -> (boot: [UInt8], pages: [UInt8]) {
        for name in Self.names {
            if let checkpoint = Self.read(at: "\(disk.path)/\(name)") { return checkpoint }
        }
        throw .corrupt("\(disk.path)/\(Self.names[0])", at: 0, "checkpoint is corrupt")
    }

    /// Reads one copy of the checkpoint; nil if it is missing or damaged.
    static func read(at path: String) -> (boot: [UInt8], pages: [UInt8])? {
        let head = 8 + Self.bootBytes
        let sizes = LMDBMeta.pageSizes.map { head + 2 * $0 + 4 }
        guard let bytes = try? ForeignFile.open(path).read(at: 0, count: sizes.last ?? 0),
            sizes.contains(bytes.count), bytes.span.bigEndian64(at: 0) == Self.magic,
            Checksum.of(bytes.dropLast(4)) == bytes.span.bigEndian32(at: bytes.count - 4)
        else { return nil }
        return (Array(bytes[8..<head]), Array(bytes[head...].dropLast(4)))
    }

    /// Returns the kernel's boot ID, which changes with every reboot.
    private static func bootIdentifier() -> [UInt8] {
        let descriptor = open("/proc/sys/kernel/random/boot_id", O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return Self.unknownBoot() }
        defer { close(descriptor) }
        var bytes = [UInt8](repeating: 0, count: Self.bootBytes)
        let count = Glibc.read(descriptor, &bytes, Self.bootBytes)
        return count == Self.bootBytes ? bytes : Self.unknownBoot()
    }

    private static func unknownBoot() -> [UInt8] {
        // This differs from any stored boot ID, which forces a rollback to the checkpoint.
        (0..<Self.bootBytes).map { _ in .random(in: 128...255) }
    }
}
