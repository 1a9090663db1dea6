internal import CLMDB
internal import CLinux
internal import Glibc

/// An LMDB environment: a memory-mapped file with named B+trees, one writer at a time, and readers that block nobody.
///
/// The file is not synced by commits: the log is ahead of it, and `StateFile` takes checkpoints.
final class LMDBEnvironment: Sendable {
    /// The handle of a named B+tree (LMDB's `MDB_dbi`).
    struct Tree: Hashable, Sendable {
        let rawValue: UInt32
    }

    /// The suffix with which LMDB makes the path of the lock file from that of the data file.
    private static let lockSuffix = "-lock"

    // SAFETY: LMDB allows an environment to be used by any thread; transactions are confined by their own types.
    nonisolated(unsafe) private let environment: OpaquePointer

    /// The data file's path.
    let path: String

    /// The handling of page faults in mapped pages that the disk cannot read; see `martlet_mapping.h`.
    private let mapping: Int32

    /// Opens or makes the file. `sizeMax` is the address space reserved for it, beyond which it cannot grow.
    ///
    /// `isReadOnly`: a file that nobody changes, such as a copy; it is opened without a lock file beside it.
    init(path: String, sizeMax: Int, readersMax: Int, treesMax: Int, isReadOnly: Bool = false) throws(StorageError) {
        var created: OpaquePointer?
        try Self.check(mdb_env_create(&created), call: "create environment", path: path)
        guard let created else { throw StorageError(.inputOutput, "create environment \(path)") }
        do throws(StorageError) {
            try Self.check(mdb_env_set_mapsize(created, sizeMax), call: "reserve address space", path: path)
            try Self.check(mdb_env_set_maxreaders(created, UInt32(readersMax)), call: "set readers", path: path)
            try Self.check(mdb_env_set_maxdbs(created, UInt32(treesMax)), call: "set trees", path: path)
            if !isReadOnly { try Self.reserveLockFile(path, readersMax) }
            // NOTLS: a read transaction belongs to its object, not to a thread. NORDAHEAD: reads are random.
            let mode = isReadOnly ? MDB_RDONLY | MDB_NOLOCK : MDB_NOSYNC | MDB_NORDAHEAD
            let flags = UInt32(MDB_NOSUBDIR | MDB_NOTLS | mode)
            try Self.check(mdb_env_open(created, path, flags, 0o600), call: "open", path: path)
        } catch {
            mdb_env_close(created)
            throw error
        }
        self.environment = created
        self.path = path
        var descriptor: Int32 = -1
        mdb_env_get_fd(created, &descriptor)
        self.mapping = martlet_guard_mapping(descriptor)
        guard !isReadOnly else { return }
        // Only this process uses the locks. Without a name nothing can damage them, which would hang every transaction.
        unlink(path + Self.lockSuffix)
    }

    /// Preallocates LMDB's lock file. It is memory-mapped, so a full disk would kill the process with a signal.
    private static func reserveLockFile(_ path: String, _ readersMax: Int) throws(StorageError) {
        let lock = path + Self.lockSuffix
        let descriptor = Glibc.open(lock, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw StorageError(.inputOutput, "open \(lock)", errno: errno) }
        // A slot for each reader, and the mutexes before them.
        try PosixFile(takingOwnershipOf: descriptor, path: lock).allocate(4096 + readersMax * 64)
    }

    deinit {
        martlet_release_mapping(self.mapping)
        mdb_env_close(self.environment)
    }

    /// Begins a read transaction on the latest committed state.
    func read() throws(StorageError) -> LMDBTransaction {
        LMDBTransaction(takingOwnershipOf: try self.begin(UInt32(MDB_RDONLY)), environment: self)
    }

    /// Begins a write transaction. Blocks while another one is open.
    func write() throws(StorageError) -> LMDBTransaction {
        LMDBTransaction(takingOwnershipOf: try self.begin(0), environment: self)
    }

    private func begin(_ flags: UInt32) throws(StorageError) -> OpaquePointer {
        martlet_renew_mapping(self.mapping)
        var transaction: OpaquePointer?
        let result = self.call { mdb_txn_begin(self.environment, nil, flags, &transaction) }
        guard let transaction, result == 0 else {
            // A transaction that began before a page read failed would block all other writers.
            if let transaction { mdb_txn_abort(transaction) }
            try Self.check(result, call: "begin transaction", path: self.path)
            throw StorageError(.inputOutput, "begin transaction \(self.path)")
        }
        return transaction
    }

    /// The number of failed page reads in the file.
    var pageFaults: UInt32 { martlet_mapping_page_faults(self.mapping) }

