internal import Core
internal import Glibc
internal import Linux
internal import NodeState
internal import Reporting
internal import Supervision
internal import Synchronization

/// The unpacked bundles of a machine, each in a directory that is named after its digest. Its calls block.
///
/// A bundle is in use while a `martlet` holds a shared lock in it, or while one of its programs runs, as the shims of
/// an earlier version do. The others are removed whenever a new one is unpacked. State: `Mutex`.
package final class BundleStore: Sendable {
    private static let program = "/proc/self/exe"
    private static let lockName = "lock"
    /// The file that lists a bundle's paths.
    private static let listName = "files"
    /// The store of this machine.
    static let shared = BundleStore(places: [
        ClusterLayout.bundleDirectory, "/opt/martlet-bundle", "/run/martlet-bundle",
    ])

    /// The directories to choose from. The first in which programs can be written and run is used.
    private let places: [String]
    private let held = Mutex<(directory: String, lock: Descriptor)?>(nil)

    init(places: [String]) { self.places = places }

    /// Makes this program's bundle, if it has one, the source of `BundledFiles`. Nothing is unpacked yet.
    /// - Parameter isExpected: true for a released program, which is damaged if it has none.
    package static func offerOwnBundle(isExpected: Bool) {
        if let bundle = FileBundle(in: Self.program) {
            BundledFiles.provide { try Self.shared.directory(of: bundle, restoringLostFiles: $0) }
        } else if isExpected {
            BundledFiles.provide { _ in throw FileBundle.damage(of: Self.program, "its end is missing") }
        }
    }

    /// Returns the directory of a bundle, and unpacks it if it is not there, or no longer.
    func directory(of bundle: FileBundle, restoringLostFiles: Bool) throws -> String {
        try self.held.withLock { held in
            if let held {
                // A process that has given up root can repair nothing.
                guard getuid() == 0 else { return held.directory }
                if Self.isUnpacked(held.directory, checkingEachFile: restoringLostFiles) { return held.directory }
            }
            try HostRequirements.check()
            let opened = try self.open(bundle, restoringLostFiles: restoringLostFiles)
            held = opened
            return opened.directory
        }
    }

    private func open(_ bundle: FileBundle, restoringLostFiles: Bool) throws -> (directory: String, lock: Descriptor) {
        let executable = self.places.filter { Files.allowsPrograms(at: $0) }
        let filled = executable.first { Files.exists("\($0)/\(bundle.digest)") }
        guard let place = filled ?? executable.first(where: { access(Files.nearestExisting($0), W_OK) == 0 }) else {
            let places = self.places.joined(separator: ", ")
            let remedy = "mount one of them without `ro` and `noexec`"
            throw BootstrapError(.file, "the bundled programs cannot run in any of \(places): \(remedy)")
        }
        let directory = "\(place)/\(bundle.digest)"
        if filled == nil { try Files.makeRestricted(place, mode: 0o755) }
        let turn = try Self.lockFile(in: place)
        try turn.lockWaiting()
        defer { withExtendedLifetime(turn) {} }
        if !Self.isUnpacked(directory, checkingEachFile: restoringLostFiles) {
            try Self.removeUnused(in: place)
            try Self.unpack(bundle, to: directory)
        }
        let lock = try Self.lockFile(in: directory)
        try lock.lockWaiting(shared: true)
        return (directory, lock)
    }

    private static func isUnpacked(_ directory: String, checkingEachFile: Bool) -> Bool {
        let list = "\(directory)/\(Self.listName)"
        guard checkingEachFile else { return Files.exists(list) }
        let paths = (Files.line(list) ?? "").parts("\n")
        return !paths.isEmpty && paths.allSatisfy { Files.kind(of: "\(directory)/\($0)") != nil }
    }

    /// Unpacks a bundle, or gives one that is in use the files that it has lost.
    private static func unpack(_ bundle: FileBundle, to directory: String) throws {
        let unfinished = directory + ".new"
        defer { try? Files.removeTree(unfinished) }
        do {
            try Files.makeRestricted(unfinished, mode: 0o755)
            let paths = try bundle.unpack(into: unfinished, for: directory)
            try Files.replace("\(unfinished)/\(Self.listName)", with: Array(paths.joined(separator: "\n").utf8))
            guard Files.exists(directory) else { return try Files.rename(unfinished, to: directory) }
            for path in paths + [Self.listName] where Files.kind(of: "\(directory)/\(path)") == nil {
                try Files.rename("\(unfinished)/\(path)", to: "\(directory)/\(path)")
            }
        } catch let error as SyscallError {
            let remedy = error.isForLackOfSpace ? ": free 100 MB on that disk" : ""
            throw BootstrapError(.file, "the bundled programs cannot be unpacked to \(directory) (\(error))\(remedy)")
        }
    }

    /// Removes all bundles that no other process uses.
    /// - Returns: the places that still have one.
    @discardableResult
    func removeAll() throws -> [String] {
        self.held.withLock { $0 = nil }
        for place in self.places where Files.exists(place) {
            let turn = try Self.lockFile(in: place)
            try turn.lockWaiting()
            try Self.removeUnused(in: place)
            if try Files.subdirectories(of: place).isEmpty { try Files.removeTree(place) }
            withExtendedLifetime(turn) {}
        }
        return self.places.filter(Files.exists)
    }

    private static func removeUnused(in place: String) throws {
        for name in try Files.subdirectories(of: place) {
            let directory = "\(place)/\(name)"
            let programs = "\(directory)/\(BundledFiles.Part.programs.rawValue)"
            guard try Self.lockFile(in: directory).lock(),
                try !Files.names(inOptional: programs).contains(where: { Self.isRunning("\(programs)/\($0)") })
            else { continue }
            // A bundle that is half removed must not pass for a whole one.
            let removed = "\(place)/removed-\(UInt64.random(in: 0...UInt64.max))"
            try Files.rename(directory, to: removed)
            try Files.removeTree(removed)
        }
    }

    /// Unlike a search of /proc, this also finds the processes of other PID namespaces.
    private static func isRunning(_ program: String) -> Bool {
        do {
            _ = try Descriptor(path: program, .writeOnly)
            return false
        } catch {
            return error.errno == ETXTBSY
        }
    }

    /// Only root may open the file, because whoever can open it can lock it.
    private static func lockFile(in directory: String) throws -> Descriptor {
        try Descriptor(path: "\(directory)/\(Self.lockName)", [.readOnly, .create], mode: 0o600)
    }
}
