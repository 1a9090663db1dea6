internal import Core
internal import Linux
internal import Logging
internal import Signals

/// Runs something until it fails, or is cancelled by SIGTERM or SIGINT.
enum ComponentRun {
    /// Runs one component, alone in its process, until a signal. One that ends in its first seconds ends the process;
    /// later it starts anew.
    /// - Parameter certificates: what is read anew meanwhile.
    static func supervised(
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

    /// Runs what ends only by an error or a signal.
    /// - Parameter certificates: what is read anew meanwhile.
    static func untilSignalled(
        following certificates: CertificateFiles? = nil,
        _ body: @escaping @Sendable () async throws -> Void
    ) async throws {
        DescriptorLimit.raise()
        try await Self.untilEnd { group in
            group.addPart("component", body)
            group.addPart("return of memory") { try await MemoryReturn.run(clock: CoalescingClock.system) }
            if let certificates { group.addPart("certificate reload") { await certificates.run() } }
        }
    }

    /// Runs what ends by itself, unless a signal comes before.
    static func untilDone(_ body: @escaping @Sendable () async throws -> Void) async throws {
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