    /// Runs an LMDB call that reads mapped pages. Returns `MDB_CORRUPTED` if a page read fails, or failed earlier.
    func call(_ body: () -> Int32) -> Int32 {
        martlet_enter_mapping()
        let result = body()
        return martlet_leave_mapping(self.mapping) == 0 ? result : MDB_CORRUPTED
    }

    /// Opens trees, making those that are not there.
    func openTrees(_ names: [String]) throws(StorageError) -> [Tree] {
        let transaction = try self.begin(0)
        var trees: [Tree] = []
        for name in names {
            var index: MDB_dbi = 0
            let result = self.call { mdb_dbi_open(transaction, name, UInt32(MDB_CREATE), &index) }
            guard result == 0 else {
                mdb_txn_abort(transaction)
                try Self.check(result, call: "open tree \(name)", path: self.path)
                return []
            }
            trees.append(Tree(rawValue: index))
        }
        try Self.check(mdb_txn_commit(transaction), call: "commit", path: self.path)
        return trees
    }

    /// Opens the trees of a read-only environment that are there, by name.
    func openExistingTrees(_ names: [String]) throws(StorageError) -> [String: Tree] {
        let transaction = try self.begin(UInt32(MDB_RDONLY))
        var trees: [String: Tree] = [:]
        for name in names {
            var index: MDB_dbi = 0
            switch self.call({ mdb_dbi_open(transaction, name, 0, &index) }) {
            case 0: trees[name] = Tree(rawValue: index)
            case MDB_NOTFOUND: break
            case let result:
                mdb_txn_abort(transaction)
                try Self.check(result, call: "open tree \(name)", path: self.path)
            }
        }
        try Self.check(mdb_txn_commit(transaction), call: "commit", path: self.path)
        return trees
    }

    /// Writes a consistent copy, without unused pages, to a new file, while changes go on.
    func copy(to path: String) throws(StorageError) {
        let descriptor = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw StorageError(.inputOutput, "open \(path)", errno: errno) }
        defer { close(descriptor) }
        let result = self.call { mdb_env_copyfd2(self.environment, descriptor, UInt32(MDB_CP_COMPACT)) }
        try Self.check(result, call: "copy \(self.path) to", path: path)
        guard fdatasync(descriptor) == 0 else { throw StorageError(.inputOutput, "sync \(path)", errno: errno) }
    }

    /// The descriptor of the data file.
    func descriptor() throws(StorageError) -> Int32 {
        var descriptor: Int32 = -1
        try Self.check(mdb_env_get_fd(self.environment, &descriptor), call: "find descriptor", path: self.path)
        return descriptor
    }

    /// The file size in bytes.
    func size() throws(StorageError) -> Int {
        var info = MDB_envinfo()
        var stat = MDB_stat()
        try Self.check(mdb_env_info(self.environment, &info), call: "examine", path: self.path)
        try Self.check(mdb_env_stat(self.environment, &stat), call: "examine", path: self.path)
        let page = Int(stat.ms_psize)
        return (Int(info.me_last_pgno) + 1) * page
    }

    static func check(_ result: Int32, call: String, path: String) throws(StorageError) {
        guard result != 0 else { return }
        // Positive results are errno values, whose text `StorageError` adds.
        let reason = result > 0 ? "" : ": \(String(cString: mdb_strerror(result)))"
        let errno = max(result, 0)
        switch result {
        case MDB_MAP_FULL, ENOSPC, EDQUOT: throw StorageError(.full, "\(call) \(path)\(reason)", errno: errno)
        // LMDB reports a short write, which a full disk causes, as EIO.
        case EIO where Self.isFull(path):
            throw StorageError(.full, "\(call) \(path)", errno: ENOSPC)
        // An appended key that does not sort last gives MDB_KEYEXIST, which keeps revisions strictly increasing.
        case MDB_CORRUPTED, MDB_PAGE_NOTFOUND, MDB_INVALID, MDB_VERSION_MISMATCH, MDB_PANIC, MDB_INCOMPATIBLE,
            MDB_KEYEXIST:
            throw StorageError(.corrupt, "\(call) \(path)\(reason)", errno: errno)
        default: throw StorageError(.inputOutput, "\(call) \(path)\(reason)", errno: errno)
        }
    }

    /// Below this many free bytes, a short write is blamed on a full disk; other processes may have freed some space
    /// since. If the disk is also broken, the mistake costs only one more write.
    private static let roomMin = 1 << 20

    private static func isFull(_ path: String) -> Bool {
        var status = statvfs()
        return statvfs(path, &status) == 0 && Int(status.f_bavail) * Int(status.f_frsize) < self.roomMin
    }
}
