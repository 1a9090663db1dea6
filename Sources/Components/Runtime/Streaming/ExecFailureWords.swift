internal import NIOCore
internal import Synchronization

/// Gives runc's words to crun's line for a command that the kernel cannot execute, which does not name the command.
/// State: an atomic flag.
final class ExecFailureWords: Sendable {
    private static let causes = [
        "Exec format error", "No such file or directory", "Permission denied", "Operation not permitted",
        "Argument list too long", "Text file busy",
    ]

    private let command: String
    private let hasOutput = Atomic(false)

    init(command: String) { self.command = command }

    /// Returns what the client gets for a piece of the process's output. Only the first one can be crun's.
    func reword(_ output: ByteBuffer) -> ByteBuffer {
        guard !self.hasOutput.exchange(true, ordering: .relaxed) else { return output }
        // A terminal ends lines with a carriage return.
        for ending in ["\n", "\r\n"] {
            for cause in Self.causes where output.readableBytesView.elementsEqual("exec: \(cause)\(ending)".utf8) {
                return ByteBuffer(string: "exec \(self.command): \(cause.lowercased())\(ending)")
            }
        }
        return output
    }
}
