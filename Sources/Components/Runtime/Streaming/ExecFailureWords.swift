internal import NIOCore
internal import Synchronization

/// Rewrites crun's message for a command that the kernel cannot execute into runc's, which names the command.
/// State: an atomic flag.
final class ExecFailureWords: Sendable {
    private static let causes = [
        "Exec format error", "No such file or directory", "Permission denied", "Operation not permitted",
        "Argument list too long", "Text file busy",
    ]
    /// The text around crun's line in a pipe, and on a terminal, where it is red.
    private static let forms = [
        (before: "", after: "", ending: "\n"), (before: "\u{1b}[1;31m", after: "\u{1b}[0m", ending: "\r\n"),
    ]

    private let command: String
    private let hasOutput = Atomic(false)

    init(command: String) { self.command = command }

    /// Returns what the client gets for a piece of the process's output. Only the first one can be crun's.
    func reword(_ output: ByteBuffer) -> ByteBuffer {
        guard !self.hasOutput.exchange(true, ordering: .relaxed) else { return output }
        for form in Self.forms {
            for cause in Self.causes {
                let line = "\(form.before)exec: \(cause)\(form.after)\(form.ending)"
                guard output.readableBytesView.elementsEqual(line.utf8) else { continue }
                return ByteBuffer(string: "exec \(self.command): \(cause.lowercased())\(form.ending)")
            }
        }
        return output
    }
}
