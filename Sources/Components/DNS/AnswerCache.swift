internal import Core
internal import DNSMessages

/// A question for upstream servers, with everything that their answer depends on.
struct UpstreamQuestion: Hashable, Sendable {
    var name: WireName
    var type: DNSType
    var wantsSignatures = false
    var disablesChecking = false

    /// The query for it, with the RD and AD bits.
    func query(id: UInt16, hasExtensions: Bool = true) -> [UInt8] {
        var bytes: [UInt8] = []
        for number in [id, self.disablesChecking ? 0x0130 : 0x0120, 1, 0, 0, hasExtensions ? 1 : 0] {
            bytes.append(number: number)
        }
        bytes += self.name.bytes + [0]
        bytes.append(number: self.type.rawValue)
        bytes.append(number: DNSQuestion.internet)
        if hasExtensions { bytes.appendExtensions(wantsSignatures: self.wantsSignatures) }
        return bytes
    }
}

/// A cache of upstream servers' answers, bounded in number and in bytes.
///
/// It has two generations. The older is dropped entirely when the newer is full, and an answer that is used moves to
/// the newer. So no timer and no LRU list is needed, and popular names outlive a flood of others.
struct AnswerCache: Sendable {
    private struct Entry {
        let answer: PreparedAnswer
        let storedAt: Instant
    }

    private static let generationSizeBytesMax = 2 << 20

    private let generationCountMax: Int
    private var recent: [UpstreamQuestion: Entry] = [:]
    private var older: [UpstreamQuestion: Entry] = [:]
    private var recentSizeBytes = 0

    init(capacity: Int) {
        self.generationCountMax = capacity / 2
    }

    var count: Int { self.recent.count + self.older.count }

    /// The answer to a question while its TTL lasts.
    mutating func answer(
        to question: UpstreamQuestion,
        now: Instant
    ) -> (answer: PreparedAnswer, ageSeconds: UInt32)? {
        let recent = self.recent[question]
        guard let entry = recent ?? self.older.removeValue(forKey: question) else { return nil }
        let ageSeconds = UInt32(clamping: (now - entry.storedAt).components.seconds)
        guard ageSeconds < entry.answer.lifeSeconds else { return nil }
        if recent == nil { self.insert(entry.answer, for: question, storedAt: entry.storedAt) }
        return (entry.answer, ageSeconds)
    }

    mutating func insert(_ answer: PreparedAnswer, for question: UpstreamQuestion, storedAt: Instant) {
        guard answer.lifeSeconds > 0, self.generationCountMax > 0 else { return }
        self.recentSizeBytes -= self.recent.removeValue(forKey: question)?.answer.sizeBytes ?? 0
        if self.recent.count >= self.generationCountMax || self.recentSizeBytes >= Self.generationSizeBytesMax {
            self.older = self.recent
            self.recent = [:]
            self.recentSizeBytes = 0
        }
        self.recent[question] = Entry(answer: answer, storedAt: storedAt)
        self.recentSizeBytes += answer.sizeBytes
    }
}
