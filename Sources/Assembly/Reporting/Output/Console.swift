internal import Core
internal import Glibc
internal import Linux
internal import Logging
package import Logs
internal import Synchronization

/// Prints messages and timed steps to the terminal, one whole line at a time, or hands them to the `martlet` that has
/// started this one as `ConsoleEvent`s.
package struct Console: Sendable {
    /// The component of the lines that a node in the foreground prints to its terminal.
    package static let component = "console"
    private static let clock = SystemWallClock()
    /// The time after which a step says that it is still running.
    private static let slowTime = Duration.seconds(30)
    private static let nameWidth = 28
    private static let lock = Mutex(())
    /// A switch for tests, which shows that no process depends on the wording of another's messages.
    private static let garbles = CurrentProcess.environment("MARTLET_GARBLE_MESSAGES") != nil

    private let start = Console.clock.steady()
    private var output = STDOUT_FILENO
    private var sink: LogSink?
    private var starter: StartChannel?
    private var topic: ConsoleEvent.Topic?

    /// Creates a console, and starts measuring `elapsed`.
    /// - Parameter standardError: true to write to standard error, for commands that print a file to standard output.
    package init(standardError: Bool = false) {
        if standardError { self.output = STDERR_FILENO }
    }

    /// Creates the console of a node without a terminal, whose lines go into its log.
    /// - Parameter starter: the command that waits for the node, which gets them too.
    package init(sink: LogSink, starter: StartChannel?) {
        self.sink = sink
        self.starter = starter
    }

    /// Returns a console like this one, whose events have a topic.
    package func about(_ topic: ConsoleEvent.Topic) -> Console {
        var console = self
        console.topic = topic
        return console
    }

    /// Runs a step, and says how long it took.
    package func step<Result>(_ name: String, _ body: () async throws -> Result) async throws -> Result {
        let begin = Self.clock.steady()
        // The task is unstructured because `body` cannot be sent to a child task.
        let reminder = Task {
            try await Self.clock.sleep(for: Self.slowTime)
            self.report(.stepSlow, of: name, "is taking long")
        }
        defer { reminder.cancel() }
        do {
            let result = try await body()
            self.report(.stepDone, of: name, Self.text(Self.clock.steady() - begin))
            return result
        } catch {
            // A step is cancelled when a concurrent one fails, and that one prints the error.
            if error is CancellationError { throw error }
            self.report(.stepFailed, of: name, "\(error)")
            throw error
        }
    }

    private func report(_ kind: ConsoleEvent.Kind, of step: String, _ detail: String) {
        var event = ConsoleEvent(kind, "\(Self.padded(step)) \(detail)")
        event.step = step
        self.emit(event)
    }

    /// Writes a line.
    package func line(_ text: String) { self.emit(ConsoleEvent(.text, text)) }

    /// Writes a line with a fact that the user may not expect.
    package func note(_ text: String) { self.emit(ConsoleEvent(.note, text)) }

    /// Writes a line about something that has gone wrong, or may, although the command goes on.
    package func warning(_ text: String) { self.emit(ConsoleEvent(.warning, text)) }

    /// Writes an event of this process, or passes on one of another.
    package func emit(_ event: ConsoleEvent) {
        var event = event
        event.topic = event.topic ?? self.topic
        let shownLine = Self.shown(event.line)
        event.text = Self.shown(event.text)
        if let sink = self.sink {
            self.starter?.send(event)
            for line in shownLine.split(separator: "\n") {
                sink.put(String(line), level: .notice, component: Self.component)
            }
        } else if EventStream.isRequested {
            Self.put(event.encoded, on: STDOUT_FILENO)
        } else {
            Self.put(Array((Self.harmless(shownLine) + "\n").utf8), on: self.output)
        }
    }

    private static func put(_ bytes: [UInt8], on descriptor: Int32) {
        // A closed terminal must not end the cluster.
        Self.lock.withLock { _ in _ = write(descriptor, bytes, bytes.count) }
    }

    private static func shown(_ text: String) -> String {
        guard Self.garbles else { return text }
        return text.unicodeScalars.map { $0 == " " || $0 == "\n" ? String($0) : "x" }.joined()
    }

    /// Replaces the control characters that a terminal would obey. A Node's status can hold any.
    static func harmless(_ text: String) -> String {
        text.unicodeScalars.map { $0.properties.generalCategory == .control && $0 != "\n" ? " " : String($0) }.joined()
    }

    /// Asks at the terminal; anything but yes is no.
    package func confirm(_ question: String) -> Bool {
        let bytes = Array("\(question) [y/N]: ".utf8)
        // The question must be seen also if the output goes to a file.
        _ = write(isatty(self.output) != 0 ? self.output : STDERR_FILENO, bytes, bytes.count)
        return ["y", "yes"].contains(readLine()?.lowercased())
    }

    /// The time since the console was made, as text.
    package var elapsed: String {
        Self.text(Self.clock.steady() - self.start)
    }

    private static func padded(_ name: String) -> String {
        name + String(repeating: " ", count: max(0, Self.nameWidth - name.count))
    }

    private static func text(_ duration: Duration) -> String {
        let milliseconds = duration / .milliseconds(1)
        if milliseconds < 1000 { return "\(Int(milliseconds)) ms" }
        return "\((milliseconds / 100).rounded() / 10) s"
    }
}
