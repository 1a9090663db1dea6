internal import Core
internal import KubernetesClient
internal import NIOCore

/// Reads the lines of a container's log that was requested with timestamps.
struct TimedLines {
    struct Line {
        /// The timestamp as the kubelet wrote it, with the space behind it; empty if the line has none.
        var stamp: [UInt8] = []
        var time: Instant
        /// The rest of the line, without its newline.
        var text: [UInt8]
    }

    /// The length at which a line is broken.
    private static let bytesMax = 1 << 20

    private let body: APIBody
    private var pending: ArraySlice<UInt8> = []
    private var isComplete = false
    private var time = Instant(nanosecondsSinceEpoch: 0)

    init(_ body: APIBody) { self.body = body }

    /// The next line; nil at the end. A line without a timestamp has the time of the one before it.
    mutating func next() async throws -> Line? {
        while !self.isComplete, !self.pending.contains(0x0A), self.pending.count < Self.bytesMax {
            let chunk = try await self.body.next()
            self.isComplete = chunk == nil
            if let chunk { self.pending = (Array(self.pending) + chunk.readableBytesView)[...] }
        }
        guard !self.pending.isEmpty else { return nil }
        let line = self.pending.prefix { $0 != 0x0A }
        self.pending = self.pending.dropFirst(line.count + 1)
        let stamp = line.prefix(40).prefix { $0 != 0x20 }
        guard let time = TimeText.decode(String(decoding: stamp, as: UTF8.self)) else {
            return Line(time: self.time, text: Array(line))
        }
        self.time = Instant(nanosecondsSinceEpoch: time.seconds &* 1_000_000_000 &+ Int64(time.nanoseconds))
        return Line(stamp: stamp + [0x20], time: self.time, text: Array(line.dropFirst(stamp.count + 1)))
    }
}
