internal import Dispatch
internal import Linux
internal import Logging
internal import Synchronization

/// The audit log's writer. Lines are buffered and written by a dedicated thread, so that a stalled disk delays no
/// response; lines that do not fit into the buffer are dropped and counted. State: `Mutex`; the file belongs to the
/// thread.
final class AuditLog: Sendable {
    /// The maximum size of the buffered lines, in bytes.
    private static let waitingBytesMax = MachineMemory.fit(64 << 20)
    /// The size in bytes beyond which no further line is added to one write.
    private static let batchBytesMax = 64 << 10
    /// The time after a write for which further lines are gathered, so that not every request wakes the thread.
    private static let gatheringTime = DispatchTimeInterval.milliseconds(10)

    private struct State {
        var waiting: [[UInt8]] = []
        var waitingBytes = 0
        var isScheduled = false
        var written = 0
        var dropped = 0
        var failed = 0
        /// Lines lost since the file could last be written; 0 while it can.
        var lost = 0
    }

    private let file: AuditFile
    private let logger: Logger
    private let queue = DispatchQueue(label: "audit log")
    private let state = Mutex(State())

    init(_ file: AuditFile, logger: Logger) {
        self.file = file
        self.logger = logger
    }

    /// Counts of lines written, dropped because the disk was too slow, and lost to write errors.
    var counts: (written: Int, dropped: Int, failed: Int) {
        self.state.withLock { ($0.written, $0.dropped, $0.failed) }
    }

    /// Adds a line to the buffer, or drops it if the buffer is full. It never blocks.
    func write(_ line: [UInt8]) {
        enum Action { case none, schedule, complain }
        let action = self.state.withLock { state -> Action in
            guard state.waitingBytes + line.count <= Self.waitingBytesMax else {
                state.dropped += 1
                return state.dropped == 1 ? .complain : .none
            }
            state.waiting.append(line)
            state.waitingBytes += line.count
            guard !state.isScheduled else { return .none }
            state.isScheduled = true
            return .schedule
        }
        switch action {
        case .none: return
        case .schedule: self.queue.async { self.drain() }
        case .complain: self.logger.error("audit buffer is full: dropping events")
        }
    }

    /// Returns once all buffered lines are written.
    func flush() async {
        await withCheckedContinuation { continuation in
            self.queue.async {
                self.drain()
                continuation.resume()
            }
        }
    }

    private func drain() {
        let lines = self.state.withLock { state -> [[UInt8]] in
            state.isScheduled = !state.waiting.isEmpty
            return exchange(&state.waiting, with: [])
        }
        guard !lines.isEmpty else { return }
        var batch: [UInt8] = []
        var count = 0
        for (index, line) in lines.enumerated() {
            batch += line
            count += 1
            guard batch.count >= Self.batchBytesMax || index == lines.count - 1 else { continue }
            self.write(batch, lines: count)
            batch = []
            count = 0
        }
        self.queue.asyncAfter(deadline: .now() + Self.gatheringTime) { self.drain() }
    }

    /// Appends to the audit log; lines that cannot be written are lost and counted, so a full or missing disk does not
    /// stop the server. Only the start and end of an outage are logged, not each line.
    private func write(_ bytes: [UInt8], lines count: Int) {
        do {
            try self.file.append(bytes)
            let lost = self.state.withLock { state in
                state.waitingBytes -= bytes.count
                state.written += count
                defer { state.lost = 0 }
                return state.lost
            }
            guard lost > 0 else { return }
            self.logger.notice("audit log writes resumed", metadata: ["lost": "\(lost)"])
        } catch {
            let isFirst = self.state.withLock { state in
                state.waitingBytes -= bytes.count
                state.failed += count
                defer { state.lost += count }
                return state.lost == 0
            }
            guard isFirst else { return }
            self.logger.error("failed to write audit log: dropping events", metadata: ["error": "\(error)"])
        }
    }
}
