internal import Linux

/// The machine's CPU time since boot, from /proc/stat (proc(5)).
struct ProcessorTime: Hashable, Sendable {
    /// The length of a clock tick in /proc/stat, which is the same on every architecture.
    private static let nanosecondsPerTick = 10_000_000.0

    /// All processors' time together, without what they spent idle or waiting.
    var nanoseconds: UInt64
    /// The boot time, in seconds since 1970.
    var startedAt: Int64

    /// Parses the text of /proc/stat; returns nil if it is malformed.
    init?(_ text: String) {
        let lines = text.split(separator: "\n").map { $0.split(separator: " ") }
        let ticks = (lines.first?.dropFirst() ?? []).compactMap { Double($0) }
        guard ticks.count >= 8, let start = lines.first(where: { $0.first == "btime" })?.last.flatMap({ Int64($0) })
        else { return nil }
        // User, nice, system, interrupts and stolen time.
        let used = ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6] + ticks[7]
        self.nanoseconds = UInt64(min(used * Self.nanosecondsPerTick, 1e19))
        self.startedAt = start
    }

    /// Reads the current value; nil if the kernel does not report it. Blocking.
    static func read() -> ProcessorTime? { Files.line("/proc/stat").flatMap(ProcessorTime.init) }
}
