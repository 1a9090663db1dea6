internal import Glibc
internal import Linux
package import Logging
internal import Synchronization

/// A log level that one process sets for others while they run. It is one word in a file that all of them have mapped,
/// so that reading it takes no system call.
///
///     | hash of the component, or 0 for all: 32 bits | position of the level, from 1, or 0 for none: 32 bits |
package final class LogLevelFile: Sendable {
    private static let sizeBytes = 8
    private static let levels = Logger.Level.allCases

    // SAFETY: The address is constant, and the word is only accessed atomically.
    nonisolated(unsafe) private let word: UnsafeMutablePointer<Atomic<UInt64>>

    /// Maps the file. Throws if it cannot be written.
    /// - Parameter isNew: true to create the file, or to take back the level that it holds.
    package init(path: String, isNew: Bool) throws {
        let file = try Descriptor(path: path, isNew ? [.readWrite, .create] : .readWrite, mode: 0o600)
        if isNew { try file.writeAll([UInt8](repeating: 0, count: Self.sizeBytes)) }
        // Access to a page beyond the file's end would end the process.
        guard try file.size() >= Self.sizeBytes else { throw SyscallError(call: "map", object: path, errno: ENODATA) }
        guard let start = mmap(nil, Self.sizeBytes, PROT_READ | PROT_WRITE, MAP_SHARED, file.number, 0),
            start != MAP_FAILED
        else { throw SyscallError(call: "map", object: path, errno: errno) }
        self.word = start.assumingMemoryBound(to: Atomic<UInt64>.self)
    }

    deinit { munmap(self.word, Self.sizeBytes) }

    /// Sets the level of one component, or of all if that is nil. It replaces whatever was set before.
    package func set(_ level: Logger.Level, for component: String?) {
        let position = UInt64((Self.levels.firstIndex(of: level) ?? 0) + 1)
        self.word.pointee.store(UInt64(component.map(Self.hash) ?? 0) << 32 | position, ordering: .relaxed)
    }

    /// The level that is set for the component with this hash, if any.
    func level(for component: UInt32) -> Logger.Level? {
        let word = self.word.pointee.load(ordering: .relaxed)
        guard word != 0, word >> 32 == 0 || word >> 32 == component else { return nil }
        let position = Int(word & 0xFF)
        return (1...Self.levels.count).contains(position) ? Self.levels[position - 1] : nil
    }

    /// Returns the hash of a component's name, which is never zero.
    static func hash(_ component: String) -> UInt32 { FNV1a.hash32(component.utf8) | 1 }
}
