internal import CCrash
internal import Core
internal import Glibc
internal import KubernetesClient
internal import Supervision

/// The end of one of a node's processes by a signal.
struct CrashReport {
    var role: ProcessRole
    var pid: Int32
    var signal: Int32
    var time: Instant
    /// Code addresses, the innermost first. They are valid in the supervisor, too, from which the process was forked.
    var frames: [UInt]
    var suspects: [CrashSuspect]
    /// True if the supervisor killed the process because its `Watchdog` expired.
    var wasHung = false

    /// The signal with its meaning: `signal 4 (Illegal instruction)`.
    var cause: String {
        if self.wasHung { return "no heartbeat for \(Watchdog.timeoutSeconds) seconds" }
        return "signal \(self.signal) (\(String(cString: strsignal(self.signal))))"
    }

    /// One sentence for an event, without a full stop. It names no object, since events of nodes are in the
    /// namespace `default`, where others may read them.
    var summary: String { "The process \(self.role.processName) was restarted after \(self.cause)" }

    /// The name of the report's file. Names sort by time.
    var fileName: String {
        let time = TimeText.encode(seconds: self.time.secondsSinceEpoch).utf8.filter { $0 != UInt8(ascii: ":") }
        return "\(String(decoding: time, as: UTF8.self))-\(self.role.rawValue)-\(self.pid).txt"
    }

    /// Returns the report as human-readable text.
    /// - Parameter describe: names a code address.
    func text(describe: (UInt) -> String) -> String {
        var lines = [
            "program: \(ProgramVersion.text)",
            "process: \(self.role.processName) (PID \(self.pid))",
            "time: \(TimeText.encode(seconds: self.time.secondsSinceEpoch))",
            "cause: \(self.cause)",
        ]
        lines += self.suspects.isEmpty ? ["object: none"] : self.suspects.map { "object: \($0)" }
        if self.frames.isEmpty {
            let hint =
                switch self.signal {
                case SIGKILL where !self.wasHung: "; the kernel's log says whether the OOM killer sent the signal"
                case SIGSEGV: "; a thread has probably overflowed its stack"
                default: ""
                }
            lines.append("backtrace: none\(hint)")
        } else {
            lines += ["backtrace:"] + self.frames.enumerated().map { "  \($0.offset) \(describe($0.element))" }
        }
        return lines.map { $0 + "\n" }.joined()
    }

    /// The function and the source position of an address. It leaves much memory allocated: call it in a process of
    /// its own.
    static func symbol(at address: UInt) -> String {
        guard let text = martlet_describe_address(address) else { return Self.number(of: address) }
        defer { free(text) }
        return String(cString: text)
    }

    static func number(of address: UInt) -> String { "0x" + String(address, radix: 16) }
}
