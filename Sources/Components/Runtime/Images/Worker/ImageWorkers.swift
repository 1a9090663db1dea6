internal import Jail
internal import Linux
internal import Logging
internal import Synchronization

/// Starts the `ImageWorker`s of one store. State: `Mutex`.
final class ImageWorkers: Sendable {
    /// Tells a blocked thread that its task was cancelled.
    final class Cancellation: Sendable {
        fileprivate let isCancelled = Atomic(false)
    }

    /// The most layers that are unpacked during their download.
    static let arrivalsMax = 8
    private static let arrivals = Atomic(0)

    private let program: String
    private let logger: Logger
    private let spare = Mutex<(process: ImageWorker.Process, input: ImageWorker.Input)?>(nil)
    private let hasReportedGaps = Atomic(false)

    init(program: String = JailLauncher.ownProgram, logger: Logger) {
        self.program = program
        self.logger = logger
    }

    /// Starts the process of the next worker ahead of its job, since loading the program takes as long as unpacking
    /// several megabytes. Blocks.
    func startSpare() throws {
        try self.spare.withLock { $0 = try $0 ?? ImageWorker.Process.start(self.program) }
    }

    /// Ends that process, unless it has been given a job. Blocks.
    func stopSpare() { _ = self.spare.withLock { $0.take() } }

    /// Returns a process that has had no job. Blocks.
    func takeProcess() throws -> (process: ImageWorker.Process, input: ImageWorker.Input) {
        try self.spare.withLock { $0.take() } ?? ImageWorker.Process.start(self.program)
    }

    /// Runs blocking work that unpacks layers. If the task is cancelled, its worker is killed within a second.
    static func run<Result: Sendable>(
        _ body: @escaping @Sendable (Cancellation) throws -> Result
    ) async throws -> Result {
        let cancellation = Cancellation()
        return try await withTaskCancellationHandler {
            try await BlockingWork.run(.layers) { try body(cancellation) }
        } onCancel: {
            cancellation.isCancelled.store(true, ordering: .relaxed)
        }
    }

    /// The same for a layer that is still being downloaded. Returns nil if too many others are, which may be slow.
    static func runDuringDownload<Result: Sendable>(
        _ body: @escaping @Sendable (Cancellation) throws -> Result
    ) async throws -> Result? {
        defer { Self.arrivals.subtract(1, ordering: .relaxed) }
        guard Self.arrivals.add(1, ordering: .relaxed).oldValue < Self.arrivalsMax else { return nil }
        return try await Self.run(body)
    }

    /// Unpacks an archive in a new worker, which has ended when this returns or throws. Blocks.
    /// - Parameter read: fills a buffer with the archive's next bytes and returns their number, or 0 at the end.
    func unpack<Value: Codable>(
        _ unpacking: WorkerJob.Unpacking,
        returning type: Value.Type,
        cancellation: Cancellation? = nil,
        read: (UnsafeMutableRawBufferPointer) throws -> Int
    ) throws -> Value {
        let check: () throws -> Void = {
            if cancellation?.isCancelled.load(ordering: .relaxed) == true { throw CancellationError() }
            // The worker watches the disk more closely, but only as long as no image has taken it over.
            try DiskRoom(directory: unpacking.directory).check(bytes: 0, for: "unpacking \(unpacking.name)")
        }
        let worker = try self.feed(.unpack(unpacking), from: read, check: check)
        return try worker.receive(type, about: unpacking.name, check: check)
    }

    /// Starts a worker and gives it all of its input, which is closed on return.
    private func feed(
        _ job: WorkerJob,
        from read: (UnsafeMutableRawBufferPointer) throws -> Int,
        check: @escaping () throws -> Void
    ) throws -> ImageWorker {
        let (worker, input) = try ImageWorker.start(job, among: self)
        try worker.stream(from: read, to: input, check: check)
        return worker
    }

    /// Logs once what the workers' confinement lacks on this machine.
    func report(gaps: [String]) {
        guard !gaps.isEmpty, !self.hasReportedGaps.exchange(true, ordering: .relaxed) else { return }
        let reason = WorkerJob.Failure.printable(gaps.joined(separator: "; "))
        self.logger.notice("images are read with less confinement", metadata: ["missing": "\(reason)"])
    }
}
