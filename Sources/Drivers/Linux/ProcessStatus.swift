/// The fields of /proc/PID/status (proc(5)). Unlike most other files of a process, it can be read while the process
/// waits for a disk.
package struct ProcessStatus {
    private let rows: [[Substring]]

    /// The status of this process.
    package static var current: ProcessStatus { ProcessStatus(text: Files.line("/proc/self/status") ?? "") }

    /// Parses the file's text.
    package init(text: String) { self.rows = text.split(separator: "\n").map { $0.split(separator: "\t") } }

    /// A process that has ended has no fields.
    package init(of pid: Int32) { self.init(text: Files.line("/proc/\(pid)/status") ?? "") }

    /// The first value of a field; empty if there is none.
    package subscript(name: String) -> Substring {
        self.rows.first { $0.first == "\(name):"[...] }?.dropFirst().first ?? ""
    }

    /// The value of a field such as `RssAnon:  123 kB`.
    package func bytes(_ name: String) -> Int? {
        self[name].split(separator: " ").first.flatMap { Int($0) }.map { $0 << 10 }
    }

    /// A set of capabilities such as `CapEff`, with a bit for each.
    package func capabilities(_ name: String) -> UInt64? { UInt64(self[name], radix: 16) }
}
