import Foundation
import Glibc
import Linux
import Logging
import Synchronization
import TestSupport
import Testing

@testable import Kubelet

/// What systemd-logind says, over a real bus on which the test speaks in its place.
struct LogindSourceTests {
    private static let busctl = "/usr/bin/busctl"
    private static let daemon = "/usr/bin/dbus-daemon"
    private static let isPossible = [Self.busctl, Self.daemon].allSatisfy {
        FileManager.default.isExecutableFile(atPath: $0)
    }

    @Test(arguments: [
        (#"{"type":"signal","interface":"org.freedesktop.login1.Manager","member":"PrepareForShutdown","#, true),
        (#"{"type":"signal","interface":"org.freedesktop.login1.Manager","member":"PrepareForSleep","#, false),
        (#"{"type":"method_call","interface":"org.freedesktop.login1.Manager","member":"PrepareForShutdown","#, false),
    ]) func onlyTheSignalCounts(_ head: String, _ counts: Bool) {
        let line = head + #""payload":{"type":"b","data":[true]}}"#
        #expect(LogindSource.isBeginning(line) == (counts ? true : nil))
        #expect(LogindSource.isBeginning("nonsense") == nil)
        #expect(LogindSource.isBeginning(head + #""payload":{"type":"b","data":[]}}"#) == nil)
    }

    @Test func withoutLogindThereIsAnError() async {
        var source = LogindSource(delay: .zero, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        source.inhibitPath = "/bin/false"
        await #expect(throws: OperationError.self) { try await source.follow { _ in } }
    }

    /// A bus, a stand-in for systemd-inhibit that notes when it begins and ends, and busctl itself.
    @Test(.enabled(if: isPossible, "needs systemd's busctl and dbus-daemon"))
    func aShutdownIsHeardAndHeldUp() async throws {
        let scratch = "/tmp/martlet-logind-\(UInt64.random(in: 0...UInt64.max))"
        try Files.makeDirectories(scratch)
        defer { try? Files.removeTree(scratch) }
        let address = "unix:path=\(scratch)/bus"
        let policy = """
            <!DOCTYPE busconfig PUBLIC "-//freedesktop//DTD D-Bus Bus Configuration 1.0//EN"
              "http://www.freedesktop.org/standards/dbus/1.0/busconfig.dtd">
            <busconfig><listen>\(address)</listen><policy context="default">
              <allow send_destination="*" eavesdrop="true"/><allow eavesdrop="true"/><allow own="*"/>
            </policy></busconfig>
            """
        try Files.write(Array(policy.utf8), to: "\(scratch)/bus.conf")
        let script = """
            #!/bin/sh
            export DBUS_SYSTEM_BUS_ADDRESS=\(address)
            while [ "${1#--}" != "$1" ]; do echo "$1" >>\(scratch)/flags; shift; done
            echo held >>\(scratch)/log
            trap 'kill $child; echo released >>\(scratch)/log; exit 0' TERM
            "$@" & child=$!; wait $child
            """
        try Files.write(Array(script.utf8), to: "\(scratch)/inhibit", mode: 0o755)
        try Files.setMode("\(scratch)/inhibit", 0o755)
        let bus = Process()
        bus.executableURL = URL(filePath: Self.daemon)
        bus.arguments = ["--config-file=\(scratch)/bus.conf", "--nofork", "--nosyslog"]
        // Whoever starts the tests waits until nobody holds their output any more.
        bus.standardOutput = FileHandle.nullDevice
        bus.standardError = FileHandle.nullDevice
        try bus.run()
        defer {
            // Whether it hears of SIGTERM depends on the thread that it was started by.
            kill(bus.processIdentifier, SIGKILL)
            bus.waitUntilExit()
        }
        // Who looks for the bus before it is there gives up.
        try await eventually { Files.exists("\(scratch)/bus") }
        var source = LogindSource(delay: .zero, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        source.inhibitPath = "\(scratch)/inhibit"
        let heard = Mutex<[Bool]>([])
        let log: @Sendable () -> String = {
            (try? Files.read("\(scratch)/log")).map { String(decoding: $0, as: UTF8.self) } ?? ""
        }
        let following = Task { [source] in
            try await source.follow { isShuttingDown in
                heard.withLock { $0.append(isShuttingDown) }
                // The lock is held for as long as pods take to end.
                if isShuttingDown { #expect(!log().contains("released")) }
            }
        }
        func emit(_ isBeginning: Bool) throws {
            let process = Process()
            process.executableURL = URL(filePath: Self.busctl)
            process.environment = ["DBUS_SYSTEM_BUS_ADDRESS": address]
            process.arguments = [
                "--system", "emit", "/org/freedesktop/login1", "org.freedesktop.login1.Manager", "PrepareForShutdown",
                "b", isBeginning ? "true" : "false",
            ]
            process.standardError = FileHandle.nullDevice
            try process.run()
            process.waitUntilExit()
        }
        // Until somebody listens, nobody hears.
        try await eventually {
            try emit(false)
            return heard.withLock { $0.first == false }
        }
        try emit(true)
        try await eventually { heard.withLock { $0.contains(true) } }
        // Let go, and taken again for the next shutdown.
        try await eventually { log().hasSuffix("held\nreleased\nheld\n") }
        following.cancel()
        _ = try? await following.value
        try await eventually { log().hasSuffix("held\nreleased\n") }
        let flags = String(decoding: try Files.read("\(scratch)/flags"), as: UTF8.self)
        #expect(flags.hasPrefix("--what=shutdown\n--mode=delay\n--who=kubelet\n"))
    }
}
