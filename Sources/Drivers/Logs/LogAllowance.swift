internal import Core

/// A limit on the number of lines of one kind in a minute.
struct LogAllowance: Sendable {
    private static let window = Duration.seconds(60)

    private let linesMax: Int
    private var windowStart: Instant?
    private var lines = 0
    private var droppedCount = 0

    init(linesMax: Int) { self.linesMax = linesMax }

    /// Counts a line. Returns nil if it is one too many, and else the number of lines refused since the last one.
    mutating func take(now: Instant) -> Int? {
        if self.windowStart.map({ now - $0 >= Self.window }) ?? true {
            self.windowStart = now
            self.lines = 0
        }
        guard self.lines < self.linesMax else {
            self.droppedCount += 1
            return nil
        }
        self.lines += 1
        defer { self.droppedCount = 0 }
        return self.droppedCount
    }
}
