internal import Core
internal import Linux
package import Logging
internal import Signals

/// Runs something until it fails, or is cancelled by SIGTERM or SIGINT.
package enum ComponentRun {
    /// Runs a standalone component until a signal arrives. If the component ends in its first seconds, the process
    /// ends. If it ends later, it is restarted.
    /// - Parameter certificates: the certificate files that are reloaded meanwhile.
    package static func supervised(
        _ name: String,
        logger: Logger,
        following certificates: CertificateFiles? = nil,
        _ body: @escaping @Sendable () async throws -> Void
    ) async throws {
        let supervisor = Supervisor(startTime: ComponentLife.steadyTime)
        try await Self.untilSignalled(following: certificates) {
            try await supervisor.run(name, logger: logger, body)
        }
    }

    /// Runs `body` until it throws, or until SIGTERM or SIGINT cancels it.
    /// - Parameter certificates: the certificate files that are reloaded meanwhile.
    package static func untilSignalled(
        following certificates: CertificateFiles? = nil,
        _ body: @escaping @Sendable () async throws -> Void
    ) async throws {
        DescriptorLimit.raise()
        if let zones = BundledFiles.path(.timeZones) { TimeZoneRules.addDatabase(at: zones) }
        try await Self.untilEnd { group in
            group.addPart("component", body)
            group.addPart("return of memory") { try await MemoryReturn.run(clock: CoalescingClock.system) }
            if let certificates { group.addPart("certificate reload") { await certificates.run() } }
        }
    }

    /// Runs `body` until it returns or throws, unless SIGTERM or SIGINT cancels it first.
    package static func untilDone(_ body: @escaping @Sendable () async throws -> Void) async throws {
        try await Self.untilEnd { group in group.addTask { try await body() } }
    }

    private static func untilEnd(_ start: (inout ThrowingTaskGroup<Void, any Error>) -> Void) async throws {
        // A peer that goes away is an error of its connection, not the end of the process.
        Signal.ignoreBrokenPipes()
        let signals = await SignalTrap.stream(of: Signal.terminate, Signal.interrupt)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { for await _ in signals { return } }
            start(&group)
            try await group.next()
            group.cancelAll()
            do {
                for try await _ in group {}
            } catch {
                // What a component throws while it is being cancelled is no failure.
            }
        }
    }
}
