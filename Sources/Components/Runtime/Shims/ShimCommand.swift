internal import Linux

/// Runs short-lived commands of a shim's program.
enum ShimCommand {
    /// The silence timeout. It is long, because even a small program starts slowly on an overloaded machine.
    private static let silenceMilliseconds: Int32 = 60_000
    private static let complaintBytesMax = 4096

    /// Runs a command to completion and returns its stdout. Blocks.
    /// - Parameter failure: the start of the error message, which ends with the program's stderr.
    static func run(_ command: Child, failure: String) throws -> [UInt8] {
        let complaints = try Descriptor.pipe()
        try complaints.reading.setNonblocking(true)
        var child = command
        child.standard.error = complaints.writing
        let outcome = try child.run(silenceMilliseconds: Self.silenceMilliseconds)
        guard outcome.status == 0 else {
            let words = Self.text(in: complaints.reading)
            throw RuntimeError(.internal, "\(failure): \(words.isEmpty ? "exit status \(outcome.status)" : words)")
        }
        return outcome.output
    }

    /// Returns the text that is waiting in a pipe, joined into one line.
    private static func text(in pipe: Descriptor) -> String {
        withUnsafeTemporaryAllocation(byteCount: Self.complaintBytesMax, alignment: 1) { buffer in
            let count = (try? pipe.read(into: buffer)) ?? 0
            let text = String(decoding: UnsafeRawBufferPointer(buffer)[..<count], as: UTF8.self)
            return text.split(separator: "\n").joined(separator: "; ")
        }
    }
}
