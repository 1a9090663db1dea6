internal import Linux

/// Calls of a shim's program that end by themselves.
enum ShimCommand {
    /// On a starved machine the smallest program takes its time to begin.
    private static let silenceMilliseconds: Int32 = 60_000
    private static let complaintBytesMax = 4096

    /// Runs a call to its end, and answers what it wrote. Blocks.
    /// - Parameter failure: begins the message of the error, which ends with the program's own words.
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

    /// The lines that wait in a pipe, as one.
    private static func text(in pipe: Descriptor) -> String {
        withUnsafeTemporaryAllocation(byteCount: Self.complaintBytesMax, alignment: 1) { buffer in
            let count = (try? pipe.read(into: buffer)) ?? 0
            let text = String(decoding: UnsafeRawBufferPointer(buffer)[..<count], as: UTF8.self)
            return text.split(separator: "\n").joined(separator: "; ")
        }
    }
}
