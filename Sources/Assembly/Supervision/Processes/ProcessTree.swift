internal import Linux

/// The relations between the processes of this machine, read from /proc (proc(5)).
package enum ProcessTree {
    /// A process, as /proc/PID/stat describes it.
    package struct Entry: Sendable {
        /// Its process ID.
        package var pid: Int32
        package var name: String
        /// True if a signal has stopped it.
        package var isStopped: Bool
        /// The process ID of its parent.
        package var parent: Int32
        fileprivate var flags: UInt32
    }

    /// PF_FORKNOEXEC among the kernel's flags of a process.
    private static let forkedWithoutExec: UInt32 = 0x40

    /// Returns the children that a process has forked without exec.
    ///
    /// Their command lines would tell that, too. But reading one takes the lock of the process's memory, which is held
    /// for as long as a mapped file waits for its disk.
    package static func forks(of pid: Int32) -> [Entry] {
        Self.all.filter { $0.parent == pid && $0.flags & Self.forkedWithoutExec != 0 }
    }

    /// True if a signal has stopped the process.
    package static func isStopped(_ pid: Int32) -> Bool { Self.entry(of: pid)?.isStopped == true }

    /// Returns the given processes together with all their descendants.
    package static func families(of pids: [Int32]) -> Set<Int32> {
        let children = Dictionary(grouping: Self.all, by: \.parent)
        var family = Set(pids)
        var next = pids
        while let pid = next.popLast() {
            let new = children[pid, default: []].map(\.pid).filter { family.insert($0).inserted }
            next += new
        }
        return family
    }

    /// All processes.
    package static var all: [Entry] {
        ((try? Files.names(in: "/proc")) ?? []).compactMap { Int32($0).flatMap(Self.entry) }
    }

    /// Reads the fields 2 to 4 and 9 of /proc/PID/stat. The name is in parentheses, and may contain some itself.
    private static func entry(of pid: Int32) -> Entry? {
        guard let text = Files.line("/proc/\(pid)/stat")?.utf8, let start = text.firstIndex(of: UInt8(ascii: "(")),
            let end = text.lastIndex(of: UInt8(ascii: ")")), start < end
        else { return nil }
        let name = String(decoding: text[start..<end].dropFirst(), as: UTF8.self)
        let fields = String(decoding: text[end...], as: UTF8.self).split(separator: " ")
        guard fields.count > 7, let parent = Int32(fields[2]), let flags = UInt32(fields[7]) else { return nil }
        return Entry(pid: pid, name: name, isStopped: fields[1] == "T", parent: parent, flags: flags)
    }
}
