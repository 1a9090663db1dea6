internal import Core
internal import Glibc
internal import Linux
internal import Logging
internal import Logs
internal import Systemd

/// Shutdown signals from systemd-logind, which waits for as long as the kubelet holds an inhibitor lock.
struct LogindSource: ShutdownSource {
    private static let eventsMax = 64

    /// The time for which a shutdown is inhibited.
    let delay: Duration
    var logind = LoginManager()
    let logger: Logger

    func follow(_ handle: @escaping @Sendable (Bool) async -> Void) async throws {
        let (events, feed) = AsyncStream<LoginManager.Event>.makeStream(
            bufferingPolicy: .bufferingNewest(Self.eventsMax)
        )
        async let watching: Void = self.watch(feeding: feed)
        var lock: Descriptor?
        for await event in events {
            if event != .subscribed { await handle(event == .shutdownBegan) }
            withExtendedLifetime(lock) {}
            lock = nil
            guard event != .shutdownBegan else { continue }
            lock = try await self.logind.delayShutdown(
                who: "kubelet",
                why: "Kubelet needs time to handle node shutdown"
            )
            try await self.extendDelay()
            self.logger.succeeded(to: "hold shutdown inhibitor lock")
        }
        try await watching
    }

    private func watch(feeding feed: AsyncStream<LoginManager.Event>.Continuation) async throws {
        defer { feed.finish() }
        try await self.logind.watch { feed.yield($0) }
    }

    /// Raises logind's `InhibitDelayMaxSec` if it is shorter than `delay`, because logind never waits longer.
    private func extendDelay() async throws {
        guard try await self.logind.delayMax() < self.delay, let manager = UnitManager.system else { return }
        let seconds = Int64((self.delay / .seconds(1)).rounded(.up))
        let text = "# The kubelet's shutdown grace period\n[Login]\nInhibitDelayMaxSec=\(seconds)\n"
        do {
            try Files.makeDirectories(Files.parent(LoginManager.overridePath))
            try Files.replace(LoginManager.overridePath, with: Array(text.utf8), mode: 0o644, durable: false)
            try await manager.signal("systemd-logind.service", SIGHUP)
        } catch {
            self.logger.warning("failed to raise logind's InhibitDelayMaxSec", metadata: [LogKey.error: "\(error)"])
        }
    }
}
