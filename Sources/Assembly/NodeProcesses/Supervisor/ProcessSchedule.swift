internal import Core
internal import Reporting
internal import Supervision

/// Decides when the processes of a node start, restart and stop. It does no I/O.
///
/// A process alternates between being due to start and running. Once the node is stopping, no process becomes due.
struct ProcessSchedule {
    /// The way in which a process has ended.
    enum End: Equatable, CustomStringConvertible {
        case exit(status: Int32)
        /// The process was ended by a signal. `hasSuspect` is true if it was working on an object.
        case signal(Int32, hasSuspect: Bool)

        var description: String {
            switch self {
            case .exit(let status): "its process exited with status \(status)"
            case .signal(let number, _): "its process was ended by signal \(number)"
            }
        }
    }

    /// The longest back-off after a crash on an object. Such crashes stop by themselves, since the object is skipped,
    /// and there may be many objects to get through.
    private static let suspectPauseMax = Duration.seconds(2)

    /// The time that processes have to end before a planned restart. They would wait much longer for clients at an
    /// address that is gone.
    private static let restartTime = Duration.seconds(2)

    /// The start time and last failure of each process, by the name of its role.
    private(set) var lives: [String: ComponentLife] = [:]
    /// The supervisor's exit status and the time at which it kills what is left; nil unless the node is stopping.
    private(set) var stop: (status: Int32, deadline: Instant)?
    /// The processes that are ending so as to start anew together, and the time at which those left are killed.
    private(set) var restart: (roles: [ProcessRole], deadline: Instant)?
    /// True until the node has been ready.
    var isStarting = true
    private var due: [ProcessRole: Instant]

    init(roles: [ProcessRole], now: Instant) {
        self.due = Dictionary(uniqueKeysWithValues: roles.map { ($0, now) })
    }

    /// The time of the next start, or of the deadline for stopping if that is still to come.
    func nextWake(now: Instant) -> Instant? {
        (self.stop?.deadline ?? self.restart?.deadline).flatMap { $0 > now ? $0 : nil } ?? self.due.values.min()
    }

    /// The processes to start now, which count as running from here on.
    mutating func takeDue(now: Instant) -> [ProcessRole] {
        let roles = ProcessRole.allCases.filter { self.due[$0].map { $0 <= now } ?? false }
        for role in roles {
            self.due[role] = nil
            self.lives[role.rawValue, default: ComponentLife()].started(now: now)
        }
        return roles
    }

    /// Records that a process has ended. An error exit during startup stops the node, because the user who started it
    /// can fix the cause. A crash never stops the node: its cause may be an object that only the API server can remove.
    /// - Returns: the pause before its restart; nil if it was asked to end.
    mutating func ended(_ role: ProcessRole, _ end: End, now: Instant) -> Duration? {
        guard self.restart?.roles.contains(role) != true else { return nil }
        if case .exit(let status) = end, status != 0, self.isStarting { self.beginStop(status: status, now: now) }
        guard self.stop == nil else { return nil }
        var pause = self.lives[role.rawValue, default: ComponentLife()].ended(
            BootstrapError(.process, "\(end)"),
            now: now
        )
        if case .signal(_, hasSuspect: true) = end { pause = min(pause, Self.suspectPauseMax) }
        self.due[role] = now + pause
        return pause
    }

    /// Begins a planned restart. The ends of these processes are no failures, and none starts before `finishRestart`.
    mutating func beginRestart(of roles: [ProcessRole], now: Instant) {
        for role in roles { self.due[role] = nil }
        self.restart = (roles, now + Self.restartTime)
    }

    /// Lets the processes of a planned restart start. Call it when all of them have ended.
    mutating func finishRestart(now: Instant) {
        for role in self.restart?.roles ?? [] where self.stop == nil { self.due[role] = now }
        self.restart = nil
    }

    /// Stops the node, unless it is stopping already.
    mutating func beginStop(status: Int32, now: Instant) {
        self.due = [:]
        self.stop = self.stop ?? (status, now + ProcessLock.endTime)
    }
}
