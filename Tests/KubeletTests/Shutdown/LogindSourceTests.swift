import Logging
import Synchronization
import Systemd
import TestSupport
import Testing

@testable import Kubelet

/// The kubelet's dealings with systemd-logind, over a real bus on which the test speaks in its place.
@Suite(.needs("/usr/bin/dbus-daemon"))
struct LogindSourceTests {
    private let logind = FakeLogind()

    private var source: LogindSource {
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        return LogindSource(delay: .seconds(5), logind: LoginManager(socket: self.logind.socket), logger: logger)
    }

    @Test(arguments: [false, true]) func aMissingLogindIsToldFromAFailure(hasBus: Bool) async throws {
        defer { self.logind.stop() }
        if hasBus { try await self.logind.startBus() }
        let error = await #expect(throws: BusError.self) { try await self.source.follow { _ in } }
        #expect(error?.isAbsence == true)
    }

    @Test func aShutdownIsHeardAndHeldUp() async throws {
        defer { self.logind.stop() }
        try await self.logind.startBus()
        self.logind.serve()
        #expect(try await self.source.logind.delayMax() == .seconds(5))
        let heard = Mutex<[String]>([])
        let following = Task {
            try await self.source.follow { isShuttingDown in
                let isHeld = self.logind.locks.contains(true)
                heard.withLock {
                    $0.append("\(isShuttingDown ? "shutdown" : "cancelled"), \(isHeld ? "held" : "free")")
                }
            }
        }
        try await eventually { self.logind.locks == [true] }
        #expect(self.logind.requests.map { [$0.first, $0.last] } == [["shutdown", "delay"]])
        self.logind.forgeAnnouncement()
        self.logind.announce(true)
        try await eventually { self.logind.locks == [false] }
        self.logind.announce(false)
        try await eventually { self.logind.locks == [false, true] }
        #expect(heard.withLock { $0 } == ["shutdown, held", "cancelled, free"])
        following.cancel()
        try await following.value
        try await eventually { self.logind.locks == [false, false] }
    }

    @Test func theEndOfTheBusIsAnErrorAndTheNextBusIsUsed() async throws {
        defer { self.logind.stop() }
        for locks in [[true], [false, true]] {
            try await self.logind.startBus()
            self.logind.serve()
            let following = Task { try await self.source.follow { _ in } }
            try await eventually { self.logind.locks == locks }
            self.logind.stop()
            await #expect(throws: BusError.self) { try await following.value }
        }
    }
}
