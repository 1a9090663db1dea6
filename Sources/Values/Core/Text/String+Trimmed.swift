extension String {
    /// The text without the white space at its two ends.
    package var trimmed: String {
        let start = self.drop(while: \.isWhitespace)
        return start.lastIndex { !$0.isWhitespace }.map { String(start[...$0]) } ?? ""
    }
}

extension Substring {
    /// Returns the text without the spaces and tabs that HTTP allows around values (RFC 9110 §5.6.3).
    package func trimmingSpaces() -> Substring {
        func isText(_ byte: UInt8) -> Bool { byte != UInt8(ascii: " ") && byte != UInt8(ascii: "\t") }
        guard let first = self.utf8.firstIndex(where: isText), let last = self.utf8.lastIndex(where: isText) else {
            return Substring()
        }
        return Substring(self.utf8[first...last])
    }
}
