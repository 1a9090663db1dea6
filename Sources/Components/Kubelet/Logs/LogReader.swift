internal import Core

/// Reads a container's log. With `follow`, it keeps reading across rotations until the container has ended.
struct LogReader {
    let options: LogOptions
    let clock: any WallClock
    /// True while the container is running and may still write.
    let isRunning: @Sendable () -> Bool

    /// The poll interval for a followed log.
    private static let followInterval = Duration.milliseconds(100)

    func read(_ log: ContainerLogFile, _ write: ([UInt8]) async throws -> Void) async throws {
        var filter = LogLineFilter(self.options)
        var file = log
        if let lines = self.options.tailLines { try await file.seekToTail(lines: lines) }
        while !Task.isCancelled, !filter.isFull {
            // This is checked before the read, so that the container's last output is not missed.
            let mayGrow = self.options.follow && self.isRunning()
            let bytes = try await file.read()
            if !bytes.isEmpty {
                let output = filter.feed(bytes)
                if !output.isEmpty { try await write(output) }
                continue
            }
            if self.options.follow, let next = await file.successor() {
                // The old file has been read to its end, so the new one is read from its start.
                file = next
                continue
            }
            guard mayGrow else { return }
            try await self.clock.sleep(for: Self.followInterval)
        }
    }
}
