internal import Core
internal import Documents
internal import Identity
internal import Logging
internal import Synchronization
internal import Transport

/// A file that is reloaded when it changes, with reload statistics. An invalid text is reported once, and the previous
/// one stays in force. State: `Mutex`.
final class ReloadedFile: Sendable {
    /// Counts of successful and failed reloads.
    struct Tally: Sendable {
        var successes = 0
        var failures = 0
        var lastSuccess: Instant?
        var lastFailure: Instant?
    }

    private struct State {
        /// The text that is in force.
        var inForce: String
        /// The last contents read, or the read error.
        var seen: String
        /// The time to retry after a transient failure, on the monotonic clock.
        var retry: Instant?
        var tally = Tally()
    }

    /// The meaning of a look at the file.
    private enum Change {
        case none
        case new
        /// The text has failed for a transient reason, and its pause is over.
        case dueAgain
        /// The text in force is back after a failure.
        case reverted
    }

    /// The poll interval: a revocation must take effect within a second.
    private static let interval = Duration.milliseconds(500)
    private static let retryPause = Duration.seconds(10)

    let path: String
    private let read: @Sendable (String) throws -> String
    private let clock: any WallClock
    private let state: Mutex<State>

    /// - Parameters:
    ///   - text: what the file said at the start.
    ///   - read: returns the present text of the path, which may also be a directory.
    init(
        path: String,
        text: String,
        clock: any WallClock,
        read: @escaping @Sendable (String) throws -> String = ReloadedFile.read
    ) {
        self.path = path
        self.read = read
        self.clock = clock
        self.state = Mutex(State(inForce: text, seen: text))
    }

    /// The text that is in force.
    var text: String { self.state.withLock { $0.inForce } }
    var tally: Tally { self.state.withLock { $0.tally } }

    /// Passes each new text to `apply` until the task is cancelled. A text for which it throws a `ConfigurationError`
    /// is not retried; after any other error it is.
    func run(logger: Logger, _ apply: (String) async throws -> Void) async {
        repeat {
            await self.check(logger, apply)
        } while (try? await self.clock.sleep(for: Self.interval)) != nil
    }

    /// As `run`, but woken by inotify. Not for files that revoke access: a change that the kernel does not report,
    /// as on NFS, takes half a minute.
    func watch(logger: Logger, _ apply: (String) async throws -> Void) async {
        let directory = self.path.lastIndex(of: "/").map { String(self.path[...$0]) } ?? "."
        await FileWatcher.run(pollInterval: Self.interval, clock: self.clock) { watcher in
            let isWatched = watcher.add(directory) && watcher.add(self.path)
            await self.check(logger, apply)
            return isWatched && self.state.withLock { $0.retry == nil }
        }
    }

    /// Looks at the file once.
    func check(_ logger: Logger, _ apply: (String) async throws -> Void) async {
        let found = Result { try self.read(self.path) }
        let now = self.clock.now()
        let change = self.notice(found, self.clock.steady())
        if change == .reverted {
            logger.notice("configuration file is as it was before the error", metadata: [LogKey.path: "\(self.path)"])
        }
        guard change == .new || change == .dueAgain else { return }
        do {
            let text = try found.get()
            try await apply(text)
            self.state.withLock { state in
                state.inForce = text
                state.retry = nil
                state.tally.successes += 1
                state.tally.lastSuccess = now
            }
            logger.notice("configuration file reloaded", metadata: [LogKey.path: "\(self.path)"])
        } catch {
            guard !Task.isCancelled else { return }
            self.state.withLock { state in
                state.retry = error is ConfigurationError ? nil : self.clock.steady() + Self.retryPause
                state.tally.failures += 1
                state.tally.lastFailure = now
            }
            guard change == .new else { return }
            let metadata: Logger.Metadata = [LogKey.path: "\(self.path)", LogKey.error: "\(error)"]
            logger.error("failed to reload configuration file", metadata: metadata)
        }
    }

    /// Records the result of a read, and compares it with the one before.
    private func notice(_ found: Result<String, any Error>, _ now: Instant) -> Change {
        let seen: String
        switch found {
        case .success(let text): seen = text
        case .failure(let error): seen = "\(error)"
        }
        return self.state.withLock { state in
            if seen == state.inForce { state.retry = nil }
            guard seen != state.seen else { return state.retry.map { $0 <= now } == true ? .dueAgain : .none }
            state.seen = seen
            return seen == state.inForce ? .reverted : .new
        }
    }

    /// - Throws: when there is no such file, or it can not be read.
    static func read(_ path: String) throws -> String {
        guard let text = try KeyFile.read(path) else { throw IdentityError(.file, "read \(path): no such file") }
        return text
    }
}
