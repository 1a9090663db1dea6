internal import Linux

/// The relations between the processes of this machine, read from /proc (proc(5)).
package enum ProcessTree {
    /// Returns the children that a process has forked without exec, which therefore have its command line.
    package static func forks(of pid: Int32) -> [Int32] {
        let line = Files.line("/proc/\(pid)/cmdline")
        return Self.all.filter { Self.parent(of: $0) == pid && Files.line("/proc/\($0)/cmdline") == line }
    }

    /// Returns the given processes together with all their descendants.
    package static func families(of pids: [Int32]) -> Set<Int32> {
        var children: [Int32: [Int32]] = [:]
        for pid in Self.all {
            guard let parent = Self.parent(of: pid) else { continue }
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

    /// Returns the parent's PID. It is field 4 of /proc/PID/stat, after the process's name in parentheses.
    private static func parent(of pid: Int32) -> Int32? {
        guard let text = Files.line("/proc/\(pid)/stat"), let end = text.lastIndex(of: ")") else { return nil }
        let fields = text[end...].split(separator: " ")
        return fields.count > 2 ? Int32(fields[2]) : nil
    }
}
