internal import Core
internal import Glibc
internal import Logging
package import Logs
internal import Synchronization

/// Prints messages and timed steps to the terminal, one whole line at a time. State: `Mutex`.
package final class Console: Sendable {
    /// The component of the lines that a node in the foreground prints to its terminal.
    package static let component = "console"
    private static let clock = SystemWallClock()
    /// The time after which a step says that it is still running.
    private static let slowTime = Duration.seconds(30)
    private static let nameWidth = 28

    private let start = Console.clock.steady()
    private let lock = Mutex(())
    private let output: Int32
    private let sink: LogSink?

    /// Creates a console, and starts measuring `elapsed`.
    /// - Parameter standardError: true to write to standard error, for commands that print a file to standard output.
    package init(standardError: Bool = false) {
        self.output = standardError ? STDERR_FILENO : STDOUT_FILENO
        self.sink = nil
    }

    /// Creates the console of a node without a terminal, whose lines become events in its log.
    package init(sink: LogSink) {
        self.output = STDOUT_FILENO
        self.sink = sink
    }

    /// Runs a step, and says how long it took.
    package func step<Result>(_ name: String, _ body: () async throws -> Result) async throws -> Result {
        let begin = Self.clock.steady()
        // The task is unstructured because `body` cannot be sent to a child task.
        let reminder = Task {
            try await Self.clock.sleep(for: Self.slowTime)
            self.line("  … \(Self.padded(name)) is taking long")
        }
        defer { reminder.cancel() }
        do {
            let result = try await body()
            self.line("  ✓ \(Self.padded(name)) \(Self.text(Self.clock.steady() - begin))")
            return result
        } catch {
            // A step is cancelled when a concurrent one fails, and that one prints the error.
            if error is CancellationError { throw error }
            self.line("  ✗ \(Self.padded(name)) \(error)")
            throw error
        }
    }

    /// Reads a line in which a step says that it is slow or has succeeded; nil for any other line.
    static func step(in line: String) -> (name: String, isSlow: Bool)? {
        guard line.hasPrefix("  … ") || line.hasPrefix("  ✓ ") else { return nil }
        let words = line.dropFirst(4).prefix(Self.nameWidth).split(separator: " ")
        return (words.joined(separator: " "), line.hasPrefix("  … "))
    }

    /// Writes a line.
    package func line(_ text: String) {
        let text = SuggestedCommands.current.fitted(text: text)
        if let sink = self.sink {
            for line in text.split(separator: "\n") {
                sink.put(String(line), level: .notice, component: Self.component)
            }
            return
        }
        self.lock.withLock { _ in
            let bytes = Array((Self.harmless(text) + "\n").utf8)
            // A closed terminal must not end the cluster.
            _ = write(self.output, bytes, bytes.count)
        }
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
