internal import Linux

/// Reads one output stream of a container, writes it to the log, and sends it to attached clients.
final class LogPump {
    /// Stdout or stderr, by its file descriptor number.
    enum Stream: UInt8 {
        case output = 1
        case error = 2

        var name: StaticString {
            switch self {
            case .output: "stdout"
            case .error: "stderr"
            }
        }
    }

    private let loop: EventLoop
    private let source: Descriptor
    private let log: LogFile
    private var encoder: LogEncoder
    private let hub: AttachHub?
    private let number: UInt8
    private var token: EventLoop.Token?
    private var isFirstOutput = true
    /// True while only the OCI runtime can write to the stream. Its errors are reported to the caller, and not logged.
    var isDiscarding = false
    /// Called when the stream is over.
    var didEnd: () -> Void = {}

    /// Starts to read. The source must not block.
    init(loop: EventLoop, source: Descriptor, log: LogFile, stream: Stream, hub: AttachHub?) {
        self.loop = loop
        self.source = source
        self.log = log
        self.encoder = LogEncoder(stream: stream.name)
        self.hub = hub
        self.number = stream.rawValue
        self.token = loop.watch(source, for: .reading) { [unowned self] _ in self.readOnce() }
    }

    /// True if the stream is still open.
    var isOpen: Bool { self.token != nil }

    /// Takes what is in the pipe now, so that all a process wrote is in the log before its end is reported. What its
    /// descendants write later still arrives.
    func drain() {
        // A pipe holds 64 KiB; the bound is for a descendant that never stops writing.
        for _ in 0..<64 where self.isOpen && self.readOnce() {}
    }

    /// Resumes reading after the attached clients have caught up.
    func resume() {
        if let token = self.token { self.loop.change(token, to: .reading) }
    }

    /// Gives up reading.
    func close() {
        guard let token = self.token else { return }
        self.loop.cancel(token)
        self.token = nil
        var output: [UInt8] = []
        self.encoder.finish(time: LogTime(nanosecondsSinceEpoch: CurrentProcess.wallClock), to: &output)
        self.log.write(output)
        self.didEnd()
    }

    private func take(_ bytes: UnsafeRawBufferPointer) {
        defer { self.isFirstOutput = false }
        guard self.isFirstOutput, let line = OCIRuntime.execFailure(in: Array(bytes)) else { return self.pass(bytes) }
        line.withUnsafeBytes { self.pass($0) }
    }

    private func pass(_ bytes: UnsafeRawBufferPointer) {
        var output: [UInt8] = []
        self.encoder.append(bytes, time: LogTime(nanosecondsSinceEpoch: CurrentProcess.wallClock), to: &output)
        self.log.write(output)
        guard let hub = self.hub else { return }
        hub.send(stream: self.number, bytes)
        if hub.isBehind, let token = self.token { self.loop.change(token, to: []) }
    }

    @discardableResult
    private func readOnce() -> Bool {
        withUnsafeTemporaryAllocation(byteCount: 16 << 10, alignment: 16) { buffer -> Bool in
            do throws(SyscallError) {
                let count = try self.source.read(into: buffer)
                guard count > 0 else {
                    self.close()
                    return false
                }
                if !self.isDiscarding { self.take(UnsafeRawBufferPointer(rebasing: buffer[..<count])) }
                return true
            } catch {
                // A terminal reports EIO when its other side is closed.
                if !error.wouldBlock { self.close() }
                return false
            }
        }
    }
}
