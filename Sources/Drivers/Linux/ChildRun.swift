internal import Glibc

/// One run of a program from its start to its end, which `Child.run` and `Program` share. The thread that starts the
/// child is the only one to signal and reap it, so no signal can reach a later process with its PID.
struct ChildRun: Sendable {
    /// The event that ends the reading.
    enum End {
        /// The standard output is closed. The run fails if the program is silent for longer than the limit.
        case endOfOutput(silenceMilliseconds: Int32)
        /// The program has exited, whoever still holds its pipes. The run fails once `stop` is readable.
        case exit(stop: Descriptor)
    }

    var child: Child
    var input: [UInt8] = []
    /// The most output that is held; nil discards it.
    var outputBytesMax: Int?
    var collectsErrors = true
    /// Takes each line of the output as it arrives, which is then not held any longer.
    var onLine: (@Sendable (String) -> Void)?
    /// The time between SIGTERM and SIGKILL for the process group of a child with `newSession`. With nil, a run that
    /// fails kills just the child, at once.
    var graceMilliseconds: Int32?

    /// Starts the child, and returns or throws only after it is reaped. Blocks.
    func complete(at end: End) throws(SyscallError) -> Child.Outcome {
        // A child may end without reading its input. Children get the default action back.
        Signal.ignoreBrokenPipes()
        var (pid, exchange) = try self.start()
        do throws(SyscallError) {
            switch end {
            case .endOfOutput(let silence): try exchange.runToEndOfOutput(silenceMilliseconds: silence)
            case .exit(let stop): try exchange.runToExit(of: pid, stop: stop)
            }
        } catch {
            self.kill(pid)
            _ = try Child.wait(pid: pid)
            throw error
        }
        let status = try Child.wait(pid: pid)
        try exchange.drain()
        return Child.Outcome(status: status, output: exchange.output, errors: exchange.errors)
    }

    /// Starts the child with pipes. On return only the exchange holds our ends and nobody here holds the child's, so
    /// closing gives EOF.
    private func start() throws(SyscallError) -> (pid: Int32, exchange: PipeExchange) {
        let input = try Descriptor.pipe()
        let output = self.outputBytesMax == nil ? nil : try Descriptor.pipe()
        let errors = self.collectsErrors ? try Descriptor.pipe() : nil
        if !self.input.isEmpty { try input.writing.setNonblocking(true) }
        var child = self.child
        child.standard = (input.reading, output?.writing, errors?.writing ?? child.standard.error)
        let pipes = (self.input.isEmpty ? nil : input.writing, output?.reading, errors?.reading)
        return (try child.start(), PipeExchange(run: self, input: self.input[...], pipes: pipes))
    }

    private func kill(_ pid: Int32) {
        if let grace = self.graceMilliseconds {
            _ = Glibc.kill(-pid, SIGTERM)
            _ = try? ProcessHandle(pid: pid)?.waitForExit(milliseconds: grace)
            _ = Glibc.kill(-pid, SIGKILL)
        }
        _ = Glibc.kill(pid, SIGKILL)
    }
}

/// Feeds a child and collects what it writes, both at once, so that neither waits for the other.
private struct PipeExchange {
    private static let errorBytesMax = 64 << 10
    private static let readBytesMax = 16 << 10
    /// The most that a pipe holds, unless root enlarges it further.
    private static let pipeBytesMax = 1 << 20

    let run: ChildRun
    var input: ArraySlice<UInt8>
    /// Our ends of the pipes that are still open.
    var pipes: (input: Descriptor?, output: Descriptor?, errors: Descriptor?)
    var output: [UInt8] = []
    var errors: [UInt8] = []

    mutating func runToEndOfOutput(silenceMilliseconds: Int32) throws(SyscallError) {
        // Errors stay in their pipe until the end, so that they do not count as a sign of life.
        let errors = self.pipes.errors.take()
        while self.pipes.output != nil {
            var poller = Poller()
            guard try self.step(&poller, milliseconds: silenceMilliseconds) else {
                throw self.failure("wait", ETIMEDOUT)
            }
        }
        self.pipes.errors = errors
    }

    mutating func runToExit(of pid: Int32, stop: Descriptor) throws(SyscallError) {
        guard let process = try ProcessHandle(pid: pid) else { return }
        defer { withExtendedLifetime((process, stop)) {} }
        while true {
            var poller = Poller()
            let exit = poller.add(process.descriptor, for: .reading)
            let stop = poller.add(stop, for: .reading)
            _ = try self.step(&poller, milliseconds: -1)
            guard poller.readiness(at: exit).isEmpty else { return }
            guard poller.readiness(at: stop).isEmpty else { throw self.failure("wait", ECANCELED) }
        }
    }

    /// Reads what the child has left in the pipes. It is bounded, because a process that outlives it may keep writing.
    mutating func drain() throws(SyscallError) {
        self.pipes.input = nil
        for _ in 0..<Self.pipeBytesMax / Self.readBytesMax {
            var poller = Poller()
            guard try self.step(&poller, milliseconds: 0) else { return }
        }
    }

    /// Waits for the pipes and for the poller's descriptors, and serves the pipes that are ready. False on timeout.
    private mutating func step(_ poller: inout Poller, milliseconds: Int32) throws(SyscallError) -> Bool {
        let input = self.pipes.input.map { poller.add($0, for: .writing) }
        let output = self.pipes.output.map { poller.add($0, for: .reading) }
        let errors = self.pipes.errors.map { poller.add($0, for: .reading) }
        guard try poller.wait(milliseconds: milliseconds) > 0 else { return false }
        if let input, !poller.readiness(at: input).isEmpty { self.feed() }
        if let output, !poller.readiness(at: output).isEmpty { try self.add(try Self.read(&self.pipes.output)) }
        if let errors, !poller.readiness(at: errors).isEmpty {
            self.errors += try Self.read(&self.pipes.errors).prefix(Self.errorBytesMax - self.errors.count)
        }
        return true
    }

    /// Writes more input. If the write fails, the rest is dropped: a program need not read its input.
    private mutating func feed() {
        let written = try? self.pipes.input?.write(self.input)
        self.input = self.input.dropFirst(written ?? self.input.count)
        if self.input.isEmpty { self.pipes.input = nil }
    }

    private mutating func add(_ bytes: [UInt8]) throws(SyscallError) {
        self.output += bytes
        while let onLine = self.run.onLine, let end = self.output.firstIndex(of: UInt8(ascii: "\n")) {
            onLine(String(decoding: self.output[..<end], as: UTF8.self))
            self.output.removeFirst(end + 1)
        }
        guard self.output.count <= self.run.outputBytesMax ?? 0 else { throw self.failure("read", EFBIG) }
    }

    /// Reads once from a pipe that is ready, and closes it at its end.
    private static func read(_ pipe: inout Descriptor?) throws(SyscallError) -> [UInt8] {
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.readBytesMax, alignment: 16)
        defer { buffer.deallocate() }
        let count = try pipe?.read(into: buffer) ?? 0
        if count == 0 { pipe = nil }
        return Array(buffer[..<count])
    }

    private func failure(_ call: String, _ errno: Int32) -> SyscallError {
        SyscallError(call: call, object: self.run.child.path, errno: errno)
    }
}
