internal import Core
internal import Linux

/// Returns freed memory to the kernel after a burst of requests, so that an idle process becomes small again.
enum MemoryReturn {
    private static let interval = Duration.seconds(10)
    /// The amount of freed memory that the process may always keep for future requests.
    private static let bytesMin: Int64 = 1 << 20

    /// Checks periodically for memory to return, until cancelled.
    static func run(clock: any WallClock) async throws {
        // Fragmented memory cannot be returned. It is remembered, so that it does not trigger further attempts.
        var remainder: Int64?
        while true {
            try await clock.tick(every: Self.interval)
            let unused = CurrentProcess.unusedBytes
            remainder = remainder.map { min($0, unused) }
            // The first pass always returns the memory that startup has freed, however little it is.
            // A large heap takes long to trim, so it may keep more.
            if let remainder, unused <= remainder + max(Self.bytesMin, remainder / 4) { continue }
            CurrentProcess.returnFreedMemory()
            remainder = CurrentProcess.unusedBytes
        }
    }
}
