internal import Linux

/// A server that a benchmark runs as a process of its own.
final class ServerProcess {
    /// A server's startup timeout.
    static let startTime = Duration.seconds(30)

    let name: String
    /// The process ID of the latest start.
    private(set) var pid: Int32 = 0
    private let child: Child
    /// Nil before the start, and once the process is reaped.
    private var handle: ProcessHandle?
    private var exitStatus: Int32 = 0

    /// - Parameter errors: its standard error; nil: discarded, as its output is.
    init(_ name: String, program: String, _ arguments: [String], errors: Descriptor? = nil) {
        self.name = name
        self.child = Child(
            path: program,
            arguments: arguments,
            environment: CurrentProcess.environment,
            standard: (nil, nil, errors)
        )
    }

    /// Creates a temporary directory for a benchmark's servers. The caller removes it.
    static func makeDirectory(for benchmark: String, mode: UInt32 = 0o755) throws -> String {
        let directory = "\(CurrentProcess.temporaryDirectory)/martlet-\(benchmark)-\(CurrentProcess.id)"
        try Files.makeDirectories(directory, mode: mode)
        return directory
    }

    /// Throws if the process has exited.
    func check() throws {
        if try self.handle?.waitForExit(milliseconds: 0) == false { return }
        self.waitForEnd()
        throw BenchError(message: "\(self.name) stopped with status \(self.exitStatus)")
    }

    /// Starts or restarts the process.
    func start() throws {
        self.pid = try self.child.start()
        self.handle = try ProcessHandle(pid: self.pid)
    }

    /// Waits until it answers; throws when it ends by itself, or has not answered by the deadline.
    func wait(
        until deadline: ContinuousClock.Instant = .now + ServerProcess.startTime,
        _ answers: () async -> Bool
    ) async throws {
        let late = BenchError(message: "\(self.name) did not answer within \(Self.startTime)")
        try await SystemWallClock().wait(every: .milliseconds(2), timeout: deadline - .now, throwing: late) {
            try self.check()
            return await answers()
        }
    }

    /// Kills the process with SIGKILL, and returns the time at which the signal was sent.
    func kill() -> ContinuousClock.Instant {
        let now = ContinuousClock.now
        try? self.handle?.signal(Signal.kill)
        return now
    }

    /// Blocks until it has ended, and reaps it.
    func waitForEnd() {
        guard self.handle.take() != nil, let status = try? Child.wait(pid: self.pid) else { return }
        self.exitStatus = status
    }

    func stop() {
        try? self.handle?.signal(Signal.terminate)
        self.waitForEnd()
    }
}
