/// One element of an `Accept` header, or the value of a `Content-Type` (RFC 9110 §8.3, §12.5.1).
package struct MediaRange: Hashable, Sendable {
    package var type: String
    package var subtype: String
    /// The parameters but `q`.
    package var parameters: [String: String] = [:]
    package var quality = 1.0

    /// Nil when the text is no media range.
    package init?(_ text: some StringProtocol) {
        let parts = Substring(text).split(separator: ";").map { $0.trimmingSpaces() }
        guard let name = parts.first else { return nil }
        let types = name.split(separator: "/", maxSplits: 1)
        if types.count == 2 {
            self.type = types[0].inLowerCase
            self.subtype = types[1].inLowerCase
        } else if name == "*" {
            self.type = "*"
            self.subtype = "*"
        } else {
            return nil
        }
        for part in parts.dropFirst() {
            let pair = part.split(separator: "=", maxSplits: 1).map { $0.trimmingSpaces() }
            guard pair.count == 2 else { continue }
            if pair[0] == "q" {
                self.quality = Double(pair[1]) ?? 1
            } else {
                self.parameters[String(pair[0])] = pair[1].trimmingQuotes()
            }
        }
    }

    /// The type and subtype: `text/plain`.
    package var name: String { "\(self.type)/\(self.subtype)" }

    /// True if the range includes a media type.
    package func matches(_ mediaType: String) -> Bool {
        if self.type == "*" { return self.subtype == "*" }
        if self.subtype == "*" { return mediaType.hasPrefix(self.type + "/") }
        return mediaType == self.name
    }

    /// The ranges of an `Accept` header, the most wanted first; equal ones in the order they were sent.
    /// As in Kubernetes, only a request's first such header counts.
    package static func list(_ header: String?) -> [MediaRange] {
        let ranges = (header ?? "").split(separator: ",").compactMap { MediaRange($0) }
        // `sort` promises no stability, so the place decides between equals.
        return ranges.enumerated()
            .filter { $0.element.quality > 0 }
            .sorted { ($1.element.quality, $0.offset) < ($0.element.quality, $1.offset) }
            .map(\.element)
    }
}

extension Substring {
    /// `lowercased()` consults Unicode's tables for each letter.
    fileprivate var inLowerCase: String {
        let isLower = self.withBytes { $0.allSatisfy { $0 < UInt8(ascii: "A") || (0x5B..<0x80).contains($0) } }
        return isLower ? String(self) : self.lowercased()
    }

    fileprivate func trimmingQuotes() -> String {
        guard self.count >= 2, self.hasPrefix("\""), self.hasSuffix("\"") else { return String(self) }
        return String(self.dropFirst().dropLast())
    }
}
