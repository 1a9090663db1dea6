internal import Documents

/// The documents of one file, as far as they can be read: YAML between lines of `---`, or JSON values one behind the
/// other.
struct ManifestText: Sendable {
    /// The documents that were read, without empty ones.
    private(set) var documents: [JSONValue] = []
    /// The error that prevented reading the rest.
    private(set) var failure: String?

    init(_ bytes: [UInt8]) {
        let bytes = Self.unmarked(bytes)
        let space: Set<UInt8> = [0x20, 0x09, 0x0A, 0x0D]
        if bytes.first(where: { !space.contains($0) }) == UInt8(ascii: "{") {
            self.read(json: bytes)
        } else {
            self.read(yaml: bytes)
        }
    }

    private mutating func read(json bytes: [UInt8]) {
        var parser = JSONParser(bytes)
        var end = 0
        do {
            while let value = try parser.next() {
                self.append(value)
                end = parser.position
            }
        } catch {
            // YAML can begin with a brace too. As for kubectl, only two values in a row rule it out.
            let count = self.documents.count
            if count < 2 {
                self.read(yaml: Array(bytes[end...]))
                if self.failure == nil || self.documents.count > count { return }
            }
            self.failure = "json: offset \(parser.position + 1): \(error.message)"
        }
    }

    private mutating func read(yaml bytes: [UInt8]) {
        for document in Self.parts(bytes) {
            do {
                for value in try YAMLReader.documents(Array(document)) { self.append(value) }
            } catch {
                self.failure = "error converting YAML to JSON: \(error)"
                return
            }
        }
    }

    private mutating func append(_ value: JSONValue) {
        if value != .null { self.documents.append(value) }
    }

    /// Converts text to UTF-8 from the Unicode encoding that its byte order mark indicates, and removes the mark.
    private static func unmarked(_ bytes: [UInt8]) -> [UInt8] {
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { return Array(bytes.dropFirst(3)) }
        let isLittleEndian = bytes.starts(with: [0xFF, 0xFE])
        guard isLittleEndian || bytes.starts(with: [0xFE, 0xFF]) else { return bytes }
        let units = stride(from: 2, to: bytes.count - 1, by: 2).map { place in
            let first = UInt16(bytes[place])
            let second = UInt16(bytes[place + 1])
            return isLittleEndian ? second << 8 | first : first << 8 | second
        }
        return Array(String(decoding: units, as: UTF16.self).utf8)
    }

    /// Splits at YAML document separators: lines that begin with `---` and hold nothing else but whitespace and a
    /// comment.
    private static func parts(_ bytes: [UInt8]) -> [ArraySlice<UInt8>] {
        var parts: [ArraySlice<UInt8>] = []
        var start = bytes.startIndex
        var lineStart = start
        while lineStart < bytes.endIndex {
            let lineEnd = bytes[lineStart...].firstIndex(of: 0x0A).map { $0 + 1 } ?? bytes.endIndex
            let line = bytes[lineStart..<lineEnd]
            let rest = line.dropFirst(3).first { ![0x20, 0x09, 0x0D, 0x0A].contains($0) }
            if line.starts(with: "---".utf8), rest == nil || rest == UInt8(ascii: "#") {
                parts.append(bytes[start..<lineStart])
                start = lineEnd
            }
            lineStart = lineEnd
        }
        return parts + [bytes[start...]]
    }
}
