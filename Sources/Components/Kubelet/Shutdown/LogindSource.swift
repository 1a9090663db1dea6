internal import Core
internal import Documents
internal import Linux
internal import Logging

/// Shutdown signals from systemd-logind. A `systemd-inhibit` process holds the inhibitor lock for as long as a `busctl`
/// process monitors the signals, so that the kubelet speaks no D-Bus itself. Both outlive a kubelet that crashes.
struct LogindSource: ShutdownSource {
    private static let manager = "org.freedesktop.login1.Manager"
    private static let path = "/org/freedesktop/login1"
    private static let overridePath = "/etc/systemd/logind.conf.d/99-kubelet.conf"
    private static let signalsMax = 64

    /// The time for which a shutdown is inhibited.
    let delay: Duration
    var inhibitPath = "/usr/bin/systemd-inhibit"
    var busctlPath = "/usr/bin/busctl"
    let logger: Logger

    func follow(_ handle: @escaping @Sendable (Bool) async -> Void) async throws {
        await self.extendDelay()
        // An inhibitor lock serves one shutdown: logind proceeds when it is released.
        while !Task.isCancelled { try await self.followOnce(handle) }
    }

    /// Follows until a shutdown was handled.
    private func followOnce(_ handle: @escaping @Sendable (Bool) async -> Void) async throws {
        let match = "type='signal',interface='\(Self.manager)',member='PrepareForShutdown',path='\(Self.path)'"
        let arguments = [
            "--what=shutdown", "--mode=delay", "--who=kubelet",
            "--why=Kubelet needs time to handle node shutdown", self.busctlPath, "--system", "--json=short",
            "--match=\(match)", "monitor",
        ]
        let (signals, feed) = AsyncStream.makeStream(of: Bool.self, bufferingPolicy: .bufferingOldest(Self.signalsMax))
        // Leaving this scope terminates both processes, which releases the lock.
        async let ending = self.monitor(arguments, feeding: feed)
        for await isBeginning in signals {
            await handle(isBeginning)
            if isBeginning { return }
        }
        let reason = await ending
        guard Task.isCancelled else { throw OperationError(reason) }
    }

    /// Runs the two processes and passes on their signals. Returns the reason for which they ended.
    private func monitor(_ arguments: [String], feeding feed: AsyncStream<Bool>.Continuation) async -> String {
        defer { feed.finish() }
        do {
            try await Program(path: self.inhibitPath).follow(arguments) { line in
                if let isBeginning = Self.isBeginning(line) { feed.yield(isBeginning) }
            }
            return "\(self.inhibitPath) has exited"
        } catch {
            return "\(error)"
        }
    }

    /// True if a line from `busctl` signals the start of a shutdown; nil for an unrelated line.
    static func isBeginning(_ line: String) -> Bool? {
        guard let message = try? JSONParser.parse(Array(line.utf8)), message["type"]?.string == "signal",
            message["member"]?.string == "PrepareForShutdown", message["interface"]?.string == Self.manager,
            case .array(let data)? = message["payload"]?["data"], case .bool(let isBeginning)? = data.first
        else { return nil }
        return isBeginning
    }

    // MARK: The longest delay

    /// Raises logind's `InhibitDelayMaxSec` if it is shorter than `delay`, because logind never waits longer.
    private func extendDelay() async {
        let bus = SystemBus(busctlPath: self.busctlPath)
        do {
            let words = try await bus.output(
                ["get-property", "org.freedesktop.login1", Self.path, Self.manager, "InhibitDelayMaxUSec"]
            ).split { $0.isWhitespace }
            guard words.count == 2, let microseconds = Int64(words[1]), .microseconds(microseconds) < self.delay else {
                return
            }
            let seconds = Int64((self.delay / .seconds(1)).rounded(.up))
            let text = "# The kubelet's shutdown grace period\n[Login]\nInhibitDelayMaxSec=\(seconds)\n"
            try Files.makeDirectories(Files.parent(Self.overridePath))
            try Files.replace(Self.overridePath, with: Array(text.utf8), mode: 0o644)
            _ = try await bus.output(
                [
                    "call", "org.freedesktop.systemd1", "/org/freedesktop/systemd1", "org.freedesktop.systemd1.Manager",
                    "KillUnit", "ssi", "systemd-logind.service", "all", "1",
                ]
            )
        } catch {
            self.logger.warning("failed to raise logind's InhibitDelayMaxSec", metadata: [LogKey.error: "\(error)"])
        }
    }
}
