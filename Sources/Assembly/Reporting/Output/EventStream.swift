internal import Glibc
package import Linux
internal import Synchronization

/// The way in which one `martlet` asks another for `ConsoleEvent`s instead of text.
///
/// The caller sets `MARTLET_EVENTS` to the version that it reads, and the command then writes one JSON object a line to
/// its standard output. A program that does not know the variable or that version prints text as always, which the
/// caller reads as events of the kind `text`.
package enum EventStream {
    /// The version of the format.
    package static let version = 1
    /// The name of the variable.
    package static let variable = "MARTLET_EVENTS"
    /// The most output that a caller takes from a command.
    package static let bytesMax = 16 << 20
    private static let wasRequested = Atomic(false)

    /// True if this process is to write events.
    package static var isRequested: Bool { Self.wasRequested.load(ordering: .relaxed) }

    /// Reads the variable, and removes it, since it is not meant for the programs that this one starts. The process
    /// must have a single thread.
    package static func takeRequest() {
        Self.wasRequested.store(CurrentProcess.environment(Self.variable) == "\(Self.version)", ordering: .relaxed)
        unsetenv(Self.variable)
    }

    /// Returns the events in a command's whole output.
    package static func events(in output: [UInt8]) -> [ConsoleEvent] {
        output.split(separator: UInt8(ascii: "\n")).map(ConsoleEvent.init(decoding:))
    }
}

/// The end of a `martlet` command that another one has run.
package struct MartletOutcome: Sendable {
    /// All that it has said, in order.
    package let events: [ConsoleEvent]
    /// Its error; nil if it has succeeded. One that it had no chance to report is made up from its standard error.
    package let failure: ConsoleEvent?

    /// Reads what a command has written to its standard output.
    /// - Parameter failureText: what to say if it has failed without an event.
    package init(status: Int32, output: [UInt8], failureText: String) {
        self.events = EventStream.events(in: output)
        let reported = self.events.last { $0.kind == .failure }
        self.failure = status == 0 ? nil : reported ?? ConsoleEvent(.failure, failureText)
    }
}

extension Child.Outcome {
    /// A program's status and the last lines of its errors, which is where programs say why they give up.
    package var failureText: String {
        let lines = String(decoding: self.errors.suffix(2000), as: UTF8.self).split(separator: "\n").suffix(5)
        return "exit status \(self.status)" + (lines.isEmpty ? "" : ": " + lines.joined(separator: "; "))
    }
}

extension Program {
    /// Runs a program that is a `martlet`, or that becomes one, and asks it for events.
    /// - Throws: `SyscallError` if it cannot be started, and `CancellationError`.
    package func events(of arguments: [String]) async throws -> MartletOutcome {
        var program = self
        program.variables.append("\(EventStream.variable)=\(EventStream.version)")
        let outcome = try await program.outcome(arguments, outputBytesMax: EventStream.bytesMax)
        return MartletOutcome(status: outcome.status, output: outcome.output, failureText: outcome.failureText)
    }
}
