internal import Glibc

/// A message that kubectl logs rather than prints.
enum LogLine {
    /// An error with its cause: `E1127 02:32:03.123456    4711 mctl] "Unhandled Error" err="…"`.
    static func error(_ message: String, _ cause: String) -> String {
        let quoted = cause.map { Self.escapes[$0] ?? String($0) }.joined()
        return Self.head("E") + "\"\(message)\" err=\"\(quoted)\"\n"
    }

    /// Formats a warning as a log line.
    static func warning(_ text: String) -> String { Self.head("W") + text + "\n" }

    /// Formats a line of `-v`.
    static func info(_ text: String) -> String { Self.head("I") + text + "\n" }

    private static func head(_ letter: String) -> String {
        var time = timespec()
        clock_gettime(CLOCK_REALTIME, &time)
        var local = tm()
        localtime_r(&time.tv_sec, &local)
        let day = Self.digits(Int(local.tm_mon) + 1, 2) + Self.digits(Int(local.tm_mday), 2)
        let clock = [local.tm_hour, local.tm_min, local.tm_sec].map { Self.digits(Int($0), 2) }.joined(separator: ":")
        let process = String(getpid())
        let padding = String(repeating: " ", count: max(0, 7 - process.count))
        return "\(letter)\(day) \(clock).\(Self.digits(time.tv_nsec / 1000, 6)) \(padding)\(process) mctl] "
    }

    private static let escapes: [Character: String] = ["\"": "\\\"", "\\": "\\\\", "\n": "\\n", "\t": "\\t"]

    private static func digits(_ number: Int, _ count: Int) -> String {
        let text = String(number)
        return String(repeating: "0", count: max(0, count - text.count)) + text
    }
}
