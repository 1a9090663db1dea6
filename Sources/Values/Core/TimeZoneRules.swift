/// A time zone's UTC offsets through history, from a TZif file of version 2 or later (RFC 8536).
///
///     header | data with 32-bit times | header | data with 64-bit times | \n POSIX TZ string \n
///     data:  transition times | their types' indices | types: offset (4), DST (1), name (1) | names | …
package struct TimeZoneRules: Sendable {
    package static let utc = TimeZoneRules()

    /// The offset before the first transition.
    private var initialOffset = 0
    private var transitions: [(time: Int64, offset: Int)] = []
    /// The rule from the last transition on.
    private var footer: POSIXTimeZone?

    private init() {}

    /// Parses a TZif file; nil if it is invalid.
    package init?(tzif bytes: [UInt8]) {
        guard let legacy = Block(bytes[...], timeBytes: 4), let block = Block(legacy.rest, timeBytes: 8),
            let initialOffset = block.offsets.first
        else { return nil }
        self.initialOffset = initialOffset
        for (time, index) in zip(block.times, block.indices) {
            guard index < block.offsets.count else { return nil }
            self.transitions.append((time, block.offsets[Int(index)]))
        }
        let lines = block.rest.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        guard lines.count >= 3 else { return nil }
        self.footer = POSIXTimeZone(String(decoding: lines[1], as: UTF8.self))
        guard self.footer != nil || lines[1].isEmpty else { return nil }
    }

    /// The UTC offset in seconds, positive in the east, at a time in seconds since the epoch.
    package func offset(at time: Int64) -> Int {
        let passed = self.transitions.partitionPoint { $0.time <= time }
        if passed == self.transitions.count, let footer = self.footer { return footer.offset(at: time) }
        return passed == 0 ? self.initialOffset : self.transitions[passed - 1].offset
    }

    /// A header and its data (RFC 8536 §3.1, §3.2).
    private struct Block {
        let times: [Int64]
        let indices: ArraySlice<UInt8>
        let offsets: [Int]
        /// The bytes behind the block.
        let rest: ArraySlice<UInt8>

        init?(_ bytes: ArraySlice<UInt8>, timeBytes: Int) {
            var rest = bytes
            func take(_ count: Int) -> ArraySlice<UInt8> {
                defer { rest = rest.dropFirst(count) }
                return rest.prefix(count)
            }
            func bigEndian(_ bytes: ArraySlice<UInt8>) -> Int { bytes.reduce(0) { $0 << 8 | Int($1) } }
            func count() -> Int { bigEndian(take(4)) }

            guard bytes.count >= 44, take(20).starts(with: "TZif".utf8) else { return nil }
            let indicators = count() + count()
            let leaps = count()
            let times = count()
            let types = count()
            let names = count()
            let usedBytes: Int = times * (timeBytes + 1) + types * 6
            let unusedBytes: Int = names + leaps * (timeBytes + 4) + indicators
            guard usedBytes + unusedBytes <= rest.count else { return nil }
            self.times = (0..<times).map { _ in Int64(bigEndian(take(timeBytes))) }
            self.indices = take(times)
            self.offsets = (0..<types).map { _ in Int(Int32(truncatingIfNeeded: bigEndian(take(6).prefix(4)))) }
            self.rest = rest.dropFirst(unusedBytes)
        }
    }
}
