internal import Core
internal import DNSMessages

/// The reply to a `DNSQuery`, written in place: records are added section by section, for as long as they fit.
struct DNSReply: Sendable {
    /// A section of records; the raw value is the offset of its count in the header.
    enum Section: Int {
        case answer = 6
        case authority = 8
        case additional = 10
    }

    /// The longest message that this server takes over UDP, which no common path has to fragment (DNS Flag Day 2020).
    static let receivedSizeBytesMax = 1232
    /// The longest payload of a datagram over IPv4.
    private static let datagramSizeBytesMax = 65_507
    private static let extensionsSizeBytes = 11

    private(set) var bytes: [UInt8] = []
    private(set) var code = DNSResponseCode.noError
    /// True if the addresses that answer the question come in random order, as with CoreDNS' `loadbalance`. Most
    /// clients use only the first. `begin` turns it off.
    var shufflesAddresses = false
    /// True once a record did not fit.
    private(set) var isFull = false
    /// The size that leaves room for the OPT record.
    private var limit = 0
    /// The offsets of the addresses that answer the question.
    private var addressOffsets: [Int] = []
    /// The number of such addresses, with those that did not fit.
    private var addressCount = 0
    private var random = SeededGenerator(seed: .random(in: 0 ... .max))
    /// Hashes of the records so far: an RRset has no duplicates (RFC 2181 §5), while endpoints may be named twice.
    private var written: Set<Int> = []

    var answerCount: Int { Int(self.bytes[number: Section.answer.rawValue]) }

    /// Starts over, with the query's header and its question as it was spelled.
    mutating func begin(_ query: borrowing DNSQuery, overTCP: Bool) {
        self.bytes.removeAll(keepingCapacity: true)
        self.bytes.append(contentsOf: query.bytes[..<query.questionEnd])
        // QR and RA are set; the opcode, RD and CD are the query's.
        self.bytes[number: 2] = 0x8080 | query.bytes[number: 2] & 0x7910
        self.bytes[number: 4] = query.questionEnd > DNSQuery.nameOffset ? 1 : 0
        for index in 6..<DNSQuery.nameOffset { self.bytes[index] = 0 }
        let offered = max(Int(query.extensions?.udpSizeBytesMax ?? 0), DNSMessage.plainUDPSizeBytesMax)
        self.limit = overTCP ? DNSMessage.sizeBytesMax : min(offered, Self.datagramSizeBytesMax)
        if query.extensions != nil { self.limit -= Self.extensionsSizeBytes }
        self.addressOffsets.removeAll(keepingCapacity: true)
        self.addressCount = 0
        self.shufflesAddresses = false
        self.isFull = false
        if !self.written.isEmpty { self.written.removeAll(keepingCapacity: self.written.count < 256) }
    }

    /// Adds a record.
    /// - Parameters:
    ///   - owner: its name, as a label (empty: none) before the question's name from an offset on.
    ///   - data: appends its RDATA.
    mutating func add(
        _ type: DNSType,
        to section: Section = .answer,
        owner: (label: ArraySlice<UInt8>, offset: Int)? = nil,
        seconds: UInt32,
        data: (inout [UInt8]) -> Void
    ) {
        guard !self.isFull else { return }
        let start = self.append(type, owner: owner, seconds: seconds, data: data)
        guard self.isNew(self.bytes[start...]) else { return self.bytes.removeSubrange(start...) }
        self.keepRecord(from: start, in: section)
    }

    /// Adds the A or AAAA record of an address, if the question asks for it.
    mutating func add(address: ArraySlice<UInt8>, for asked: DNSType, seconds: UInt32) {
        let type = address.count == 4 ? DNSType.a : .aaaa
        guard asked == type, self.isNew(address) else { return }
        if !self.isFull {
            let start = self.append(type, owner: nil, seconds: seconds) { $0.append(contentsOf: address) }
            self.keepRecord(from: start, in: .answer)
        }
        self.shuffle(in: address)
    }

