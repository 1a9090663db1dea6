internal import Linux

/// The fields of /proc/PID/status (proc(5)). Unlike most other files of a process, it can be read while the process
/// waits for a disk.
struct ProcessStatus {
    private let rows: [[Substring]]

    /// A process that has ended has no fields.
    init(of pid: Int32) {
        self.rows = (Files.line("/proc/\(pid)/status") ?? "").split(separator: "\n").map { $0.split(separator: "\t") }
    }

    /// The first value of a field; empty if there is none.
    subscript(name: String) -> Substring { self.rows.first { $0.first == "\(name):"[...] }?.dropFirst().first ?? "" }

    /// The value of a field such as `RssAnon:  123 kB`.
    func bytes(_ name: String) -> Int? { self[name].split(separator: " ").first.flatMap { Int($0) }.map { $0 << 10 } }
}
