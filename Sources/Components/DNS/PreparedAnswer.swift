internal import DNSMessages

/// An answer that is independent of any one client, in a form from which replies can be copied.
struct PreparedAnswer: Sendable {
    /// The place of a record in `bytes`.
    struct Record {
        let section: DNSReply.Section
        let range: Range<Int>
        let secondsOffset: Int
        let seconds: UInt32
    }

    let code: DNSResponseCode
    /// The AD bit: the upstream server has checked its signatures.
    let isAuthentic: Bool
    /// NXDOMAIN or NODATA, at the end of the aliases if there are any (RFC 2308 §2).
    let isDenial: Bool
    /// The time for which it may be cached; 0 for a failure, and for a denial without an SOA record (RFC 2308 §5).
    let lifeSeconds: UInt32
    let bytes: [UInt8]
    private(set) var records: [Record] = []

    /// - Parameters:
    ///   - message: a response with one question.
    ///   - cache: the limits of its TTLs; nil leaves them as they are.
    init(_ message: DNSMessage, isAuthentic: Bool = false, cache: Corefile.Cache? = nil) {
        var message = message
        let type = message.questions.first?.type
        self.isDenial = !message.answers.contains { $0.type == type || type == .any }
        message.extensions = nil
        let limit = (self.isDenial ? cache?.denial : cache?.success).flatMap { $0.capacity > 0 ? $0.secondsMax : nil }
        for section in [\DNSMessage.answers, \.authorities, \.additionals] {
            message[keyPath: section] = message[keyPath: section].map { [isDenial] record in
                var record = record
                // A TTL with its highest bit set means 0 (RFC 2181 §8).
                var seconds = record.timeToLiveSeconds >> 31 == 0 ? record.timeToLiveSeconds : 0
                if isDenial, case .soa(let authority) = record.data { seconds = min(seconds, authority.minimumSeconds) }
                record.timeToLiveSeconds = min(seconds, limit ?? .max)
                return record
            }
        }
        let all = message.answers + message.authorities + message.additionals
        let isCacheable =
            [.noError, .nameError].contains(message.responseCode)
            && (!self.isDenial || message.authorities.contains { $0.type == .soa })
        self.lifeSeconds = isCacheable ? all.map(\.timeToLiveSeconds).min() ?? 0 : 0
        self.code = message.responseCode
        self.isAuthentic = isAuthentic
        self.bytes = message.bytes()
        self.findRecords()
    }

    /// The approximate memory size of the answer.
    var sizeBytes: Int { 400 + self.bytes.count + self.records.count * MemoryLayout<Record>.stride }

    /// Returns a record's data if it is one of the addresses that a question of this type asks for.
    func address(in record: Record, asked type: DNSType) -> ArraySlice<UInt8>? {
        guard record.section == .answer, self.bytes[number: record.secondsOffset - 4] == type.rawValue else {
            return nil
        }
        let data = self.bytes[record.secondsOffset + 6..<record.range.upperBound]
        return type == .a && data.count == 4 || type == .aaaa && data.count == 16 ? data : nil
    }

    private mutating func findRecords() {
        var start = self.end(ofNameAt: DNSQuery.nameOffset) + 4
        for section in [DNSReply.Section.answer, .authority, .additional] {
            for _ in 0..<self.bytes[number: section.rawValue] {
                let offset = self.end(ofNameAt: start) + 4
                let seconds = UInt32(self.bytes[number: offset]) << 16 | UInt32(self.bytes[number: offset + 2])
                let end = offset + 6 + Int(self.bytes[number: offset + 4])
                self.records.append(
                    Record(section: section, range: start..<end, secondsOffset: offset, seconds: seconds)
                )
                start = end
            }
        }
    }

    private func end(ofNameAt start: Int) -> Int {
        var offset = start
        while self.bytes[offset] != 0, self.bytes[offset] < 0xC0 { offset += 1 + Int(self.bytes[offset]) }
        return offset + (self.bytes[offset] == 0 ? 1 : 2)
    }
}