    /// Adds the records of another server's answer, whose TTLs have run down by its age.
    mutating func relay(_ answer: PreparedAnswer, to query: borrowing DNSQuery, ageSeconds: UInt32) {
        // The question has the same length in both, so that names point to the right places.
        for record in answer.records {
            if !self.isFull {
                let start = self.bytes.count
                self.bytes.append(contentsOf: answer.bytes[record.range])
                let seconds = record.seconds - min(record.seconds, ageSeconds)
                self.bytes[number: record.secondsOffset] = UInt16(seconds >> 16)
                self.bytes[number: record.secondsOffset + 2] = UInt16(seconds & 0xFFFF)
                self.keepRecord(from: start, in: record.section)
            }
            if let address = answer.address(in: record, asked: query.type) { self.shuffle(in: address) }
        }
        if answer.isAuthentic, query.wantsAuthenticity { self.bytes[3] |= 0x20 }
        self.finish(answer.code, to: query)
    }

    /// Sets the response code, and adds the OPT record if the query has one (RFC 6891 §7).
    mutating func finish(_ code: DNSResponseCode, to query: borrowing DNSQuery, isAuthoritative: Bool = false) {
        self.code = code
        if isAuthoritative { self.bytes[2] |= 0x04 }
        self.bytes[3] |= code.rawValue & 0xF
        guard query.extensions != nil else { return }
        self.bytes.appendExtensions(code: code, wantsSignatures: query.wantsSignatures)
        self.bytes[number: Section.additional.rawValue] += 1
    }

    /// Writes a record, and returns its offset.
    private mutating func append(
        _ type: DNSType,
        owner: (label: ArraySlice<UInt8>, offset: Int)?,
        seconds: UInt32,
        data: (inout [UInt8]) -> Void
    ) -> Int {
        let start = self.bytes.count
        if let owner { self.bytes.append(contentsOf: owner.label) }
        self.bytes.append(number: 0xC000 | UInt16(DNSQuery.nameOffset + (owner?.offset ?? 0)))
        self.bytes.append(number: UInt32(type.rawValue) << 16 | UInt32(DNSQuestion.internet))
        self.bytes.append(number: seconds)
        self.bytes.append(number: UInt16(0))
        let dataStart = self.bytes.count
        data(&self.bytes)
        self.bytes[number: dataStart - 2] = UInt16(self.bytes.count - dataStart)
        return start
    }

    private mutating func isNew(_ record: ArraySlice<UInt8>) -> Bool {
        var hasher = Hasher()
        record.withUnsafeBytes { hasher.combine(bytes: $0) }
        return self.written.insert(hasher.finalize()).inserted
    }

    /// Gives a random place to the address that ends the reply, or that has just not fitted. A truncated reply thus has
    /// a random choice of all addresses, and clients that never ask by TCP still reach them all.
    private mutating func shuffle(in address: ArraySlice<UInt8>) {
        guard self.shufflesAddresses else { return }
        let end = self.bytes.count - address.count
        if !self.isFull { self.addressOffsets.append(end) }
        self.addressCount += 1
        let place = Int.random(in: 0..<self.addressCount, using: &self.random)
        guard place < self.addressOffsets.count else { return }
        let offset = self.addressOffsets[place]
        for (index, byte) in address.enumerated() {
            if !self.isFull { self.bytes[end + index] = self.bytes[offset + index] }
            self.bytes[offset + index] = byte
        }
    }

    private mutating func keepRecord(from start: Int, in section: Section) {
        guard self.bytes.count > self.limit else { return self.bytes[number: section.rawValue] += 1 }
        self.bytes.removeSubrange(start...)
        self.isFull = true
        // The additional section is optional, so cutting it does not set the TC bit (RFC 2181 §9).
        if section != .additional { self.bytes[2] |= 0x02 }
    }
}

extension [UInt8] {
    /// Appends this server's OPT record, which holds the upper bits of the response code.
    mutating func appendExtensions(code: DNSResponseCode = .noError, wantsSignatures: Bool) {
        self.append(0)
        self.append(number: UInt32(DNSType.opt.rawValue) << 16 | UInt32(DNSReply.receivedSizeBytesMax))
        self.append(number: UInt32(code.rawValue >> 4) << 24 | (wantsSignatures ? 0x8000 : 0))
        self.append(number: UInt16(0))
    }
}
