internal import DNSMessages

/// A client's query, parsed in place. One value is reused for many queries, so that its buffers are allocated once.
struct DNSQuery: Sendable {
    /// The outcome of reading.
    enum Form: Equatable {
        case wellFormed
        /// The message is a response, or shorter than a header. Answering it could start an endless exchange.
        case noQuery
        case refused(DNSResponseCode)
    }

    /// The offset of the question, after the header.
    static let nameOffset = 12

    var bytes: [UInt8] = []
    private(set) var name = WireName()
    private(set) var type = DNSType.a
    /// The end of the question; that of the header if there is none to be read.
    private(set) var questionEnd = Self.nameOffset
    private(set) var extensions: DNSMessage.Extensions?

    /// The DO bit.
    var wantsSignatures: Bool { self.extensions?.wantsSignatures ?? false }
    /// The CD bit (RFC 4035 §3.2.2).
    var disablesChecking: Bool { self.bytes[3] & 0x10 != 0 }
    /// True if the client understands the AD bit (RFC 6840 §5.8).
    var wantsAuthenticity: Bool { self.bytes[3] & 0x20 != 0 || self.wantsSignatures }

    /// Reads `bytes`: one question, and an OPT record at most.
    mutating func read() -> Form {
        self.questionEnd = Self.nameOffset
        self.extensions = nil
        guard self.bytes.count >= Self.nameOffset, self.bytes[2] & 0x80 == 0 else { return .noQuery }
        guard self.bytes[2] & 0x78 == 0 else { return .refused(.notImplemented) }
        guard self.bytes[number: 4] == 1, let end = self.readName(), end + 4 <= self.bytes.count else {
            return .refused(.formatError)
        }
        self.type = DNSType(rawValue: self.bytes[number: end])
        self.questionEnd = end + 4
        guard self.bytes[number: 6] == 0, self.bytes[number: 8] == 0, self.readExtensions() else {
            return .refused(.formatError)
        }
        if self.extensions?.version ?? 0 != 0 { return .refused(.badVersion) }
        let isTransfer = self.type == .axfr || self.type == .ixfr
        return self.bytes[number: end + 2] == DNSQuestion.internet && !isTransfer ? .wellFormed : .refused(.refused)
    }

    /// Reads the name and returns the offset after it. The first name of a message cannot be compressed.
    private mutating func readName() -> Int? {
        var end = Self.nameOffset
        while end < self.bytes.count, self.bytes[end] != 0 {
            guard self.bytes[end] <= DNSName.labelSizeBytesMax else { return nil }
            end += 1 + Int(self.bytes[end])
        }
        guard end < self.bytes.count, end - Self.nameOffset < DNSName.sizeBytesMax else { return nil }
        self.name.bytes.removeAll(keepingCapacity: true)
        self.name.bytes.append(contentsOf: self.bytes[Self.nameOffset..<end])
        // Length bytes are not affected, because no label length is as large as the code of a letter.
        for index in self.name.bytes.indices where self.name.bytes[index] &- UInt8(ascii: "A") < 26 {
            self.name.bytes[index] |= 0x20
        }
        return end + 1
    }

    /// Reads the OPT record (RFC 6891 §6.1.2), whose options are passed over; false if anything else is there.
    private mutating func readExtensions() -> Bool {
        let count = self.bytes[number: 10]
        let start = self.questionEnd
        guard count != 0 else { return true }
        guard count == 1, start + 11 <= self.bytes.count, self.bytes[start] == 0,
            self.bytes[number: start + 1] == DNSType.opt.rawValue,
            start + 11 + Int(self.bytes[number: start + 9]) <= self.bytes.count
        else { return false }
        self.extensions = DNSMessage.Extensions(
            udpSizeBytesMax: self.bytes[number: start + 3],
            version: self.bytes[start + 6],
            wantsSignatures: self.bytes[start + 7] & 0x80 != 0
        )
        return true
    }
}
