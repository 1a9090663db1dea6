internal import Core
internal import Glibc
internal import Linux
internal import NodeState
internal import StateFiles

/// The files that `martlet install` puts on a machine. A record lists them and the directories that were made for
/// them, so that exactly those are removed again. Its calls block.
struct InstalledFiles {
    /// A file to install.
    struct Item {
        let source: String
        let target: String
    }

    static let program = "/usr/local/bin/martlet"
    /// The end of the name under which a replaced file is kept until the installation has succeeded.
    private static let formerSuffix = ".former"
    private static let record = NodeStateFile<[String]>(shared: "/usr/local/share/martlet/installed-files", .list())

    /// The paths of the installation that was there before.
    private let former = Self.record.readOrEmpty()
    private var replaced: [String] = []
    private var made: [String] = []

    static var areThere: Bool { !Self.record.readOrEmpty().isEmpty || Self.record.damage != nil }

    /// Returns the files below a directory of the bundle, each with the same path below the root.
    static func items(in tree: String, at path: String = "") throws -> [Item] {
        guard Files.kind(of: tree + path) == .directory else { return [Item(source: tree + path, target: path)] }
        return try Files.names(in: tree + path).flatMap { try Self.items(in: tree, at: "\(path)/\($0)") }
    }

    /// Installs this program and other files. Afterwards, call `commit` or `rollBack`, also if this throws.
    mutating func install(_ items: [Item]) throws {
        try Self.record.check(so: "the installed files are not known")
        try self.makeDirectory(Files.parent(Self.record.path))
        if self.former.isEmpty { self.made.append(Self.record.path) }
        let all = [Item(source: Program.ownPath, target: Self.program)] + items
        for item in all { try self.makeDirectory(Files.parent(item.target)) }
        // The record comes first, so that `martlet uninstall` finds what an interrupted installation has left.
        try Self.record.write((self.former + self.made + all.map(\.target)).distinct)
        for item in all { try self.put(item) }
    }

    private mutating func makeDirectory(_ path: String) throws {
        guard !Files.exists(path) else { return }
        try self.makeDirectory(Files.parent(path))
        try Files.makeRestricted(path, mode: 0o755)
        self.made.append(path)
    }

    private mutating func put(_ item: Item) throws {
        let kept = item.target + Self.formerSuffix
        if Files.kind(of: item.target) == nil {
            self.made.append(item.target)
        } else {
            // One that an interrupted installation has left is the last that is known to work.
            guard link(item.target, kept) == 0 || errno == EEXIST else {
                throw SyscallError(call: "link", object: kept, errno: errno)
            }
            self.replaced.append(item.target)
        }
        if item.target != Self.program, let destination = Files.linkTarget(item.source) {
            return try Files.replaceLink(item.target, with: destination)
        }
        try Self.copy(item)
    }

    /// Replaces a file atomically. The program is too large for the memory of a small machine, so it is streamed.
    static func copy(_ item: Item) throws {
        let unfinished = item.target + ".new"
        defer { try? Files.remove(unfinished) }
        let source = try Descriptor(path: item.source, .readOnly)
        let target = try Descriptor(path: unfinished, [.writeOnly, .create, .truncate, .noFollow], mode: 0o600)
        while case let bytes = try source.read(upTo: 1 << 20), !bytes.isEmpty { try target.writeAll(bytes) }
        try Files.setMode(unfinished, try FileStatus(of: source).permissions & 0o100 == 0 ? 0o644 : 0o755)
        try target.sync()
        try Files.rename(unfinished, to: item.target)
    }

    /// Forgets the files that were replaced.
    func commit() throws {
        for path in self.replaced { try Files.remove(path + Self.formerSuffix) }
    }

    /// Restores the state from before `install`.
    func rollBack() throws {
        for path in self.replaced { try Files.rename(path + Self.formerSuffix, to: path) }
        // A rename does nothing if both names still have the same file.
        try self.commit()
        try Self.remove(self.made)
        if !self.former.isEmpty { try Self.record.write(self.former) }
    }

    /// Removes all that the record lists.
    static func removeAll() throws {
        try Self.record.check(so: "the installed files are not known")
        try Self.remove(Self.record.readOrEmpty())
    }

    /// Removes paths, the last one first. A directory stays if somebody else has put files into it.
    private static func remove(_ paths: [String]) throws {
        for path in paths.reversed() {
            if Files.kind(of: path) == .directory {
                rmdir(path)
            } else {
                for name in [path + ".new", path + Self.formerSuffix, path] where Files.kind(of: name) != nil {
                    try Files.remove(name)
                }
            }
        }
    }
}
