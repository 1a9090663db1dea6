/// The parts of a Swift file that are code: all but comments and string literals, whose interpolations are code again.
struct CodeRanges {
    private let bytes: [UInt8]
    private var place = 0
    private var ranges: [Range<Int>] = []

    init(of bytes: [UInt8]) {
        self.bytes = bytes
        self.readCode(isInterpolation: false)
    }

    func contains(_ offset: Int) -> Bool { self.ranges.contains { $0.contains(offset) } }

    /// Reads to the end of the file, or past the parenthesis that closes an interpolation.
    private mutating func readCode(isInterpolation: Bool) {
        var start = self.place
        var depth = 0
        while self.place < self.bytes.count, depth >= 0 || !isInterpolation {
            let end = self.place
            let byte = self.bytes[end]
            if byte == UInt8(ascii: "/") && self.skipComment() || byte == UInt8(ascii: "\"") && self.skipLiteral() {
                self.ranges.append(start..<end)
                start = self.place
                continue
            }
            if byte == UInt8(ascii: "(") { depth += 1 }
            if byte == UInt8(ascii: ")") { depth -= 1 }
            self.place += 1
        }
        self.ranges.append(start..<self.place)
    }

    private mutating func skipComment() -> Bool {
        guard let end = self.skip("//") ? "\n" : self.skip("/*") ? "*/" : nil else { return false }
        while self.place < self.bytes.count, !self.skip(end) { self.place += 1 }
        return true
    }

    private mutating func skipLiteral() -> Bool {
        let hashCount = self.bytes[..<self.place].reversed().prefix { $0 == UInt8(ascii: "#") }.count
        let hashes = String(repeating: "#", count: hashCount)
        guard let quotes = ["\"\"\"", "\""].first(where: { self.skip($0) }) else { return false }
        let end = quotes + hashes
        let escape = "\\" + hashes
        while self.place < self.bytes.count, !self.skip(end) {
            if self.skip(escape), self.skip("(") {
                self.readCode(isInterpolation: true)
            } else {
                self.place += 1
            }
        }
        self.place = min(self.place, self.bytes.count)
        return true
    }

    /// Moves past the text if it comes next.
    private mutating func skip(_ text: String) -> Bool {
        var end = self.place
        for byte in text.utf8 {
            guard end < self.bytes.count, self.bytes[end] == byte else { return false }
            end += 1
        }
        self.place = end
        return true
    }
}
