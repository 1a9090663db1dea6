/// One block of a PEM text (RFC 7468). As in Go, the parser skips other text and malformed blocks.
package struct PEMBlock: Hashable, Sendable {
    /// The label of its first and last line: `CERTIFICATE`.
    package let label: String
    /// True if `Key: value` lines (RFC 1421) stand before its content.
    package let hasHeaders: Bool
    /// The content, decoded.
    package let bytes: [UInt8]

    /// The blocks of a text, in order.
    package static func all(in text: String) -> [PEMBlock] {
        var blocks: [PEMBlock] = []
        var open: (label: Substring, lines: [Substring])?
        for var line in text.split(whereSeparator: \.isNewline) {
            while line.last?.isWhitespace == true { line.removeLast() }
            if line.hasPrefix("-----BEGIN "), line.hasSuffix("-----") {
                open = (line.dropFirst("-----BEGIN ".count).dropLast("-----".count), [])
            } else if line.hasPrefix("-----END "), let (label, lines) = open {
                open = nil
                let content = lines.drop { $0.contains(":") }
                guard line == "-----END \(label)-----",
                    let bytes = Base64.decode(String(content.joined().filter { !$0.isWhitespace })).bytes
                else { continue }
                blocks.append(PEMBlock(label: String(label), hasHeaders: content.count < lines.count, bytes: bytes))
            } else {
                open?.lines.append(line)
            }
        }
        return blocks
    }

    /// The block in its canonical form: no headers, lines of 64 characters.
    package var text: String {
        let content = Array(Base64.encode(self.bytes).utf8)
        let lines = stride(from: 0, to: content.count, by: 64).map {
            String(decoding: content[$0..<min($0 + 64, content.count)], as: UTF8.self) + "\n"
        }
        return "-----BEGIN \(self.label)-----\n\(lines.joined())-----END \(self.label)-----\n"
    }

    /// True if the block is a CA certificate; nil if it is not a certificate.
    package var isAuthority: Bool? { (try? X509Certificate(der: self.bytes))?.isAuthority }

    /// True if Go would look for a certificate in this block.
    var isCertificate: Bool { self.label == "CERTIFICATE" && !self.hasHeaders }
}
