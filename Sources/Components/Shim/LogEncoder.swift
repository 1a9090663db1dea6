/// Turns one output stream of a container into lines of the CRI log format.
///
///     2026-01-02T03:04:05.000000006Z stdout F the line
///
/// `F` marks the end of a line, `P` a part that has none: of a line that is longer than 16 KiB, or the last one of a
/// stream. A line is held back until it ends, its part is full or the stream is over.
struct LogEncoder {
    /// The maximum number of bytes of a line in one log entry.
    static let partSizeMax = 16 << 10

    private let name: [UInt8]
    private var pending: [UInt8] = []

    /// Creates an encoder for the stream `stdout` or `stderr`.
    init(stream: StaticString) {
        self.name = stream.withUTF8Buffer(Array.init)
    }

    /// Appends the entries that these bytes complete.
    mutating func append(_ bytes: UnsafeRawBufferPointer, time: LogTime, to output: inout [UInt8]) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let room = Self.partSizeMax - self.pending.count
            let candidate = rest.prefix(room)
            if let end = candidate.firstIndex(of: UInt8(ascii: "\n")) {
                self.entry(self.withoutReturn(rest[..<end]), isEnd: true, time: time, into: &output)
                rest = rest[(end + 1)...]
            } else if candidate.count == room {
                self.entry(candidate, isEnd: false, time: time, into: &output)
                rest = rest[candidate.endIndex...]
            } else {
                self.pending.append(contentsOf: candidate)
                return
            }
        }
    }

    /// A line as containerd logs it: without the carriage return that a terminal puts at its end.
    private mutating func withoutReturn(_ line: Slice<UnsafeRawBufferPointer>) -> Slice<UnsafeRawBufferPointer> {
        let carriageReturn = UInt8(ascii: "\r")
        if line.isEmpty, self.pending.last == carriageReturn { self.pending.removeLast() }
        return line.last == carriageReturn ? line.dropLast() : line
    }

    /// Flushes any buffered bytes at the end of the stream, as a partial line.
    mutating func finish(time: LogTime, to output: inout [UInt8]) {
        if !self.pending.isEmpty {
            self.entry(UnsafeRawBufferPointer(start: nil, count: 0)[...], isEnd: false, time: time, into: &output)
        }
    }

    private mutating func entry(
        _ bytes: Slice<UnsafeRawBufferPointer>,
        isEnd: Bool,
        time: LogTime,
        into output: inout [UInt8]
    ) {
        output.append(contentsOf: time.text)
        output.append(UInt8(ascii: " "))
        output.append(contentsOf: self.name)
        output.append(UInt8(ascii: " "))
        output.append(isEnd ? UInt8(ascii: "F") : UInt8(ascii: "P"))
        output.append(UInt8(ascii: " "))
        output.append(contentsOf: self.pending)
        output.append(contentsOf: bytes)
        output.append(UInt8(ascii: "\n"))
        self.pending.removeAll(keepingCapacity: true)
    }
}
