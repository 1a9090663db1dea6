internal import Glibc
internal import MVCC
package import Raft

/// A state of the file to which a power cut can not reach.
///
/// LMDB names its newest state in one of the file's first two pages, and never overwrites a page that a reader may
/// still look at. So: a reader is opened and the two pages are copied; the file is synced; the copy is stored in a
/// file of its own, twice, for nothing else can tell what was durable. As long as the reader stays open every page of
/// that state stays as it is, whatever is written unsynced after it, and putting the two pages back goes back to it.
/// The log before it is no longer needed.
package final class Checkpoint {
    /// The files that it is stored in.
    static let names = ["checkpoint", "checkpoint.copy"]
    private static let magic: UInt64 = 0x4D61_7274_4368_6B31
    private static let bootBytes = 36
    /// LMDB takes the machine's.
    private static let pageSize = Int(sysconf(Int32(_SC_PAGESIZE)))

    /// The last log entry that it contains.
    package let applied: (index: LogIndex, term: Term)
    private let view: KeyspaceView
    private let environment: LMDBEnvironment
    private let pages: [UInt8]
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
        let file = try disk.open(StateFile.dataName)
        self.pages = try file.read(at: 0, count: 2 * Self.pageSize)
    }

    /// Makes it durable; blocks for as long as the disk takes. From its return on the state can be gone back to, for
    /// as long as this object lives: let go of the checkpoint before it only then. Does nothing if a newer one is
    /// durable already.
    package func persist() throws(StorageError) {
        try self.order.persist(self.place) { () throws(StorageError) in try self.store() }
    }

    private func store() throws(StorageError) {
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
            let file = try disk.open(name + ".new")
            try file.write(bytes, at: 0)
            try file.sync()
            try disk.rename(name + ".new", to: name)
        }
        try disk.sync()
    }

    /// Takes a state file that nobody has open for a checkpoint as it is.
    static func vouch(forStateIn disk: PosixDisk) throws(StorageError) {
        let pages = try disk.open(StateFile.dataName).read(at: 0, count: 2 * Self.pageSize)
        guard pages.count == 2 * Self.pageSize else { throw Self.cutOff(disk, at: pages.count) }
        try Self.store(pages, in: disk)
    }

    /// Prepares a state file to be opened: goes back to its checkpoint if the machine was restarted since, if what was
    /// written after it is damaged, or in any case if not `trustsMemory`.
    ///
    /// `trustsFile`: without a checkpoint that can be read, the file is taken as it is. Throws `.corrupt`, and changes
    /// nothing, if the checkpoint is damaged, too.
    static func recover(in disk: PosixDisk, trustsMemory: Bool, trustsFile: Bool) throws(StorageError) {
        let names = try disk.names()
        guard names.contains(StateFile.dataName) else { return }
        guard trustsFile || Self.names.contains(where: names.contains) else {
            // It was never finished being made, and the log has everything. Set aside rather than removed, for the
            // case that somebody lost the checkpoint: then the log refuses to start without the state.
            try disk.rename(StateFile.dataName, to: StateFile.unfinishedName)
            return
        }
        if trustsFile, (try? Self.read(in: disk)) == nil { try Self.vouch(forStateIn: disk) }
        let checkpoint = try Self.read(in: disk)
        let file = try disk.open(StateFile.dataName)
        let path = "\(disk.path)/\(StateFile.dataName)"
        var damage: StorageError?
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

    /// The checkpoint on disk: the run of the machine that it is of, and the two pages.
    private static func read(in disk: PosixDisk) throws(StorageError) -> (boot: [UInt8], pages: [UInt8]) {
        for name in Self.names {
            if let checkpoint = Self.read(name, in: disk) { return checkpoint }
        }
        throw .corrupt("\(disk.path)/\(Self.names[0])", at: 0, "checkpoint is corrupt")
    }

    private static func read(_ name: String, in disk: PosixDisk) -> (boot: [UInt8], pages: [UInt8])? {
        let (head, pageBytes) = (8 + Self.bootBytes, 2 * Self.pageSize)
        guard let bytes = try? ForeignFile.open("\(disk.path)/\(name)").read(at: 0, count: head + pageBytes + 4),
            bytes.count == head + pageBytes + 4, bytes.span.bigEndian64(at: 0) == Self.magic,
            Checksum.of(bytes.dropLast(4)) == bytes.span.bigEndian32(at: head + pageBytes)
        else { return nil }
        return (Array(bytes[8..<head]), Array(bytes[head..<head + pageBytes]))
    }

    /// Tells one run of the machine from the next.
    private static func bootIdentifier() -> [UInt8] {
        let descriptor = open("/proc/sys/kernel/random/boot_id", O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return Self.unknownBoot() }
        defer { close(descriptor) }
        var bytes = [UInt8](repeating: 0, count: Self.bootBytes)
        let count = Glibc.read(descriptor, &bytes, Self.bootBytes)
        return count == Self.bootBytes ? bytes : Self.unknownBoot()
    }

    private static func unknownBoot() -> [UInt8] {
        // Differs from whatever is stored, so that the checkpoint is gone back to.
        (0..<Self.bootBytes).map { _ in .random(in: 128...255) }
    }
}
