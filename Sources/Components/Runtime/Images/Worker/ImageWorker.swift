internal import CJail
internal import Core
internal import Jail
internal import Linux

/// A disposable child process that reads a part of an image, so that no image can exhaust or corrupt the node's own
/// process. It gets bytes through one pipe and answers through another, and is killed when this object is released.
///
/// All calls block, and are for one thread at a time.
final class ImageWorker: Sendable {
    /// The time between two looks at the deadline and at the caller's conditions.
    private static let tickMilliseconds: Int32 = 1000
    private static let chunkBytes = 256 << 10

    private let process: Process
    private let job: WorkerJob
    private let workers: ImageWorkers

    var pid: Int32 { self.process.pid }

    /// The writing end of the worker's input. The input ends when it is released.
    struct Input: Sendable {
        fileprivate let pipe: Descriptor
    }

    /// A child that waits for its job, or does it.
    final class Process: Sendable {
        fileprivate let pid: Int32
        fileprivate let answers: Descriptor

        private init(pid: Int32, answers: Descriptor) {
            self.pid = pid
            self.answers = answers
        }

        deinit {
            // Nobody else reaps the child, so the PID is still its own.
            try? ProcessHandle(pid: self.pid)?.signal(Signal.kill)
            _ = try? Child.wait(pid: self.pid)
        }

        /// Starts a child, without waiting for it.
        static func start(_ program: String) throws -> (process: Process, input: Input) {
            // A worker that refuses an archive does not read the rest.
            Signal.ignoreBrokenPipes()
            let input = try Descriptor.pipe()
            let output = try Descriptor.pipe()
            martlet_jail_enlarge_pipe(input.writing.number)
            try input.writing.setNonblocking(true)
            // The node's environment may hold a proxy's password. Standard error is a descriptor that leads to no file,
            // since the worker could change the owner even of `/dev/null`.
            let child = Child(
                path: program,
                arguments: [WorkerProgram.argument],
                environment: CurrentProcess.environment.filter { $0.hasPrefix("LD_LIBRARY_PATH=") },
                standard: (input.reading, output.writing, input.reading)
            )
            return (Process(pid: try child.start(), answers: output.reading), Input(pipe: input.writing))
        }
    }

    private init(_ process: Process, job: WorkerJob, workers: ImageWorkers) {
        self.process = process
        self.job = job
        self.workers = workers
    }

    /// Gives a job to a new worker, without waiting for it.
    static func start(_ job: WorkerJob, among workers: ImageWorkers) throws -> (worker: ImageWorker, input: Input) {
        let (process, input) = try workers.takeProcess()
        let worker = ImageWorker(process, job: job, workers: workers)
        try worker.send(WorkerJob.frame(try JSONFile.encode(job)), to: input)
        return (worker, input)
    }

    /// Writes to the worker, unless it has ended. Its answer then says why.
    func send(_ bytes: [UInt8], to input: Input) throws {
        _ = try bytes.withUnsafeBytes { try self.write($0, to: input, watch: Watch(self, check: {})) }
    }

    /// Copies a stream to the worker, until either ends.
    /// - Parameters:
    ///   - read: fills a buffer and returns the number of bytes, or 0 at the end.
    ///   - check: called about once a second; it throws to give up.
    func stream(
        from read: (UnsafeMutableRawBufferPointer) throws -> Int,
        to input: Input,
        check: @escaping () throws -> Void
    ) throws {
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.chunkBytes, alignment: 16)
        defer { buffer.deallocate() }
        let watch = Watch(self, check: check)
        while case let count = try read(buffer), count > 0 {
            // A slow download is not the worker's fault.
            watch.restart()
            guard try self.write(UnsafeRawBufferPointer(rebasing: buffer[..<count]), to: input, watch: watch) else {
                return
            }
        }
    }

    /// Waits for the next answer, and throws the worker's failure if it is one.
    /// - Parameter subject: the part of the image in error messages.
    func receive<Value: Codable>(
        _ type: Value.Type,
        about subject: String,
        check: @escaping () throws -> Void = {}
    ) throws -> Value {
        let watch = Watch(self, check: check)
        guard let frame = try WorkerJob.readFrame({ try self.read($0, watch: watch) }) else {
            let limits = "\(WorkerJail.memoryBytesMax >> 20) MiB of memory and \(self.job.timeMax.components.seconds) s"
            throw RuntimeError(.internal, "\(subject): the process that reads it has died; it may use \(limits)")
        }
        let answer = try JSONFile.decode(WorkerJob.Answer<Value>.self, from: frame, "the answer about \(subject)")
        self.workers.report(gaps: answer.gaps)
        if let failure = answer.failure { throw failure.error }
        guard let value = answer.value else { throw RuntimeError(.internal, "the answer about \(subject) is empty") }
        return value
    }

    /// Returns false if the worker has closed its input.
    private func write(_ bytes: UnsafeRawBufferPointer, to input: Input, watch: Watch) throws -> Bool {
        var rest = bytes
        while !rest.isEmpty {
            try watch.wait(for: input.pipe, until: .writing)
            do throws(SyscallError) {
                rest = UnsafeRawBufferPointer(rebasing: rest[(try input.pipe.write(rest))...])
            } catch {
                if error.errno == ErrorNumber.brokenPipe { return false }
                guard error.wouldBlock else { throw error }
            }
        }
        return true
    }

    private func read(_ count: Int, watch: Watch) throws -> [UInt8] {
        try [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
            while filled < count {
                try watch.wait(for: self.process.answers, until: .reading)
                let more = try self.process.answers.read(
                    into: .init(UnsafeMutableBufferPointer(rebasing: buffer[filled..<count]))
                )
                guard more > 0 else { return }
                filled += more
            }
        }
    }

    /// A wait for the worker that has a deadline, and that the caller can end.
    private final class Watch {
        private let clock = SystemWallClock()
        private let timeMax: Duration
        private let check: () throws -> Void
        private var start: Instant
        private var lastCheck: Instant

        init(_ worker: ImageWorker, check: @escaping () throws -> Void) {
            self.timeMax = worker.job.timeMax
            self.check = check
            self.start = self.clock.steady()
            self.lastCheck = self.start
        }

        func restart() { self.start = self.clock.steady() }

        func wait(for pipe: Descriptor, until readiness: Poller.Readiness) throws {
            var poller = Poller()
            _ = poller.add(pipe, for: readiness)
            repeat {
                let now = self.clock.steady()
                guard now - self.start < self.timeMax else {
                    let text =
                        "the process that reads the image has not answered for \(self.timeMax.components.seconds) s"
                    throw RuntimeError(.deadlineExceeded, text)
                }
                if now - self.lastCheck >= .milliseconds(ImageWorker.tickMilliseconds) {
                    self.lastCheck = now
                    try self.check()
                }
            } while try poller.wait(milliseconds: ImageWorker.tickMilliseconds) == 0
        }
    }
}
