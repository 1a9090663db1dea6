internal import Documents
internal import NIOCore
internal import Transport

/// A terminal's size, of which clients send a stream of JSON documents.
struct TerminalSize: Hashable, Sendable {
    /// The size limit of one JSON document.
    private static let bytesMax = 4096

    var width: UInt16
    var height: UInt16

    /// Returns nil unless the document has a width and a height above zero.
    private init?(_ document: JSONValue) {
        let width = document[folded: "width"]?.integer.flatMap { UInt16(exactly: $0) } ?? 0
        let height = document[folded: "height"]?.integer.flatMap { UInt16(exactly: $0) } ?? 0
        guard width > 0, height > 0 else { return nil }
        self.width = width
        self.height = height
    }

    /// Calls `body` for each size that arrives. What has arrived after a syntax error is dropped.
    static func forEach(in pipe: BytePipe, _ body: @Sendable (TerminalSize) async -> Void) async {
        var text: [UInt8] = []
        while let bytes = await pipe.next() {
            text += bytes.readableBytesView
            for size in Self.take(from: &text) { await body(size) }
        }
    }

    /// Removes all from the text but the beginning of a document, and returns the sizes in it.
    private static func take(from text: inout [UInt8]) -> [TerminalSize] {
        var parser = JSONParser(text)
        var sizes: [TerminalSize] = []
        var restCount = text.count
        do {
            while let document = try parser.next() {
                if let size = TerminalSize(document) { sizes.append(size) }
                restCount = text.count - parser.position
            }
        } catch {
            if error != JSONParser.ended { restCount = 0 }
        }
        text = restCount > Self.bytesMax ? [] : text.suffix(restCount)
        return sizes
    }
}
