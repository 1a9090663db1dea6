internal import Core
internal import Linux

/// Returns freed memory to the kernel after a burst of requests, so that an idle process becomes small again.
enum MemoryReturn {
    private static let interval = Duration.seconds(10)
    /// The amount of freed memory that the process may keep for future requests.
    private static let bytesMin: Int64 = 1 << 20
    /// The number of passes after which even less than that is returned.
    private static let passesMax = 6

    /// Checks periodically for memory to return, until cancelled.
    static func run(clock: any WallClock) async throws {
        // Fragmented memory cannot be returned. It is remembered, so that it does not trigger further attempts.
        var remainder: Int64 = 0
        for pass in 0... {
            try await clock.tick(every: Self.interval)
            let unused = CurrentProcess.unusedBytes
            remainder = min(remainder, unused)
            // A large heap takes long to trim, so it may keep more.
            let allowance = max(Self.bytesMin, remainder / 4)
            let isThorough = pass.isMultiple(of: Self.passesMax)
            guard pass == 0 || unused > remainder + (isThorough ? allowance / 16 : allowance) else { continue }
            CurrentProcess.returnFreedMemory()
            remainder = CurrentProcess.unusedBytes
        }
    }
}
