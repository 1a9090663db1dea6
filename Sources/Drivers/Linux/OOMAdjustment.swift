/// The `oom_score_adj` of processes, from -1000 to 1000. The OOM killer prefers those with a high one.
package enum OOMAdjustment {
    /// The score of this process, which its future children inherit. Setting nil, or a score that the kernel refuses,
    /// changes nothing.
    package static var current: Int? {
        get { Self.of(process: "self") }
        set { if let newValue { try? Files.write(Array("\(newValue)".utf8), to: "/proc/self/oom_score_adj") } }
    }

    /// Returns the score of a process by its name in `/proc`; nil if it is gone.
    package static func of(process: String) -> Int? { Files.line("/proc/\(process)/oom_score_adj").flatMap { Int($0) } }
}
