internal import Crypto
internal import Synchronization

/// Keeps the components of a process away from objects that have crashed them twice, until those objects change.
/// A write of the status is no change. Components use it through `GuardedWork`.
///
/// There is one for each process, as a crash is a matter of the whole process. State: `Mutex`; the history is constant,
/// since it changes only when a process ends.
package final class Quarantine: Sendable {
    /// The time for which a key without an object is skipped, since its changes cannot be detected. The event for an
    /// object that is still skipped is repeated after half of this time.
    package static let retryInterval = Duration.seconds(600)
    /// The reason of the event on a skipped object.
    package static let eventReason = "SkippedAfterCrashes"

    private static let installed = AtomicLazyReference<Quarantine>()
    private static let inactive = Quarantine(history: CrashHistory(), slots: nil)

    /// The quarantine of this process. Without a supervisor it marks and skips nothing.
    package static var current: Quarantine { Self.installed.load() ?? Self.inactive }

    private struct State {
        var unreported: [CrashSuspect: GuardedWork] = [:]
        var reportedAt: [CrashSuspect: Instant] = [:]
    }

    /// The history's entries by the identity of their objects.
    private let entries: [String: [CrashHistory.Entry]]
    private let slots: WorkSlots?
    private let setTimeLimit: @Sendable (Bool) -> Void
    private let clock: any WallClock
    private let state = Mutex(State())
    private let wakeup = WakeupSignal()

    /// A quarantine for the objects in `history`, which marks all work in `slots`.
    /// - Parameter setTimeLimit: called on the working thread with true before marked work, and with false after it.
    package init(
        history: CrashHistory,
        slots: WorkSlots?,
        clock: any WallClock = SystemWallClock(),
        setTimeLimit: @escaping @Sendable (Bool) -> Void = { _ in }
    ) {
        self.entries = Dictionary(grouping: history.entries, by: \.suspect.identity)
        self.slots = slots
        self.setTimeLimit = setTimeLimit
        self.clock = clock
    }

    /// Makes this the quarantine of the process. Only the first call has an effect.
    package func install() { _ = Self.installed.storeIfNil(self) }

    func run<Result>(_ work: GuardedWork, _ body: () throws -> Result) rethrows -> Result {
        guard let slots = self.slots else { return try body() }
        var suspect = work.suspect
        if self.entry(of: suspect) != nil { suspect.fingerprint = Self.fingerprint(of: work) }
        self.setTimeLimit(true)
        defer { self.setTimeLimit(false) }
        return try slots.marking(suspect, body)
    }

    func skips(_ work: GuardedWork) -> Bool {
        guard !self.entries.isEmpty, let entry = self.entry(of: work.suspect), entry.count >= CrashHistory.crashesMax,
            entry.suspect.fingerprint == Self.fingerprint(of: work)
        else { return false }
        guard work.object != nil || (entry.time..<entry.time + Self.retryInterval).contains(self.clock.now()) else {
            return false
        }
        let now = self.clock.steady()
        self.state.withLock { state in
            if let last = state.reportedAt[entry.suspect], now - last < Self.retryInterval / 2 { return }
            state.reportedAt[entry.suspect] = now
            state.unreported[entry.suspect] = work
        }
        self.wakeup.signal()
        return true
    }

    /// Logs what is skipped and records a Warning event on it, until the task is cancelled.
    /// - Parameter host: the name of this node.
    package func report(through client: KubernetesClient, host: String, logger: Logger) async {
        let recorder = EventRecorder(
            client: client,
            component: "martlet",
            host: host,
            clock: self.clock,
            logger: logger
        )
        async let _ = recorder.run()
        while !Task.isCancelled {
            let skipped = self.state.withLock { state in
                defer { state.unreported = [:] }
                return state.unreported
            }
            for (suspect, work) in skipped {
                logger.warning("skipping an object after two crashes", metadata: ["object": "\(suspect)"])
                guard let object = work.object else { continue }
                let message =
                    "\(work.component) on \(host) crashed twice while it worked on this object, and skips it until it "
                    + "is changed or deleted. The crash reports are in crashes/ below that node's data directory."
                recorder.record(
                    CoreV1.ObjectReference(to: object),
                    .warning,
                    reason: Self.eventReason,
                    message: message
                )
            }
            await self.wakeup.wait()
        }
    }

    private func entry(of suspect: CrashSuspect) -> CrashHistory.Entry? {
        self.entries[suspect.identity]?.first { $0.suspect.component == suspect.component }
    }

    private static func fingerprint(of work: GuardedWork) -> String {
        Hexadecimal.encode(SHA256.hash(data: Array(Hexadecimal.encode(work.content).utf8)))
    }
}
