internal import NIOCore
internal import Transport

/// Adds the proxy's prefix to the root-relative links in a proxied HTML page. Tags are rewritten as they stream past;
/// everything else is unchanged.
struct PageLinks: BodyFilter {
    /// By element, the attributes that hold links.
    private static let attributes: [String: Set<String>] = [
        "a": ["href"], "applet": ["codebase"], "area": ["href"], "audio": ["src"], "base": ["href"],
        "blockquote": ["cite"], "body": ["background"], "button": ["formaction"], "command": ["icon"], "del": ["cite"],
        "embed": ["src"], "form": ["action"], "frame": ["longdesc", "src"], "head": ["profile"], "html": ["manifest"],
        "iframe": ["longdesc", "src"], "img": ["longdesc", "src", "usemap"],
        "input": ["src", "usemap", "formaction"], "ins": ["cite"], "link": ["href"],
        "object": ["classid", "codebase", "data", "usemap"], "q": ["cite"], "script": ["src"], "source": ["src"],
        "video": ["poster", "src"],
    ]
    /// HTML elements whose content is raw text, even if it looks like markup.
    private static let texts: Set<String> = [
        "iframe", "noembed", "noframes", "noscript", "script", "style", "textarea", "title", "xmp",
    ]
    /// Maximum tag length; anything longer is not a tag, or not a relevant one.
    private static let tagBytesMax = 64 * 1024

    private let rewrite: (String) -> String
    /// The buffered bytes of a tag that has not ended yet.
    private var held: [UInt8] = []
    /// The name of the raw text element that is currently open.
    private var text: String?

    /// - Parameter rewrite: what becomes of a link.
    init(rewrite: @escaping (String) -> String) {
        self.rewrite = rewrite
    }

    mutating func receive(_ bytes: ByteBuffer) -> ByteBuffer {
        var rest = (self.held + Array(bytes.readableBytesView))[...]
        var output = ByteBuffer()
        output.reserveCapacity(rest.count)
        while let start = rest.firstIndex(of: UInt8(ascii: "<")) {
            output.writeBytes(rest[..<start])
            rest = rest[start...]
            guard let end = self.end(ofTag: rest) else { break }
            output.writeBytes(self.rewritten(rest[..<end]))
            rest = rest[end...]
        }
        if rest.first != UInt8(ascii: "<") || rest.count > Self.tagBytesMax {
            output.writeBytes(rest)
            rest = []
        }
        self.held = Array(rest)
        return output
    }

    mutating func finish() -> ByteBuffer {
        defer { self.held = [] }
        return ByteBuffer(bytes: self.held)
    }

    /// The end of the tag or comment at the start of the bytes; nil if it is incomplete. A `<` that opens neither is
    /// literal.
    private func end(ofTag bytes: ArraySlice<UInt8>) -> Int? {
        let single = bytes.startIndex + 1
        if let text = self.text {
            let closing = Array("</\(text)".utf8)
            let begins = bytes.prefix(closing.count).map { $0 | 0x20 }.elementsEqual(
                closing.prefix(bytes.count).map { $0 | 0x20 }
            )
            guard begins else { return single }
        }
        let comment = Array("<!--".utf8)
        if bytes.prefix(4).elementsEqual(comment.prefix(bytes.count)) {
            return bytes.count < 4 ? nil : bytes.firstRange(of: Array("-->".utf8))?.upperBound
        }
        guard let first = bytes.dropFirst().first else { return nil }
        guard Self.isLetter(first) || first == UInt8(ascii: "/") else { return single }
        var quote: UInt8?
        for index in bytes.indices {
            let byte = bytes[index]
            if let open = quote {
                if byte == open { quote = nil }
            } else if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
                quote = byte
            } else if byte == UInt8(ascii: ">") {
                return index + 1
            }
        }
        return nil
    }

    private mutating func rewritten(_ tag: ArraySlice<UInt8>) -> [UInt8] {
        var reader = TagReader(rest: tag.dropFirst())
        let isClosing = reader.skip { $0 == UInt8(ascii: "/") } > 0
        let name = reader.word()
        if isClosing {
            if name == self.text { self.text = nil }
            return Array(tag)
        }
        if Self.texts.contains(name) { self.text = name }
        guard let links = Self.attributes[name] else { return Array(tag) }
        var output: [UInt8] = []
        var copied = tag.startIndex
        while let (attribute, value) = reader.attribute() {
            guard links.contains(attribute) else { continue }
            let link = String(decoding: tag[value], as: UTF8.self)
            let rewritten = self.rewrite(link)
            // What is left alone keeps its bytes, in whatever encoding they are.
            guard rewritten != link else { continue }
            output += tag[copied..<value.lowerBound] + Array(rewritten.utf8)
            copied = value.upperBound
        }
        return output + tag[copied...]
    }

    private static func isLetter(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
    }
}

/// Reads what is in a tag.
private struct TagReader {
    var rest: ArraySlice<UInt8>

    private static func isSpace(_ byte: UInt8) -> Bool { [0x20, 0x09, 0x0a, 0x0c, 0x0d].contains(byte) }

    /// Returns how many bytes were skipped.
    @discardableResult
    mutating func skip(while isSkipped: (UInt8) -> Bool) -> Int {
        let count = self.rest.prefix(while: isSkipped).count
        self.rest = self.rest.dropFirst(count)
        return count
    }

    /// A name in lower case.
    mutating func word() -> String {
        let word = self.rest.prefix { !Self.isSpace($0) && !Array("=/>".utf8).contains($0) }
        self.rest = self.rest.dropFirst(word.count)
        return String(decoding: word, as: UTF8.self).lowercased()
    }

    /// The next attribute that has a value, and where that stands, without its quotes.
    mutating func attribute() -> (name: String, value: Range<Int>)? {
        while true {
            self.skip { Self.isSpace($0) || $0 == UInt8(ascii: "/") }
            guard let next = self.rest.first, next != UInt8(ascii: ">") else { return nil }
            let name = self.word()
            self.skip(while: Self.isSpace)
            guard self.rest.first == UInt8(ascii: "=") else { continue }
            self.rest = self.rest.dropFirst()
            self.skip(while: Self.isSpace)
            guard let quote = self.rest.first, quote == UInt8(ascii: "\"") || quote == UInt8(ascii: "'") else {
                let value = self.rest.prefix { !Self.isSpace($0) && $0 != UInt8(ascii: ">") }
                self.rest = self.rest.dropFirst(value.count)
                return (name, value.startIndex..<value.endIndex)
            }
            let value = self.rest.dropFirst().prefix { $0 != quote }
            self.rest = self.rest.dropFirst(value.count + 2)
            return (name, value.startIndex..<value.endIndex)
        }
    }
}
