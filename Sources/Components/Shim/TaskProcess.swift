internal import Linux

/// One process of a container: the first, or one added by Exec.
final class TaskProcess {
    /// The container's id.
    let containerID: String
    /// Empty for the first process.
    let execID: String
    let plan: StreamPlan
    /// The streams' names as the request gave them, for `State`.
    let names: (input: String, output: String, error: String)
    /// The open streams, from creation to deletion.
    var streams: ProcessStreams?
    private(set) var state: State = .creating
    /// An added process's description as the OCI runtime reads it, until it is started.
    var specification: [UInt8] = []
    /// True while the OCI runtime starts the process. An exit during that time is reported after the start.
    private(set) var isStarting = false
    private var endedEarly: (() -> Void)?
    private var waiters: [(ChildTable.Exit) -> Void] = []

    init(containerID: String, execID: String, plan: StreamPlan, names: (input: String, output: String, error: String)) {
        self.containerID = containerID
        self.execID = execID
        self.plan = plan
        self.names = names
    }

    /// Moves to the next state, and notifies the waiters on exit. A stopped process stays stopped.
    func advance(to state: State) {
        if case .stopped = self.state { return }
        self.state = state
        guard case .stopped(_, let exit) = state else { return }
        let waiters = self.waiters
        self.waiters = []
        for waiter in waiters { waiter(exit) }
    }

    /// A start begins.
    func beginStart() { self.isStarting = true }

    /// Calls `report` for the process's exit: now, or after the start that is in progress.
    func reportEnd(_ report: @escaping () -> Void) {
        if self.isStarting { self.endedEarly = report } else { report() }
    }

    /// Marks the start as reported, and reports any exit that happened during it.
    func finishStart() {
        self.isStarting = false
        let report = self.endedEarly
        self.endedEarly = nil
        report?()
    }

    /// Calls back when it has ended, at once if it has.
    func wait(_ handler: @escaping (ChildTable.Exit) -> Void) {
        if let exit = self.state.exit { handler(exit) } else { self.waiters.append(handler) }
    }
}

extension TaskProcess {
    /// The life of one process of a container, the first or one that was added.
    ///
    /// creating → created → running → stopped; a process that is killed before it runs goes from created to stopped.
    enum State: Equatable {
        /// The OCI runtime is creating the process.
        case creating
        /// An added process that was announced but not started has no pid.
        case created(pid: Int32)
        case running(pid: Int32)
        case stopped(pid: Int32, ChildTable.Exit)

        /// The process id; 0 when it has none yet.
        var pid: Int32 {
            switch self {
            case .creating: 0
            case .created(let pid), .running(let pid), .stopped(let pid, _): pid
            }
        }

        /// The exit status; nil until the process has exited.
        var exit: ChildTable.Exit? {
            if case .stopped(_, let exit) = self { exit } else { nil }
        }

        /// The state as containerd's API names it.
        var wire: ContainerdTask.Status {
            switch self {
            case .creating: .unknown
            case .created: .created
            case .running: .running
            case .stopped: .stopped
            }
        }
    }
}
