package import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

/// The JSON text of a table row with gaps for its ages, so that it stays valid until its object changes.
package struct EncodedRow: Sendable {
    /// A cell that shows the time since a moment.
    struct Age {
        /// The place of the cell in the text.
        var offset: Int
        var prefix: String
        var start: Instant
        var suffix: String

        /// Nil unless the cell was made by `JSONValue.age`.
        init?(_ cell: JSONValue, at offset: Int) {
            guard case .array(let parts) = cell, parts.count == 3, case .string(let prefix) = parts[0],
                case .integer(let nanoseconds) = parts[1], case .string(let suffix) = parts[2]
            else { return nil }
            self.offset = offset
            self.prefix = prefix
            self.start = Instant(nanosecondsSinceEpoch: nanoseconds)
            self.suffix = suffix
        }
    }

    let bytes: [UInt8]
    let ages: [Age]

    /// The approximate size of its allocations in bytes.
    package var allocatedBytes: Int { self.bytes.capacity + self.ages.capacity * MemoryLayout<Age>.stride + 64 }

    /// The row's JSON text at a moment.
    package func text(at now: Instant) -> [UInt8] {
        var text = [UInt8]()
        var copied = 0
        text.reserveCapacity(self.bytes.count + 32 * self.ages.count)
        for age in self.ages {
            text += self.bytes[copied..<age.offset]
            text.appendJSON(text: age.prefix + HumanDuration.text(now - age.start) + age.suffix)
            copied = age.offset
        }
        text += self.bytes[copied...]
        return text
    }
}

extension JSONValue {
    /// The placeholder for a cell with the time since a moment. It is an array, which no other cell is.
    static func age(since start: Instant?, prefix: String = "", suffix: String = "") -> JSONValue {
        guard let start else { return .string(prefix + CellText.unknown + suffix) }
        return .array([.string(prefix), .integer(start.nanosecondsSinceEpoch), .string(suffix)])
    }

    static func age(of time: MetaV1.Time?, prefix: String = "", suffix: String = "") -> JSONValue {
        .age(since: time.flatMap { $0.isUnset ? nil : $0.instant }, prefix: prefix, suffix: suffix)
    }

    static func age(of time: MetaV1.MicroTime?) -> JSONValue {
        .age(since: time.flatMap { $0.underlying.isEmpty ? nil : $0.instant })
    }
}
