internal import NIOCore

/// Rewrites the heads of HTTP/1.1 responses that Go's client takes and NIO's parser refuses, such as those that a shell
/// script writes for a probe. Confined to its event loop.
///
/// It fixes lines that end without a carriage return (RFC 9112 §2.2), and folded lines (§5.2). It drops a field with a
/// space before its colon (§5.1), a repeated `Content-Length`, and one beside chunks (§6.3). All else is left to the
/// parser.
final class ResponseHeadRepair: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer

    private typealias Line = ArraySlice<UInt8>

    private static let lineFeed = UInt8(ascii: "\n")
    private static let carriageReturn = UInt8(ascii: "\r")
    private static let colon = UInt8(ascii: ":")

    private let headBytesMax: Int
    /// The bytes of a head that is not complete yet; nil while no head is expected.
    private(set) var held: ByteBuffer?
    /// The number of held bytes in which the head is known not to end.
    private var searchedBytes = 0

    /// - Parameter headBytesMax: the size beyond which a head is passed on as it is, for the parser to refuse.
    init(headBytesMax: Int) { self.headBytesMax = headBytesMax }

    /// Makes the next bytes count as the beginning of a response. Call it for each request.
    func expectHead() {
        self.held = ByteBuffer()
        self.searchedBytes = 0
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard var bytes = self.held.take() else { return context.fireChannelRead(data) }
        var received = self.unwrapInboundIn(data)
        if bytes.readableBytes == 0 { bytes = received } else { bytes.writeBuffer(&received) }
        var output = ByteBuffer()
        var isFinal = false
        while !isFinal, let length = self.headLength(in: bytes.readableBytesView) {
            let head = bytes.readBytes(length: length) ?? []
            output.writeBytes(Self.repaired(head))
            isFinal = !Self.isInformational(head)
            self.searchedBytes = 0
        }
        // What does not begin like a response must fail at once, since its line may never end.
        let isResponse = zip(bytes.readableBytesView, "HTTP/".utf8).allSatisfy(==)
        if isFinal || !isResponse || bytes.readableBytes > self.headBytesMax {
            output.writeBuffer(&bytes)
        } else {
            // Informational responses may follow each other without end.
            bytes.discardReadBytes()
            self.held = bytes
        }
        // One read, because this handler is removed as soon as the parser has seen a change of protocols.
        if output.readableBytes > 0 { context.fireChannelRead(self.wrapInboundOut(output)) }
    }

    /// Returns the length of the head at the beginning, with its empty line; nil if that has not arrived.
    private func headLength(in bytes: ByteBufferView) -> Int? {
        var rest = bytes.dropFirst(self.searchedBytes)
        while let end = rest.firstIndex(of: Self.lineFeed) {
            rest = bytes[(end + 1)...]
            let emptyLine = rest.first == Self.carriageReturn ? 2 : 1
            if rest.dropFirst(emptyLine - 1).first == Self.lineFeed { return end + 1 + emptyLine - bytes.startIndex }
        }
        self.searchedBytes = max(0, bytes.count - 2)
        return nil
    }

    /// True for a head that another one follows: that of a status 1xx other than 101.
    private static func isInformational(_ head: [UInt8]) -> Bool {
        let status = head.drop { $0 != UInt8(ascii: " ") }.dropFirst()
        return status.first == UInt8(ascii: "1") && !status.starts(with: "101".utf8)
    }

    private static func repaired(_ head: [UInt8]) -> [UInt8] {
        var lines: [Line] = []
        for whole in head.split(separator: Self.lineFeed, omittingEmptySubsequences: false).dropLast(2) {
            let line = whole.last == Self.carriageReturn ? whole.dropLast() : whole
            if lines.count > 1, line.first.map(Self.isSpace) == true {
                lines[lines.count - 1] += [UInt8(ascii: " ")] + line.drop(while: Self.isSpace)
            } else {
                lines.append(line)
            }
        }
        // Go ignores the meaning of a field with a space before its colon, so that must not gain one here.
        var fields = lines.dropFirst().filter { $0.prefix { $0 != Self.colon }.last.map(Self.isSpace) != true }
        let isChunked = fields.contains { field in
            Self.value(of: "transfer-encoding", in: field)?.elementsEqual("chunked".utf8) { $0 | 0x20 == $1 } == true
        }
        var lengths: Set<Line> = []
        fields.removeAll { field in
            guard let length = Self.value(of: "content-length", in: field) else { return false }
            return isChunked || !lengths.insert(length).inserted
        }
        let end = [Self.carriageReturn, Self.lineFeed]
        return (lines.prefix(1) + fields).flatMap { $0 + end } + end
    }

    /// Returns the value of a field if it has this name, which is in lower case.
    private static func value(of name: String, in field: Line) -> Line? {
        guard field.dropFirst(name.utf8.count).first == Self.colon,
            zip(field, name.utf8).allSatisfy({ $0 | 0x20 == $1 })
        else { return nil }
        var value = field.dropFirst(name.utf8.count + 1).drop(while: Self.isSpace)
        while value.last.map(Self.isSpace) == true { value.removeLast() }
        return value
    }

    private static func isSpace(_ byte: UInt8) -> Bool { byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") }
}
