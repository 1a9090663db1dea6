internal import Core
internal import Glibc
internal import Synchronization

/// The terminal: steps with their times, each line written whole. State: `Mutex`.
package final class Console: Sendable {
    private static let clock = SystemWallClock()

    private let start = Console.clock.steady()
    private let lock = Mutex(())
    private let output: Int32

    /// A console whose time begins now.
    /// - Parameter standardError: true for remarks of a command whose standard output is a file's content.
    package init(standardError: Bool = false) { self.output = standardError ? STDERR_FILENO : STDOUT_FILENO }

    /// Runs a step, and says how long it took.
    package func step<Result>(_ name: String, _ body: () async throws -> Result) async throws -> Result {
        let begin = Self.clock.steady()
        do {
            let result = try await body()
            self.line("  ✓ \(Self.padded(name)) \(Self.text(Self.clock.steady() - begin))")
            return result
        } catch {
            // The step that failed beside this one says why.
            if error is CancellationError { throw error }
            self.line("  ✗ \(Self.padded(name)) \(error)")
            throw error
        }
    }

    /// Writes a line.
    package func line(_ text: String) {
        self.lock.withLock { _ in
            let bytes = Array((text + "\n").utf8)
            // A closed terminal must not end the cluster.
            _ = write(self.output, bytes, bytes.count)
        }
    }

    /// Asks at the terminal; anything but yes is no.
    package func confirm(_ question: String) -> Bool {
        let bytes = Array("\(question) [y/N]: ".utf8)
        _ = write(self.output, bytes, bytes.count)
        return ["y", "yes"].contains(readLine()?.lowercased())
    }

    /// The time since the console was made, as text.
    package var elapsed: String {
        Self.text(Self.clock.steady() - self.start)
    }

    private static func padded(_ name: String) -> String {
        name + String(repeating: " ", count: max(0, 28 - name.count))
    }

    private static func text(_ duration: Duration) -> String {
        let milliseconds = duration / .milliseconds(1)
        if milliseconds < 1000 { return "\(Int(milliseconds)) ms" }
        return "\((milliseconds / 100).rounded() / 10) s"
    }
}
