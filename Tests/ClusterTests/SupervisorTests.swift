import Core
import Logging
import Synchronization
import TestSupport
import Testing

@testable import Supervision

/// Components that end, by an error or without one.
struct SupervisorTests {
    private struct Failure: Error {}

    private let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    /// Counts how often a component has started.
    private final class Starts: Sendable {
        private let count = Mutex(0)

        func next() -> Int {
            self.count.withLock { count in
                count += 1
                return count
            }
        }
    }

    @Test func aCrashIsAnnouncedUntilThatSucceeds() async throws {
        let processTable = try ProcessTable()
        processTable.crashes.write(["first"])
        await #expect(throws: Failure.self) { try await processTable.announceCrashes { _ in throw Failure() } }
        var announced: [String] = []
        try await processTable.announceCrashes { announced.append($0) }
        processTable.crashes.write(["first", "second"])
        try await processTable.announceCrashes { announced.append($0) }
        #expect(announced == ["first", "second"])
    }

    @Test(arguments: [true, false])
    func aComponentThatEndsStartsAnew(byError: Bool) async throws {
        let processTable = try ProcessTable()
        let supervisor = Supervisor(sharing: (processTable, .node))
        supervisor.didStart()
        let starts = Starts()
        let (restarted, restart) = AsyncStream.makeStream(of: Int.self)
        let run = Task { [logger] in
            try await supervisor.run("dns", logger: logger) {
                let start = starts.next()
                guard start == 1 else {
                    restart.yield(start)
                    return try await untilCancelled()
                }
                if byError { throw Failure() }
            }
        }
        #expect(await restarted.first { _ in true } == 2)
        // It has only just begun again.
        let health = processTable.health(now: SystemWallClock().steady())
        #expect(health.map(\.name) == ["controllers-process", "dns", "node-process"])
        #expect(health.map(\.failure) == [nil, byError ? "Failure()" : "dns ended by itself", nil])
        run.cancel()
        await #expect(throws: CancellationError.self) { try await run.value }
    }

    @Test(arguments: [nil, Duration.seconds(1000)])
    func anEndDuringTheStartIsTheStartersToSee(startTime: Duration?) async {
        let supervisor = Supervisor(startTime: startTime)
        await #expect(throws: Failure.self) {
            try await supervisor.run("dns", logger: self.logger) { throw Failure() }
        }
        await #expect(throws: PartEnded(name: "proxy")) {
            try await supervisor.run("proxy", logger: self.logger) {}
        }
    }

    @Test func pausesGrowWhileAComponentFailsAndHealthSaysSo() {
        var life = ComponentLife()
        let begin = Instant(nanosecondsSinceEpoch: 0)
        #expect(life.failure(now: begin) == nil)
        var now = begin
        var pauses: [Duration] = []
        for _ in 0..<8 {
            life.started(now: now)
            now = now + .seconds(1)
            pauses.append(life.ended(Failure(), now: now))
            #expect(life.failure(now: now) == "Failure()")
        }
        #expect(pauses == [.milliseconds(500)] + [1, 2, 4, 8, 16, 30, 30].map { .seconds($0) })
        life.started(now: now)
        #expect(life.failure(now: now + .seconds(9)) != nil)
        #expect(life.failure(now: now + .seconds(10)) == nil)
        #expect(life.ended(Failure(), now: now + .seconds(20)) == .milliseconds(500))
    }

    /// The parts of a component: with one of them gone it is no whole any more.
    @Test func aPartThatReturnsEndsTheOthers() async {
        let (ended, end) = AsyncStream.makeStream(of: Void.self)
        await #expect(throws: PartEnded(name: "informers")) {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addPart("server") {
                    defer { end.yield() }
                    try await untilCancelled()
                }
                group.addPart("informers") {}
                try await group.next()
            }
        }
        #expect(await ended.first { _ in true } != nil)
    }
}
