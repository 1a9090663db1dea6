internal import Core
internal import Documents
internal import Linux
internal import Logging
internal import Subprocess

#if canImport(System)
    internal import System
#else
    internal import SystemPackage
#endif

/// Shutdown signals from systemd-logind. A `systemd-inhibit` process holds the inhibitor lock for as long as a `busctl`
/// process monitors the signals: so the kernel releases the lock whatever happens to the kubelet, and the kubelet
/// speaks no D-Bus itself.
struct LogindSource: ShutdownSource {
    private static let manager = "org.freedesktop.login1.Manager"
    private static let path = "/org/freedesktop/login1"
    private static let overridePath = "/etc/systemd/logind.conf.d/99-kubelet.conf"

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
        var options = PlatformOptions()
        options.processGroupID = 0
        options.teardownSequence = [
            .gracefulShutDown(toProcessGroup: true, allowedDurationToNextStep: .seconds(1))
        ]
        let result = try await Subprocess.run(
            .path(FilePath(self.inhibitPath)),
            arguments: Arguments(arguments),
            platformOptions: options,
            input: .none,
            output: .sequence,
            error: .discarded
        ) { execution in
            var isHandled = false
            for try await line in execution.standardOutput.strings() {
                guard let isBeginning = Self.isBeginning(line) else { continue }
                await handle(isBeginning)
                // Once a shutdown is handled, both processes are terminated, which releases the lock.
                guard isBeginning else { continue }
                isHandled = true
                try? execution.send(signal: .terminate, toProcessGroup: true)
            }
            return isHandled
        }
        guard result.closureResult || Task.isCancelled else {
            throw OperationError("\(self.inhibitPath): \(result.terminationStatus)")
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
