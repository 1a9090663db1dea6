internal import Linux

/// Runs short-lived commands of a shim's program.
enum ShimCommand {
    /// The silence timeout. It is long, because even a small program starts slowly on an overloaded machine.
    private static let silenceMilliseconds: Int32 = 60_000
    private static let errorOutputBytesMax = 4096

    /// Runs a command to completion and returns its stdout. Blocks.
    /// - Parameter failure: the start of the error message, which ends with the program's stderr.
    static func run(_ command: Child, failure: String) throws -> [UInt8] {
        let outcome = try command.run(silenceMilliseconds: Self.silenceMilliseconds, collectsErrors: true)
        guard outcome.status == 0 else {
            let text = String(decoding: outcome.errors.prefix(Self.errorOutputBytesMax), as: UTF8.self)
            let words = text.split(separator: "\n").joined(separator: "; ")
            throw RuntimeError(.internal, "\(failure): \(words.isEmpty ? "exit status \(outcome.status)" : words)")
        }
        return outcome.output
    }
}
