import Core
import Linux
import Synchronization
import TestSupport
import Testing

@testable import Kubelet

/// Logs that are read while they are written.
struct LogFollowTests {
    private static func append(_ text: String, to path: String) throws {
        let line = Array("2026-11-21T09:00:00.000000001Z stdout F \(text)\n".utf8)
        try Descriptor(path: path, [.writeOnly, .append, .create]).writeAll(line)
    }

    /// What a follower has seen, and whether the container still runs.
    private final class Watch: Sendable {
        let seen = Mutex("")
        let isRunning = Mutex(true)
        let clock = ManualWallClock()

        func until(_ text: String) async throws {
            self.clock.advance(by: .seconds(1))
            // The reader sleeps only when it has read all there is.
            try await self.clock.waitForSleeper()
            #expect(self.seen.withLock { $0 } == text)
        }
    }

    @Test(.timeLimit(.minutes(5))) func itsEndIsFollowedAcrossRotations() async throws {
        let root = "/tmp/martlet-follow-\(UInt64.random(in: 0...UInt64.max))"
        try Files.makeDirectories(root)
        defer { try? Files.removeTree(root) }
        let log = root + "/0.log"
        for text in ["one", "two", "three"] { try Self.append(text, to: log) }
        let watch = Watch()
        var options = LogOptions()
        options.follow = true
        options.tailLines = 1
        let reader = LogReader(options: options, clock: watch.clock) { watch.isRunning.withLock { $0 } }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                try await reader.read(ContainerLogFile(.init(log, depth: 1))) { bytes in
                    watch.seen.withLock { $0 += String(decoding: bytes, as: UTF8.self) }
                }
            }
            try await watch.until("three\n")
            try Self.append("four", to: log)
            try await watch.until("three\nfour\n")
            try Self.append("five", to: log)
            try Files.rename(log, to: root + "/0.log.1")
            try Self.append("six", to: log)
            try await watch.until("three\nfour\nfive\nsix\n")
            watch.isRunning.withLock { $0 = false }
            watch.clock.advance(by: .seconds(1))
            // The reader ends with the container.
            try await group.waitForAll()
        }
    }

    @Test(arguments: ["9999-12-31T23:59:59Z", "0001-01-01T00:00:00Z"]) func anyMomentIsBorne(_ text: String) throws {
        let options = try LogOptions(query: ["sinceTime": text], now: Instant(nanosecondsSinceEpoch: 0))
        #expect(options.since == Instant(nanosecondsSinceEpoch: text.hasPrefix("9") ? .max : .min))
        let long = try LogOptions(query: ["sinceSeconds": "\(Int.max)"], now: Instant(nanosecondsSinceEpoch: 0))
        #expect(long.since == Instant(nanosecondsSinceEpoch: .min))
    }

    @Test func aTailDoesNotGrowWhileItIsRead() async throws {
        let root = "/tmp/martlet-tail-\(UInt64.random(in: 0...UInt64.max))"
        try Files.makeDirectories(root)
        defer { try? Files.removeTree(root) }
        let log = root + "/0.log"
        for text in ["one", "two", "three"] { try Self.append(text, to: log) }
        var options = LogOptions()
        options.tailLines = 2
        let reader = LogReader(options: options, clock: Watch().clock) { true }
        var seen = ""
        try await reader.read(ContainerLogFile(.init(log, depth: 1))) { bytes in
            if seen.isEmpty { try Self.append("four", to: log) }
            seen += String(decoding: bytes, as: UTF8.self)
        }
        #expect(seen == "two\nthree\n")
    }
}
