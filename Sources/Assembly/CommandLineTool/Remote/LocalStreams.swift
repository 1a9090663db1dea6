internal import ClientSession
internal import Glibc
internal import Linux
internal import NIOCore
internal import Signals

/// This side of a remote command: what `-i` and `-t` make of standard input and the terminal.
struct LocalStreams: Sendable {
    static let input: Int32 = STDIN_FILENO
    static let output: Int32 = STDOUT_FILENO

    /// True if standard input is passed to the command.
    var hasInput: Bool
    /// True if the terminal is in raw mode, passing each key to the command.
    var isRaw: Bool

    /// Prints a warning if a TTY is requested but standard input is not a terminal.
    init(stdin: Bool, tty: Bool, quiet: Bool, _ terminal: any OutputStreams) {
        self.hasInput = stdin
        self.isRaw = stdin && tty && Terminal.isTerminal(Self.input)
        if stdin, tty, !self.isRaw, !quiet {
            terminal.writeError("Unable to use a TTY - input is not a terminal or the right kind of file\n")
        }
    }

    /// The size of the terminal that is handed over; nil where output does not go to one.
    var size: Terminal.Size? { self.isRaw ? Terminal.size(of: Self.output) : nil }

    /// A remote command between standard input, output and error.
    /// - Parameter onOutput: gets the size in bytes of each piece of output, on either stream.
    func command(_ terminal: any OutputStreams, onOutput: @escaping @Sendable (Int) -> Void = { _ in }) throws
        -> RemoteCommandClient
    {
        func sink(_ write: @escaping @Sendable ([UInt8]) -> Void) -> RemoteCommandClient.Sink {
            { bytes in
                write(Array(bytes.readableBytesView))
                onOutput(bytes.readableBytes)
            }
        }
        var command = RemoteCommandClient(output: sink { terminal.write($0) })
        if !self.isRaw { command.error = sink { terminal.writeError($0) } }
        if self.hasInput { command.input = try InputReader(try Descriptor(duplicating: Self.input)) }
        return command
    }

    /// Hands the terminal over while `body` runs, and restores it afterwards or when a signal ends the program.
    func whileAttached(_ body: @Sendable () async throws -> Void) async throws {
        guard self.hasInput, Terminal.isTerminal(Self.input) else { return try await body() }
        if self.isRaw { try RawMode.enter(Self.input) }
        defer { RawMode.leave() }
        try await withThrowingTaskGroup(of: Void.self) { group in
            let signals = await SignalTrap.stream(of: Signal.hangUp, Signal.interrupt, Signal.terminate, Signal.quit)
            group.addTask {
                for await _ in signals {
                    RawMode.leave()
                    exit(1)
                }
            }
            try await body()
            group.cancelAll()
        }
    }
}
