// The notation that transcripts of the engines share.
extension Transcript.Command {
    /// The error for a command that a driver does not have.
    package var notUnderstood: Transcript.Failure { Transcript.Failure("\(self.name) is not understood") }

    /// The bytes that the words from `index` on spell: `81ff` is hexadecimal, `'Hi'` is text, and `*3` after either
    /// repeats it.
    package func bytes(from index: Int = 0) throws -> [UInt8] {
        try self.words.dropFirst(index).flatMap { word -> [UInt8] in
            guard let match = word.wholeMatch(of: /(?:'(.*)'|((?:[0-9a-f]{2})+))(?:\*(\d+))?/) else {
                throw Transcript.Failure("\(word) spells no bytes")
            }
            let digits = (match.2 ?? "").compactMap(\.hexDigitValue)
            let numbers = stride(from: 0, to: digits.count, by: 2).map { UInt8(digits[$0] * 16 + digits[$0 + 1]) }
            let unit = match.1.map { Array($0.utf8) } ?? numbers
            let count = match.3.flatMap { Int($0) } ?? 1
            guard unit.count != 1 else { return Array(repeating: unit[0], count: count) }
            return Array(repeatElement(unit, count: count).joined())
        }
    }
}

extension Transcript {
    /// Bytes in the notation of `Command.bytes`: long runs as repetitions, words as text, the rest in hexadecimal.
    package static func spell(_ bytes: some Sequence<UInt8>) -> String {
        var rest = ArraySlice(bytes)
        var words: [String] = []
        while let first = rest.first {
            let hex = (first < 16 ? "0" : "") + String(first, radix: 16)
            let run = rest.prefix { $0 == first }
            let text = rest.prefix { (0x2d...0x7a).contains($0) }
            if run.count > 12 {
                words.append("\(hex)*\(run.count)")
                rest.removeFirst(run.count)
            } else if text.count >= 3 || (words.isEmpty && text.count == rest.count) {
                words.append("'\(String(decoding: text, as: UTF8.self))'")
                rest.removeFirst(text.count)
            } else {
                words.append(hex)
                rest.removeFirst()
            }
        }
        return words.isEmpty ? "''" : words.joined(separator: " ")
    }
}
