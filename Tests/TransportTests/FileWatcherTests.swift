import Core
import Foundation
import TestSupport
import Testing
import Transport

struct FileWatcherTests {
    /// Pauses take no time and ticks never come, so that nothing but inotify ends a watcher's wait.
    private struct TicklessClock: WallClock {
        func now() -> Instant { SystemWallClock().now() }

        func sleep(for duration: Duration) async throws { await Task.yield() }

        func tick(every interval: Duration) async throws { try await untilCancelled() }
    }

    @Test(.timeLimit(.minutes(5))) func everyKindOfChangeIsSeen() async throws {
        let directory = FileManager.default.temporaryDirectory.appending(path: "martlet-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let path = directory + "/file"
        let (texts, seen) = AsyncStream.makeStream(of: String.self, bufferingPolicy: .bufferingNewest(1))
        let watching = Task {
            await FileWatcher.run(pollInterval: .zero, clock: TicklessClock()) { watcher in
                let isWatched = watcher.add(directory)
                seen.yield((try? String(contentsOfFile: path, encoding: .utf8)) ?? "missing")
                return isWatched
            }
        }
        defer { watching.cancel() }
        // A directory that is not there yet is polled for.
        #expect(await texts.contains("missing"))
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        for (text, isAtomic) in [("created", false), ("replaced", true), ("overwritten", false)] {
            try text.write(toFile: path, atomically: isAtomic, encoding: .utf8)
            #expect(await texts.contains(text))
        }
        try FileManager.default.removeItem(atPath: path)
        #expect(await texts.contains("missing"))
    }
}
