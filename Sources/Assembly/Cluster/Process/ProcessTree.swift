internal import Linux

/// The relations between the processes of this machine, read from /proc (proc(5)).
package enum ProcessTree {
    /// PF_FORKNOEXEC among the kernel's flags of a process.
    private static let forkedWithoutExec: UInt32 = 0x40

    /// Returns the children that a process has forked without exec.
    ///
    /// Their command lines would tell that, too. But reading one takes the lock of the process's memory, which is held
    /// for as long as a mapped file waits for its disk.
    package static func forks(of pid: Int32) -> [Int32] {
        Self.all.filter { child in
            Self.stat(of: child).map { $0.parent == pid && $0.flags & Self.forkedWithoutExec != 0 } ?? false
        }
    }

    /// Returns the given processes together with all their descendants.
    package static func families(of pids: [Int32]) -> Set<Int32> {
        var children: [Int32: [Int32]] = [:]
        for pid in Self.all {
            guard let parent = Self.stat(of: pid)?.parent else { continue }
            children[parent, default: []].append(pid)
        }
        var (family, next) = (Set(pids), pids)
        while let pid = next.popLast() {
            let new = (children[pid] ?? []).filter { family.insert($0).inserted }
            next += new
        }
        return family
    }

    /// The PIDs of all processes.
    static var all: [Int32] { ((try? Files.names(in: "/proc")) ?? []).compactMap { Int32($0) } }

    /// Returns the fields 4 and 9 of /proc/PID/stat. Field 2 is the process's name in parentheses.
    private static func stat(of pid: Int32) -> (parent: Int32, flags: UInt32)? {
        guard let text = Files.line("/proc/\(pid)/stat"), let end = text.lastIndex(of: ")") else { return nil }
        let fields = text[end...].split(separator: " ")
        guard fields.count > 7, let parent = Int32(fields[2]), let flags = UInt32(fields[7]) else { return nil }
        return (parent, flags)
    }
}
