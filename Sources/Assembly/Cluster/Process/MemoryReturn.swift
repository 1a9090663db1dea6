internal import Core
internal import Linux

/// Gives back what many or large requests needed, once they are over: a process that is idle should be small again.
enum MemoryReturn {
    private static let interval = Duration.seconds(30)
    /// As much may be kept for what comes next.
    private static let bytesMax: Int64 = 32 << 20

    /// Looks after the process's memory until cancelled.
    static func run(clock: any WallClock) async throws {
        // What cannot be given back, as it lies between what is in use, is no reason to try again.
        var remainder: Int64?
        while true {
            try await clock.tick(every: Self.interval)
            let unused = CurrentProcess.unusedBytes
            remainder = remainder.map { min($0, unused) }
            // The first turn gives back what the start needed, however little.
            if let remainder, unused <= remainder + Self.bytesMax { continue }
            CurrentProcess.returnFreedMemory()
            remainder = CurrentProcess.unusedBytes
        }
    }
}
